/** The inside of a balancer: which server got each of the last requests, and how many each has not answered. */
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Said } from '../../serving/insides/instruments';
import { triesOf, type Lanes } from '../../serving/insides/tries';
import { BALANCER } from '../kinds';
import type { BalancerContext } from './fleet';
import type { BalancerNodeState } from './index';
import { balancerParams } from './params';

type Balancer = Seen<BalancerNodeState, BalancerContext['params']>;

const SPAN_SEC = 2;
/** A server stands out when it has so many times the unanswered requests of the others, and at least `least`. */
const BEHIND = { times: 3, least: 15 };

function servers(seen: Balancer): Lanes {
  const { node, state, nowUs, secondUs, recent } = seen;
  const spanUs = Math.max(1, Math.min(SPAN_SEC * secondUs, nowUs - (recent().at(0)?.atUs ?? 0)));
  const sent = triesOf(
    seen,
    ({ from, role, sentAtUs }) => from === node.id && role === 'request' && sentAtUs > nowUs - spanUs,
  );
  const { fleet } = state;
  const rows = fleet.candidates.map(({ id }, i) => {
    const calls = sent.flatMap(({ bar: { to, fromUs, end } }) => (to === id ? [{ fromUs, end }] : []));
    const open = fleet.servers[i].inFlight;
    const others = (fleet.inFlight - open) / Math.max(1, fleet.servers.length - 1);
    const isBehind = fleet.servers.length > 1 && open >= Math.max(BEHIND.least, BEHIND.times * others);
    const waiting: Said = { value: open, says: 'unanswered', stress: isBehind ? 'hurts' : 'calm' };
    const share: Said = {
      value: `${String(Math.round((100 * calls.length) / (sent.length || 1)))} %`,
      says: 'go here',
    };
    const { mode } = fleet.health[i];
    const out: Said = { value: '', says: mode === 'unhealthy' ? 'taken out' : mode, stress: 'warns' };
    const isOut = calls.length === 0 && mode !== 'healthy';
    return { name: id, calls, said: isOut ? [out] : [waiting, share] };
  });
  return { is: 'attempts', form: 'lanes', word: 'request', spanUs, rows };
}

export const inside = defineInside<BalancerNodeState, BalancerContext['params']>({
  kind: BALANCER,
  head: ({ params, state }) => ({
    setting: state.fleet.panic
      ? 'panic: uses all servers'
      : balancerParams.strategy.options.find(({ value }) => value === params.strategy)?.title,
  }),
  parts: { servers },
});
