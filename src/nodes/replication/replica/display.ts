import { withDisplay } from '../../display/index';
import { MESSAGE_NAMES } from '../message-names';
import { waitForPrimary } from '../waits';
import { summary, inspect, log, machines, member } from './summary';
import { REPLICA_EVENTS } from './handlers';
import { describeBlockedWrites } from './narration';
import { lagBehindPrimary } from './lag';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary,
  narration: {
    whyWaiting: (context) => waitForPrimary(context, context.params.group),
    spare: 'another replica does its work',
    replication: { groupParam: 'group', lagOf: lagBehindPrimary },
    whileGone: describeBlockedWrites,
    atRisk: ({ state, it, isGone, alsoGone }) => {
      const followers = state?.role === 'primary' && isGone ? [...state.followers] : [];
      const isAlone = followers.every(
        ([id, { match }]) =>
          (id === it || alsoGone.includes(id)) && match < (state?.durable.acknowledged ?? 0),
      );
      return followers.length > 0 && isAlone ? 'no replica is left, so new writes exist only on {me}' : null;
    },
    leads: { mode: 'primary', says: 'is the primary' },
    answers: { fenced: '{me} stopped accepting writes' },
  },
  inspect,
  machines,
  pictures: [log, member],
  steps: { messages: MESSAGE_NAMES, events: REPLICA_EVENTS },
});
