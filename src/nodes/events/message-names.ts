/** The messages of this module in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  past: 'question about the past',
  balance: 'question about a balance',
  readAll: 'request for new events',
  events: 'batch of events',
  ack: 'acknowledgement',
};
