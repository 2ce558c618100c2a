/** The messages of this module in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  lock: 'request for the lock of a key',
  unlock: 'release of the lock',
  readThrough: 'read',
  writeThrough: 'write',
  writeBoth: 'write',
  writeAround: 'write',
  writeBehind: 'write',
  lookup: 'notice of a lookup',
  keep: 'copy to keep',
  news: 'notice of a write',
};
