/** The messages of this room in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  who: 'question who the primary is',
  renew: 'renewal of the lease',
  position: 'question about the end of the log',
  promote: 'promotion',
  handOver: 'request to hand over',
  stop: 'request to stop',
  records: 'batch of writes',
  received: 'acknowledgement',
  missing: 'notice of missing writes',
  outdated: 'notice of a newer primary',
  resolve: 'name lookup',
  regionCheck: 'health check',
  regionStatus: 'status report',
  regionLost: 'notice of a lost region',
  regionWrites: 'batch of writes',
  regionHas: 'acknowledgement',
};
