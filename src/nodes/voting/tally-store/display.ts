import { withDisplay } from '../../display/index';
import { total } from '../reports';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'cache',
  summary: ({ reports }) => ({
    headline: {
      value: total([...reports.values()].flatMap(({ votes }) => votes)),
      unit: 'votes stored',
      help: 'the sum of the newest reports',
    },
    chip: { text: 'latest counts', tone: 'muted' },
    meters: [],
  }),
  inspect: ({ reports }) => [...reports.values()],
  narration: {
    missed: 'the display keeps its stale numbers',
  },
  steps: {
    messages: {
      tallied: 'report of counts',
      standings: 'request for the standings',
      ends: 'request for end offsets',
    },
    events: { measure: '{me} requests the partitions’ end offsets' },
  },
});
