/** The arrows around the card of all gateways: what becomes of the requests of each sender. */
import { US_PER_S } from '../../../kernel/index';
import { clientFields } from '../../toolkit/client-fields';
import type { Arrow } from '../../display/details/arrows';
import type { Watched } from '../../display/details/contract';
import { outcomesSinceUs, sentOf, type Sent } from '../../display/details/sent';
import { TRAFFIC_SOURCE } from '../../toolkit/kinds';
import { listed } from '../../wording/phrases';
import { senderOf } from '../../toolkit/senders';
import { GATEWAY } from '../kinds';
import type { GatewayContext } from './index';

/** Arrows count the requests of so many real seconds. */
const COUNTED_SEC = 2;
/** From so many requests a second on, an arrow is thick. */
export const HEAVY = 20;

/** The recent requests of one traffic source. */
interface Flow {
  id: string;
  /** From the node in front of the gateways, such as a load balancer. */
  incoming: Arrow;
  upstream: Arrow[];
  isLimited: boolean;
  isRejectedUpstream: boolean;
}

type Gateways = Watched<GatewayContext['params']>;

const isRejected = ({ reply }: Sent): boolean => reply?.message.status === 'rejected';

function flowsOf(seen: Gateways): Flow[] {
  const { world, members, params, nowUs } = seen;
  const fromUs = outcomesSinceUs(seen, COUNTED_SEC);
  const lately = sentOf(seen).filter(
    ({ message }) => message.role === 'request' && message.sentAtUs > fromUs,
  );
  const isOwn = (id: string): boolean => members.some((one) => one.id === id);
  const isHeavy = ({ length }: readonly Sent[]): boolean => length * US_PER_S > HEAVY * (nowUs - fromUs);
  const sources = world.nodes.filter(({ kind, present }) => kind === TRAFFIC_SOURCE && present);
  return sources.flatMap(({ id }, who): Flow | [] => {
    const own = lately.filter(({ message }) => senderOf(clientFields(message), world.nodes)?.who === who);
    const came = own.filter(({ message, fate }) => isOwn(message.to) && !fate);
    const passed = own.filter(({ message }) => isOwn(message.from) && message.to === params.to);
    const isLimited = (one: Sent): boolean =>
      isRejected(one) && !passed.some(({ message }) => message.request === one.message.request);
    // Any member may be down or cut off, so the arrows name one through which requests pass.
    const last = came.at(-1)?.message;
    const exit = (passed.findLast(({ fate }) => !fate) ?? passed.at(-1))?.message.from;
    if (!last) return [];
    const [on, back] = [0.3, 0.7].map((at) => (who + at) / sources.length);
    const asks = { text: id, look: 'asks', who } as const;
    const isRejectedUpstream = passed.some(isRejected);
    const upstream: Arrow[] = exit
      ? [{ ...asks, from: exit, to: params.to, isHeavy: isHeavy(passed), at: on }]
      : [];
    if (exit && isRejectedUpstream)
      upstream.push({ text: 'queue was full|full', look: 'wrong', from: params.to, to: exit, at: back });
    return {
      id,
      incoming: { ...asks, from: last.from, to: last.to, isHeavy: isHeavy(came) },
      upstream,
      isLimited: params.limiter && came.slice(came.length / 4).some(isLimited),
      isRejectedUpstream,
    };
  });
}

/** One arrow for the rejections of flows that arrive from the same node. */
function rejectionOf(flows: readonly Flow[]): Arrow | [] {
  const ends = { from: flows[0].incoming.to, to: flows[0].incoming.from };
  const limited = listed(flows.flatMap(({ id, isLimited }) => (isLimited ? id : [])));
  if (limited !== '') return { ...ends, text: `429 for ${limited}|429 ${limited}|429`, look: 'repeat' };
  return flows.some((one) => one.isRejectedUpstream) ? { ...ends, text: 'rejected', look: 'wrong' } : [];
}

export function arrows(seen: Gateways): Arrow[] {
  const { world, members, nowUs } = seen;
  if (members.length < world.nodes.filter(({ kind, present }) => kind === GATEWAY && present).length)
    return [];
  const flows = flowsOf(seen);
  const callers = [...new Set(flows.map(({ incoming }) => incoming.from))];
  return [
    ...flows.flatMap(({ incoming, upstream }) => [incoming, ...upstream]),
    ...callers.flatMap((id) => rejectionOf(flows.filter(({ incoming }) => incoming.from === id))),
  ].map((arrow) => ({ ...arrow, sentUs: nowUs }));
}
