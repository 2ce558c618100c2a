/** The detail view of gateways: the buckets by which they decide, and what becomes of the requests of each sender. */
import { stateOf, US_PER_S } from '../../../kernel/index';
import { clientFields } from '../../serving/client-fields';
import type { Arrow } from '../../serving/details/arrows';
import { defineDetail, type Lent, type Seen, type Watched } from '../../serving/details/contract';
import type { GateLane } from '../../serving/details/gates';
import type { CardDetail } from '../../serving/details/widgets';
import { NO_NUMBER } from '../../serving/details/notes';
import { sentOf, type Sent } from '../../serving/details/sent';
import type { Vessel } from '../../serving/details/vessel';
import { TRAFFIC_SOURCE } from '../../serving/kinds';
import { senderOf } from '../../serving/senders';
import { bucketsIn } from '../buckets';
import { COUNTER_STORE, GATEWAY } from '../kinds';
import type { GatewayState } from './state';

type Params = { limiter: boolean; scope: string; store: string; to: string };
type Gateways = Seen<GatewayState, Params>;

/** Arrows count the requests of so many real seconds. */
const COUNTED_SEC = 2;
/** From so many requests a second on, an arrow is thick. */
const HEAVY = 20;

const countsAlone = ({ scope, store }: Params): boolean => scope === 'alone' || store === '';

/** Its own buckets, or those in the store. */
function buckets(seen: Gateways): Vessel {
  const { params, state, named, node, rate } = seen;
  const keeper = countsAlone(params) ? node : (named(params.store).at(0) ?? node);
  const limiters = keeper === node ? state.limiters : stateOf(keeper, COUNTER_STORE)?.rules.at(-1);
  const all = bucketsIn(
    params.limiter ? limiters : undefined,
    { ...seen, node: keeper },
    rate('refused') > 0,
  );
  return params.limiter && all.isOff ? { ...all, name: `token buckets in ${keeper.id}` } : all;
}

function head(seen: Gateways): Omit<CardDetail, 'widgets'> {
  const { params, node, members } = seen;
  if (!params.limiter) return { setting: 'allow all requests', said: NO_NUMBER };
  const isOne = countsAlone(params) && members.length > 1;
  return { setting: isOne ? `the buckets of ${node.id}` : 'a request costs a token', said: NO_NUMBER };
}

/** For each sender the requests that come in and go on, and those that are refused. Only a card of all gateways has them. */
function arrows(seen: Watched<Params>): Arrow[] {
  const { world, members, params, nowUs, secondUs, recent } = seen;
  if (members.length < world.nodes.filter(({ kind, present }) => kind === GATEWAY && present).length)
    return [];
  const fromUs = Math.max(nowUs - COUNTED_SEC * secondUs, recent().at(0)?.atUs ?? 0);
  const lately = sentOf(seen).filter(
    ({ message }) => message.role === 'request' && message.sentAtUs > fromUs,
  );
  const isOwn = (id: string): boolean => members.some((one) => one.id === id);
  const isRefused = ({ reply }: Sent): boolean => reply?.message.status === 'rejected';
  const isHeavy = ({ length }: readonly Sent[]): boolean => length * US_PER_S > HEAVY * (nowUs - fromUs);
  const sources = world.nodes.filter(({ kind, present }) => kind === TRAFFIC_SOURCE && present);
  return sources.flatMap(({ id }, who) => {
    const own = lately.filter(({ message }) => senderOf(clientFields(message), world.nodes)?.who === who);
    const came = own.filter(({ message, fate }) => isOwn(message.to) && !fate);
    const passed = own.filter(({ message }) => isOwn(message.from) && message.to === params.to);
    const isLimited = (one: Sent): boolean =>
      isRefused(one) && !passed.some(({ message }) => message.request === one.message.request);
    const [isFull, hasNoToken] = [
      passed.some(isRefused),
      params.limiter && came.slice(came.length / 4).some(isLimited),
    ];
    const [on, back] = [0.3, 0.7].map((at) => (who + at) / sources.length);
    // Any member may be down or cut off, so the arrows name one through which requests pass.
    const [door, exit] = [
      came.at(-1)?.message.to,
      (passed.findLast(({ fate }) => !fate) ?? passed.at(-1))?.message.from,
    ];
    if (door === undefined) return [];
    const asks = { text: `from ${id}|${id}`, look: 'asks', who } as const;
    const full = { text: 'queue was full|full', look: 'wrong' } as const;
    const all: (Arrow | false)[] = [
      { ...asks, from: id, to: door, isHeavy: isHeavy(came) },
      hasNoToken
        ? { from: door, to: id, text: 'rejected: no token|no token', look: 'repeat' }
        : isFull && { ...full, from: door, to: id, text: 'rejected' },
      exit !== undefined && { ...asks, from: exit, to: params.to, isHeavy: isHeavy(passed), at: on },
      isFull && { ...full, from: params.to, to: exit ?? door, at: back },
    ];
    return all.flatMap((one) => (one ? { ...one, sentUs: nowUs } : []));
  });
}

/** The limit for everyone as a gate, with the requests of the last second that pass it and those that it holds back. */
function gate(seen: Watched): Lent {
  const { node, count, nowUs } = seen;
  const { limiter, limiterLimit, to } = node.params;
  const [passed, held] = ['letIn', 'refused'].map((metric) => Math.round(count(metric, US_PER_S)));
  const retries = sentOf(seen).filter(
    ({ message }) => message.to === node.id && message.attempt > 1 && message.sentAtUs > nowUs - US_PER_S,
  ).length;
  const lanes: GateLane[] = [{ who: `${passed}/s`, perSec: 4 * passed, passed: 1, ends: ['allowed', 'in'] }];
  if (held > 0) lanes.push({ who: `${held}/s`, perSec: 4 * held, passed: 0, ends: ['limited', 'held'] });
  const name = limiter ? `limit: ${Number(limiterLimit)}/s` : 'no limit';
  return {
    said: retries > 0 && !limiter ? { value: retries, says: 'retries/s', stress: 'warns' } : NO_NUMBER,
    widgets: [{ is: 'gates', gates: [{ name, isOff: !limiter }], lanes }],
    arrows: [{ from: node.id, to: String(to), text: '', look: 'asks', isHeavy: passed >= HEAVY }],
  };
}

export const detail = defineDetail<GatewayState, Params>({
  kind: GATEWAY,
  head,
  parts: { buckets },
  lends: { gate },
  arrows,
});
