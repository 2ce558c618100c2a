/** The messages of this module in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  lock: 'lock request',
  unlock: 'lock release',
  readThrough: 'read',
  writeThrough: 'write',
  writeBoth: 'write',
  writeAround: 'write',
  writeBehind: 'write',
  lookup: 'lookup notification',
  keep: 'entry to store',
  news: 'write notification',
};
