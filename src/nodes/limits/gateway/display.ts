import type { SeenNode } from '../../../kernel/index';
import { withDisplay, type NodeSummary } from '../../display/index';
import { limiterParams } from '../../toolkit/params/limiter';
import { waitForAbsent } from '../../display/waits';
import { inspectDeciding, limitSlots } from '../limiting';
import type { GatewayState } from './state';
import { kind, type GatewayContext, countsAlone } from './index';

function summary(
  { deciding, held }: GatewayState,
  params: GatewayContext['params'],
  _policies: unknown,
  nodes: readonly SeenNode[] = [],
): NodeSummary {
  const { limiter, limiterAlgorithm, readsThenWrites } = params;
  const title = limiterParams.algorithm.options.find(({ value }) => value === limiterAlgorithm)?.title ?? '';
  const queues = limiter && limiterAlgorithm === 'leakyBucket';
  const decides = limiter && (countsAlone(params) || readsThenWrites);
  return {
    headline: {
      value: { metric: 'letIn', stat: 'rate' },
      unit: 'allowed/s',
      help: 'requests accepted per second',
    },
    chip: { text: limiter ? title : 'no limit', tone: 'muted' },
    meters: [
      { label: 'rejected', text: { metric: 'refused', stat: 'rate' }, unit: '/s' },
      ...(queues ? [{ label: 'delayed', text: String(held) }] : []),
      ...(limiter && !countsAlone(params)
        ? [{ label: 'without the store', text: { metric: 'undecided', stat: 'rate' as const }, unit: '/s' }]
        : []),
    ],
    slots: decides ? limitSlots(deciding, nodes) : undefined,
  };
}

export const displayed = withDisplay(kind, {
  glyph: 'gateway',
  summary,
  inspect: ({ limiters, deciding, held }: GatewayState) => ({
    held,
    keys: limiters.byKey.size,
    latest: inspectDeciding(deciding),
  }),
  narration: {
    whyWaiting: (context) => {
      const { me, params, lately } = context;
      if (params.storeDown === 'open' || lately('undecided') === 0) return null;
      const says = `{${me.id}} fails closed: it rejects requests without`;
      return waitForAbsent(context, [params.store], { reason: 'failsClosed', of: 'requests', says });
    },
    explains: ({ count, params, isGone }) => {
      if (count('undecided') > 0)
        return params.storeDown === 'open'
          ? 'the gateways fail open: they allow every request, without a limit'
          : 'the gateways fail closed: they reject every request';
      if (isGone || count('refused') === 0) return null;
      return params.limitPer === 'everyone'
        ? 'gateways reject any client once the common limit is reached'
        : 'gateways reject only clients that are over their limit';
    },
  },
  steps: { events: { release: '{me} lets a delayed request pass' } },
});
