import { standbyReplication, STANDBY_MESSAGES } from '../../toolkit/traits/standby';
import { withDisplay } from '../../display/index';
import { summary } from './summary';
import { inspectQueue, type QueueState } from './state';
import { whyWaiting } from './waits';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'queue',
  summary,
  inspect: (state: QueueState, { order }, clockUs) => inspectQueue(state, order === 'groups', clockUs),
  narration: {
    whyWaiting,
    replication: standbyReplication,
    explains: ({ state, params, isGone, count }) =>
      state && isGone && params.delivery === 'atMostOnce' && count('losses') > 0
        ? 'without acks, a job that its consumer did not finish is not delivered again'
        : null,
  },
  steps: {
    messages: STANDBY_MESSAGES,
    events: {
      storing: '{me} has stored a message',
      due: '{me} checks for expired visibility timeouts and backoffs',
      forget: '{me} stops waiting for the consumer of a dropped message',
    },
  },
});
