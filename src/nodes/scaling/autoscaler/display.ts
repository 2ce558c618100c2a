import { withDisplay, type NodeSummary } from '../../display/index';
import { kind, type ScalerState, type ScalerContext } from './index';
import { scalesByBacklog } from './params';

function summary(state: ScalerState, params: ScalerContext['params']): NodeSummary {
  const { backlog, wanted, present, coming, retiring } = state;
  const byBacklog = scalesByBacklog(params);
  const word = byBacklog ? 'consumer' : 'server';
  return {
    headline: {
      value: present,
      unit: present === 1 ? word : `${word}s`,
      help: `${word}s that are running`,
    },
    chip: params.on ? undefined : { text: 'off', tone: 'muted' },
    meters: [
      { label: 'desired', text: String(wanted) },
      byBacklog
        ? { label: 'backlog', text: String(backlog) }
        : { label: 'busy', text: { metric: 'utilisation', stat: 'last', times: 100 }, unit: '%' },
      { label: 'starting', text: String(coming.size) },
    ],
    note: retiring === '' ? undefined : `${retiring} is draining`,
  };
}

export const displayed = withDisplay(kind, {
  glyph: 'balancer',
  summary,
  inspect: ({ backlog, utilisation, wanted, present, coming, retiring, waits }: ScalerState, params) => ({
    ...(scalesByBacklog(params) ? { backlog } : { utilisation }),
    wanted,
    present,
    coming: [...coming],
    retiring,
    coolingDown: waits.cool > 0,
    ...(params.addWaitMs >= 0 && { waitsToAdd: waits.add > 0 }),
    ...(params.removeWaitMs >= 0 && { waitsToRemove: waits.remove > 0 }),
  }),
  narration: {
    neededOnly: 'when the load changes',
    events: [
      {
        metric: 'added',
        one: 'node was added by the autoscaler',
        many: 'nodes were added by the autoscaler',
      },
    ],
  },
  steps: {
    events: {
      look: '{me} polls the load',
      boot: 'a server that {me} has started is ready',
      drained: 'a server that {me} removes reaches its drain timeout',
      cool: 'a cool-down of {me} ends',
      add: 'the scale-out cool-down of {me} ends',
      remove: 'the scale-in cool-down of {me} ends',
    },
  },
});
