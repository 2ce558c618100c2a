/** The messages of this module in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  produce: 'batch of records',
  fetch: 'request for records',
  map: 'message about the leaders of partitions',
  alive: 'heartbeat',
  inSync: 'list of replicas in sync',
  ends: 'question about the ends of partitions',
  join: 'request to join',
  beat: 'heartbeat',
  commit: 'commit of offsets',
  leave: 'notice of leaving',
  effect: 'batch of results',
};
