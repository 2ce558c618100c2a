import type { ProtocolBeats } from '../../scenario/beats';

export const beats: ProtocolBeats = {
  holds: {
    button: 'Crash the leader',
    inputs: ['0s crash $leader'],
    figure: { says: 'leaders elected', metric: 's*.leaders', stat: 'count' },
  },
  limit: {
    button: 'Crash three of five',
    inputs: ['0s crash $leader', '0s crash $1', '0s crash $2'],
    figure: { says: 'leaders elected', metric: 's*.leaders', stat: 'count' },
  },
  rule: {
    button: 'Ignore gaps in the log',
    inputs: ['0s reorder $leader->$1 50%'],
    setting: { 'clients.sessions': 8, 'clients.writeRatio': 1, 'clients.thinkTimeMs': 100 },
    knobs: { 'servers.ignoresGaps': true },
    figure: { says: 'promise broken', metric: 'zab-total-order', stat: 'broken' },
  },
};
