/** The detail view of a balancer: the share of the last requests that each server got, and why it stands out. */
import type { SeenNode } from '../../../kernel/index';
import { defineDetail } from '../../display/details/contract';
import type { CardDetail } from '../../display/details/widgets';
import { NO_NUMBER, remark, type Remark } from '../../display/details/notes';
import { sentInWindow, sentOf, type Sent } from '../../display/details/sent';
import type { Shares } from '../../display/details/tries';
import { BALANCER } from '../kinds';
import type { BalancerContext } from './fleet';
import { balancerParams, LOAD_AWARE } from './params';
import type { BalancerNodeState } from './state';
import { strategyDetail, type Balancer } from './strategy-detail';

/** The remarks judge a server by the requests of so many real seconds. */
const SPAN_SEC = 4;
const DOTS_SEC = 0.7;
/** A longer headline would take a line of its own, and push the streams away from their servers. */
const MAX_HEADLINE_CHARS = 17;
/** A server stands out when it has so many times the unanswered requests of the others, and at least `least`. */
const BEHIND = { times: 3, least: 15 };

/** Why a server gets no requests; nothing when it does. */
function whyOut({ state: { fleet } }: Balancer, id: string): Remark | undefined {
  const at = fleet.candidates.findIndex((one) => one.id === id);
  if (fleet.lookup && at < 0) return remark('warns', 'not in the list: no requests', 'not in the list');
  if (at >= 0 && fleet.health[at].mode === 'ejected' && !fleet.panic)
    return remark(
      'warns',
      'ejected: too many requests failed',
      'ejected: requests failed',
      'ejected for errors',
      'ejected',
    );
  const isOut = at < 0 || fleet.ready?.includes(id) === false || fleet.health[at].mode === 'unhealthy';
  return isOut && !fleet.panic ? remark('warns', 'unhealthy: no requests', 'unhealthy') : undefined;
}

/** Such a strategy evens out the requests in flight, so a remark must not claim that they differ. */
const BY_LOAD = {
  more: remark('hurts', 'fails fast, so it gets more', 'fails fast: gets more'),
  few: remark('warns', 'stays busy longer, so it gets few', 'slow: gets few'),
};

/** Why a strategy favours a server that fails fast, and why it avoids a slow one. */
const REASONS: Partial<Record<Balancer['params']['strategy'], { more: Remark; few: Remark }>> = {
  leastConnections: BY_LOAD,
  powerOfTwo: BY_LOAD,
  peakEwma: {
    more: remark('hurts', 'looks fast, so it gets more', 'looks fast: gets more'),
    few: remark('warns', 'responds slowly, so it gets few', 'slow: gets few'),
  },
};

/** @param weight its share beside an even one */
function noteOf(
  { state: { fleet }, params }: Balancer,
  { id, up }: SeenNode,
  own: readonly Sent[],
  weight: number,
): Remark | undefined {
  if (own.length === 0 && !up) return remark('warns', 'down');
  if (!up && fleet.lookup) return remark('hurts', 'dead, but still called', 'still called');
  const reasons = REASONS[params.strategy];
  const ends = own.flatMap(({ outcome }) => outcome ?? []);
  const [errors, timeouts] = ['error', 'timeout'].map(
    (how) => ends.filter((end) => end === how).length > ends.length / 2,
  );
  if (errors && reasons && weight > 1.2) return reasons.more;
  if (errors || timeouts) return remark('hurts', errors ? 'these requests fail' : 'these time out');
  const open = fleet.servers[fleet.candidates.findIndex((one) => one.id === id)].inFlight;
  const others = (fleet.inFlight - open) / (fleet.servers.length - 1);
  const backlog = Math.max(BEHIND.least, BEHIND.times * others);
  // Requests that an earlier fault has lost stay in flight, so the recent ones must wait too.
  const isBehind = open >= backlog && own.length - ends.length >= Math.min(backlog, own.length);
  if (isBehind && weight > 0.6)
    return LOAD_AWARE.includes(params.strategy)
      ? remark('hurts', 'far behind')
      : remark('hurts', 'far behind, but gets its share', 'far behind');
  return weight < 0.5 && open > 0 ? reasons?.few : undefined;
}

function servers(seen: Balancer): Shares {
  const { node, params, nowUs, secondUs, named } = seen;
  const isOwn = ({ message: { from, role } }: Sent): boolean => from === node.id && role === 'request';
  const own = sentOf(seen).filter(isOwn);
  const all = named(params.servers).map((server) => ({ server, out: whyOut(seen, server.id) }));
  const used = all.flatMap(({ server, out }) => (out ? [] : server.id));
  const sentTo = (ids: readonly string[], some: readonly Sent[]): Sent[] =>
    some.filter(({ message }) => ids.includes(message.to));
  // Under heavy traffic the index covers less than the window, and its requests are a sample.
  const counted = sentTo(used, sentInWindow(seen)?.filter(isOwn) ?? own);
  const judged = sentTo(used, own).filter(({ message }) => message.sentAtUs > nowUs - SPAN_SEC * secondUs);
  // With a registry or an orchestrator, the card is about which servers are listed.
  const isLevel = Boolean(seen.state.fleet.lookup ?? seen.state.fleet.ready);
  const strategy = isLevel ? null : strategyDetail(seen);
  const rows = all.map(({ server, out }) => {
    if (out) return { name: server.id, share: null, dots: [], note: out };
    const share = sentTo([server.id], counted).length / counted.length;
    const latest = sentTo([server.id], judged);
    const dots = latest
      .map(({ message }) => (nowUs - message.sentAtUs) / (DOTS_SEC * secondUs))
      .filter((far) => far <= 1);
    const note = noteOf(seen, server, latest, (latest.length * used.length) / (judged.length || 1));
    return { name: server.id, share, dots, note, criterion: strategy?.criteria.get(server.id) };
  });
  return { is: 'attempts', form: 'shares', isLevel, choice: strategy?.choice, rows };
}

function head({ params, state: { fleet } }: Balancer): Pick<CardDetail, 'setting' | 'said'> {
  if (fleet.panic) return { setting: 'panic: uses all servers', said: NO_NUMBER };
  if (fleet.lookup) return { setting: '', said: NO_NUMBER };
  if (fleet.ready) return { setting: params.ejection ? 'counts errors' : 'load balancer', said: NO_NUMBER };
  // Whether its turns alternate depends on the weights.
  if (params.strategy === 'weightedInterleaved') return { setting: 'weighted round robin', said: NO_NUMBER };
  const title = balancerParams.strategy.options.find(({ value }) => value === params.strategy)?.title ?? '';
  return title.length > MAX_HEADLINE_CHARS
    ? { setting: title, said: NO_NUMBER }
    : { said: { value: title, says: '' } };
}

export const detail = defineDetail<BalancerNodeState, BalancerContext['params']>({
  kind: BALANCER,
  head,
  parts: { servers },
});
