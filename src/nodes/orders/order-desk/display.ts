import { withDisplay, type NodeSummary, type Wait } from '../../display/index';
import { counted, abridged } from '../../wording/phrases';
import { waitForAbsent } from '../../display/waits';
import type { DeskState } from './state';
import { kind } from './index';

/** From so many open orders on, they pile up. */
const PILE = 15;

function chipOf({ durable, hasFailed }: DeskState, hasOutbox: boolean): NodeSummary['chip'] {
  const held = durable.store.outbox.size;
  if (hasFailed || held >= PILE) return { text: `${held} in outbox`, tone: 'warn' };
  if (durable.declined > 0) return { text: `${durable.declined} declined late`, tone: 'warn' };
  if (durable.open >= PILE) return { text: 'has a backlog', tone: 'warn' };
  return { text: hasOutbox ? 'has an outbox' : 'responds at once', tone: 'muted' };
}

export const displayed = withDisplay(kind, {
  glyph: 'service',
  summary: (state, { outbox }) => ({
    headline: {
      value: state.durable.open,
      unit: 'pending',
      help: 'orders that are accepted and not done',
    },
    chip: chipOf(state, outbox),
    meters: [
      { label: 'accepted', text: { metric: 'accepted', stat: 'rate' }, unit: '/s' },
      { label: 'completed', text: { metric: 'ended', stat: 'rate' }, unit: '/s' },
    ],
  }),
  inspect: ({ durable: { open, declined, store } }) => ({ open, declined, inOutbox: store.outbox.size }),
  narration: {
    whyWaiting: (context) => {
      const { me, params } = context;
      const wait: Wait = params.outbox
        ? {
            reason: 'keptInOutbox',
            of: { metric: 'outbox' },
            says: `{${me.id}} keeps accepted orders in its outbox for`,
          }
        : { reason: 'queueAbsent', of: 'requests', says: `{${me.id}} accepts no order without` };
      return waitForAbsent(context, [params.queue], wait);
    },
    explains: ({ state, params, it, isGone, count }) => {
      if (count('notQueued') > 0) return `{me} accepts an order only when ${params.queue} has taken it`;
      if (state === null || count('accepted') === 0) return null;
      if (isGone && it === params.queue && params.outbox)
        return '{me} accepts orders, and keeps them until {it} is back';
      const { open } = state.durable;
      return open < PILE
        ? null
        : `{me} still accepts orders, but ${abridged(counted(open, 'order'), 'many')} are not done yet`;
    },
  },
  steps: {
    messages: { status: 'status request' },
    events: { checking: '{me} has checked an order', again: '{me} resends the orders in its outbox' },
  },
});
