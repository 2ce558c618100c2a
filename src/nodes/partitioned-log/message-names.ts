/** The messages of this module in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  produce: 'batch of records',
  fetch: 'fetch request',
  map: 'metadata message',
  alive: 'heartbeat',
  inSync: 'list of in-sync replicas',
  ends: 'request for end offsets',
  join: 'join request',
  beat: 'heartbeat',
  commit: 'offset commit',
  leave: 'leave request',
  effect: 'batch of results',
};
