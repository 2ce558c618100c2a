import { withDisplay } from '../../display/index';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'service',
  summary: ({ hasReadLast }) => ({
    headline: {
      value: { metric: 'notifications', stat: 'rate' },
      unit: 'sent/s',
      help: 'notifications per second',
    },
    chip: hasReadLast
      ? { text: 'reads v1 events', tone: 'calm' }
      : { text: 'cannot read events', tone: 'bad' },
    meters: [],
  }),
  inspect: ({ online }) => ({ devicesOnline: online.size }),
  narration: {
    missed: 'nobody is notified',
    explains: ({ state }) =>
      state?.isBlind === true ? '{me} no longer knows who is online, so it notifies everybody' : null,
  },
  steps: { events: { ask: '{me} polls the queue for messages' } },
});
