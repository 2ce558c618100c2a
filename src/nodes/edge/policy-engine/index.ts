/** A policy engine: makes authorisation decisions for gateways. It keeps the risk level of each user on disk. */
import { counter, defineNode, failEverything } from '../../../kernel/index';
import type { Asked, Context, NodeSummary, NodeAction } from '../../../kernel/index';
import { authorise } from '../../../patterns/access/index';
import { listed } from '../../serving/phrases';
import { busyMeter, createStation, QUEUED, waitingCount } from '../../serving/station';
import { stationParams } from '../../serving/station-params';
import { workerPool } from '../../serving/traits/worker-pool';
import { POLICY_ENGINE } from '../kinds';
import type { PolicyMessages } from '../messages';
import { userName } from '../site';
import type { EngineState } from './state';

type EngineContext = Context<typeof stationParams, PolicyMessages>;

function answer(ctx: EngineContext, { durable }: EngineState, message: Asked<PolicyMessages>): void {
  const verdict = authorise(message.body, durable.risky.has(message.body.user));
  ctx.count(verdict === 'allowed' ? 'allowed' : 'denied');
  ctx.reply(message, 'completed', { verdict });
}

function riskAction(
  isHigh: boolean,
  help: string,
): NodeAction<EngineState, typeof stationParams, PolicyMessages> {
  const level = isHigh ? 'high' : 'low';
  const titleFor = (user: string): string => `${isHigh ? 'Raise' : 'Lower'} ${user}’s risk score`;
  return {
    title: titleFor(userName(0)),
    titleFor,
    help: `${help} On the command line a name may follow.`,
    takesText: true,
    run: (ctx, { durable: { risky } }, text) => {
      const user = text === '' ? userName(0) : text;
      if (risky.has(user) === isHigh) return `The risk score of ${user} is already ${level}.`;
      if (isHigh) risky.add(user);
      else risky.delete(user);
      ctx.log(`sets the risk score of ${user} to ${level}`);
      return null;
    },
  };
}

function summary({ durable, station }: EngineState, { workers }: EngineContext['params']): NodeSummary {
  const risky = [...durable.risky];
  return {
    headline: {
      value: { metric: 'requests.completed', stat: 'rate' },
      unit: 'decisions/s',
      help: 'decisions per second',
    },
    chip:
      risky.length > 0
        ? { text: `high risk: ${listed(risky.slice(-2))}`, tone: 'bad' }
        : { text: 'authorises', tone: 'muted' },
    meters: [
      busyMeter(station, workers),
      { label: 'denied', text: { metric: 'denied', stat: 'rate' }, unit: '/s' },
    ],
  };
}

export const kind = defineNode({
  kind: POLICY_ENGINE,
  title: 'Policy engine',
  glyph: 'server',
  params: stationParams,
  metrics: {
    allowed: counter('requests', 'requests allowed'),
    denied: counter('requests', 'requests denied'),
  },
  traits: [workerPool(['authorise'], answer)],
  disk: () => ({ risky: new Set<string>() }),
  state: (_ctx: EngineContext, durable): EngineState => ({ durable, station: createStation() }),
  expects: { received: { authorise: 'permission' } },
  onMessage: failEverything,
  actions: {
    raiseRisk: riskAction(
      true,
      'An alert says that her account may be compromised. All her requests are denied.',
    ),
    lowerRisk: riskAction(false, 'The alert is resolved.'),
  },
  summary,
  inspect: ({ durable, station }: EngineState) => ({
    highRisk: [...durable.risky],
    waiting: waitingCount(station),
  }),
  narration: { impact: [QUEUED] },
  unaffectedBy: { skew: 'keeps no clock' },
});
