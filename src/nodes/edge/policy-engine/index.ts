/** A policy engine: it decides for gateways whether a user may do something. It keeps the risk of users on disk. */
import { defineNodeKind, type Context, type Face, type NodeAction } from '../../../kernel/contract';
import type { Asked, Received } from '../../../kernel/exchange';
import type { Work } from '../../../kernel/message';
import { decide } from '../../../patterns/access/index';
import { SERVING } from '../../serving/step-words';
import { listed } from '../../serving/phrases';
import { endService, onStationParams, serveNext, takeIn } from '../../serving/serving';
import {
  busyMeter,
  createStation,
  probeStation,
  QUEUED,
  stationMetrics,
  waitingCount,
  type Station,
} from '../../serving/station';
import { stationParams } from '../../serving/station-params';
import { POLICY_ENGINE } from '../kinds';
import type { PolicyMessages } from '../messages';
import { userName } from '../site';

type EngineContext = Context<typeof stationParams, PolicyMessages>;

export type EngineState = {
  durable: { risky: Set<string> };
  station: Station<Asked<PolicyMessages>>;
};

function start(ctx: EngineContext, durable: EngineState['durable']): EngineState {
  return { durable, station: createStation(ctx.params.workers) };
}

function onMessage(ctx: EngineContext, { station }: EngineState, message: Received<PolicyMessages>): void {
  if (message.type === 'authorise') takeIn(ctx, station, message);
  else ctx.reply(message, 'failed');
}

function onWork(ctx: EngineContext, { durable, station }: EngineState, work: Work): void {
  const message = endService(ctx, station, work);
  if (message === null) return;
  const verdict = decide(message.body, durable.risky.has(message.body.user));
  ctx.count(verdict === 'allowed' ? 'allowed' : 'denied');
  ctx.reply(message, 'completed', { verdict });
  serveNext(ctx, station);
}

function riskAction(
  isHigh: boolean,
  help: string,
): NodeAction<EngineState, typeof stationParams, PolicyMessages> {
  const level = isHigh ? 'high' : 'low';
  return {
    title: `${isHigh ? 'Raise' : 'Lower'} the risk of ann`,
    help: `${help} On the command line a name may follow.`,
    takesText: true,
    run: (ctx, { durable: { risky } }, text) => {
      const user = text === '' ? userName(0) : text;
      if (risky.has(user) === isHigh) return `The risk of ${user} is ${level} already.`;
      if (isHigh) risky.add(user);
      else risky.delete(user);
      ctx.log(`sets the risk of ${user} to ${level}`);
      return null;
    },
  };
}

function face({ durable, station }: EngineState, { workers }: EngineContext['params']): Face {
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
        : { text: 'checks rights', tone: 'muted' },
    meters: [
      busyMeter(station, workers),
      { label: 'denied', text: { metric: 'denied', stat: 'rate' }, unit: '/s' },
    ],
  };
}

export const kind = defineNodeKind({
  kind: POLICY_ENGINE,
  title: 'Policy engine',
  glyph: 'server',
  params: stationParams,
  metrics: {
    ...stationMetrics,
    allowed: { type: 'counter', unit: 'requests', help: 'requests allowed', better: 'neither' },
    denied: { type: 'counter', unit: 'requests', help: 'requests denied', better: 'neither' },
  },
  boot: (ctx: EngineContext) => start(ctx, { risky: new Set() }),
  restart: (ctx, durable) => start(ctx, durable as EngineState['durable']),
  expects: { received: { authorise: 'permission' } },
  onMessage,
  onProbe: probeStation,
  onWork,
  onParams: onStationParams,
  actions: {
    raiseRisk: riskAction(true, 'An alarm says that her account may be in wrong hands. She may do nothing.'),
    lowerRisk: riskAction(false, 'The alarm is over.'),
  },
  face,
  inspect: ({ durable, station }: EngineState) => ({
    highRisk: [...durable.risky],
    waiting: waitingCount(station),
  }),
  tells: { harm: [QUEUED] },
  unaffectedBy: { skew: 'keeps no clock' },
  steps: { events: SERVING },
});
