/** The messages of this module in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  map: 'message about the map of shards',
  whoHasWhat: 'question about its keys',
  split: 'request to split',
  retire: 'request to retire',
  copy: 'request for rows',
  changes: 'request for changed rows',
  store: 'batch of rows',
  reopen: 'request to take writes again',
};
