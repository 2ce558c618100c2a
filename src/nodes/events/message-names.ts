/** The messages of this module in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  past: 'temporal query',
  balance: 'balance query',
  readAll: 'poll for new events',
  events: 'batch of events',
  ack: 'acknowledgement',
};
