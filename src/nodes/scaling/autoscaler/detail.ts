/**
 * The detail view of an autoscaler: what it measures. It lends pictures to its group, to the clients and the network of
 * that, and to its provisioning service.
 */
import { stateOf, type SeenNode } from '../../../kernel/index';
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Lent, type Seen, type Watched } from '../../display/details/contract';
import { NO_NUMBER, remark, type Remark } from '../../display/details/notes';
import { outcomesOf } from '../../display/details/outcomes';
import type { Slot, Slots } from '../../display/details/slots';
import { SERVICE } from '../../toolkit/kinds';
import { counted, percent } from '../../wording/phrases';
import { AUTOSCALER } from '../kinds';
import type { ServiceContext } from '../../serving/service/context';
import type { ScalerContext, ScalerState } from './index';
import { network } from './detail-network';
import { againstTarget, fleet } from './detail-target';
import { scalesByBacklog } from './params';

type Scaler = Seen<ScalerState, ScalerContext['params']>;

/** From this share on, workers count as used up. */
const FULL = 0.85;

/** Clients notice this share of refusals, and answers that take so long. */
const [MANY, SLOW_MS] = [0.05, 1000];

/** So long a wait before a removal switches scaling down off. */
const PAUSED_MS = 600_000;

/** The busy share of the cores or the workers of some services; NaN where they have no limit. */
function busyShare({ mean }: Watched, servers: readonly SeenNode[], gauge: string, param: string): number {
  const shares = servers.map(({ id, params }) => (mean(`${id}.${gauge}`) || 0) / Number(params[param]));
  return shares.reduce((sum, share) => sum + share, 0) / shares.length;
}

function verdictOf({ state, params }: Scaler, isFull: boolean, hasShrunk: boolean): Remark {
  const { coming, broken, present } = state;
  if (broken.length > 0 && present + coming.size >= params.min + params.extra)
    return remark('hurts', 'at max size: adds no more', 'group is full');
  if (isFull && coming.size > 0)
    return remark('warns', `threads all busy: it adds ${coming.size}`, `adds ${coming.size}`);
  if (hasShrunk && !isFull) return remark('warns', 'CPU is low: it removed a server', 'removed a server');
  return remark('calm', `it runs ${counted(present, 'server')}`);
}

/** The servers that have been in the group of this one, and have left. */
const goneBeside = ({ world }: Watched, { kind }: SeenNode): SeenNode[] =>
  world.nodes.filter((one) => one.kind === kind && !one.present && one.sinceUs > 0);

function signals(seen: Scaler): Slots {
  const { state, params, named } = seen;
  const servers = named(params.group).filter(
    (one) => one.up && one.kind === SERVICE && Number(one.params.cores) > 0,
  );
  if (scalesByBacklog(params)) {
    const slots: Slot[] = [
      { id: 'load', title: 'backlog', value: String(state.backlog), state: 'held' },
      { id: 'wanted', title: 'desired', value: String(state.wanted), state: 'held' },
    ];
    return { is: 'slots', slots, more: 0 };
  }
  if (servers.length === 0) return againstTarget(seen);
  const [cpu, threads] = [
    busyShare(seen, servers, 'busyCores', 'cores'),
    busyShare(seen, servers, 'busyWorkers', 'workers'),
  ];
  const hasShrunk = goneBeside(seen, servers[0]).length > 0 && state.coming.size === 0;
  const slots: Slot[] = [
    {
      id: 'cpu',
      title: 'CPU',
      value: percent(cpu),
      state: 'held',
      life: cpu,
      note: [params.removeWaitMs >= PAUSED_MS ? 'scale-in is off' : 'if low: remove'],
    },
    {
      id: 'threads',
      title: 'threads',
      value: percent(threads),
      state: threads >= FULL ? 'stale' : 'held',
      life: threads,
      note: ['if full: add'],
    },
  ];
  return { is: 'slots', slots, more: 0, caption: verdictOf(seen, threads >= FULL, hasShrunk) };
}

function scalerOf({ world }: Watched): Readonly<ScalerState> | undefined {
  return world.nodes.flatMap((one) => stateOf(one, AUTOSCALER) ?? []).at(0);
}

/** The workers of a server, and those of them that wait for a call. */
function workersOf(node: SeenNode): { all: number; busy: number; waiting: number } {
  const state = stateOf(node, SERVICE);
  const waiting = state?.station.workers.filter((job, i) => job && state.errands[i]?.open.length).length ?? 0;
  return { all: Number(node.params.workers), busy: state?.station.busy ?? 0, waiting };
}

function serverSlot(node: SeenNode): Slot {
  const { all, busy, waiting } = workersOf(node);
  return {
    id: node.id,
    title: node.id,
    state: !node.up ? 'missed' : waiting >= all ? 'warns' : 'held',
    note: waiting > 0 ? [`${waiting} of ${all} wait`] : [node.up ? 'serving' : 'down'],
    dots: [
      { look: 'repeat', count: waiting },
      { look: 'asks', count: busy - waiting },
    ],
    dotRoom: all,
  };
}

/** All places of the group: servers at work, on their way, broken and removed. */
function servers(seen: Watched): Lent {
  const { members, node, rate } = seen;
  const running = members.filter(({ up }) => up).length;
  const { coming = new Set<string>(), broken = [] } = scalerOf(seen) ?? {};
  const gone = goneBeside(seen, node).filter(({ id }) => !coming.has(id));
  const slots = [
    ...members.map(serverSlot),
    ...gone.map(({ id }): Slot => ({ id, title: id, state: 'missed', note: ['removed'] })),
    ...[...coming].map((id): Slot =>
      broken.includes(id)
        ? {
            id,
            title: id,
            state: 'stale',
            note: seen.withholdsCause ? ['not serving', 'out'] : ['setup failed', 'broken'],
          }
        : { id, title: id, state: 'loading', note: ['starting'] },
    ),
  ];
  const isRefusing = rate('requests.rejected') > MANY * rate('requests.arrived');
  const waiting = members.reduce((sum, one) => sum + workersOf(one).waiting, 0);
  const limits = seen.world.nodes.find(({ kind }) => kind === AUTOSCALER)?.params;
  const size = `${members.length + coming.size} of at most ${Number(limits?.min) + Number(limits?.extra)}`;
  const caption =
    limits && (seen.withholdsCause === true || broken.length > 0)
      ? remark('calm', `${size} servers in the group`, size)
      : waiting > members.length
        ? remark('warns', 'threads wait for the network, and use no CPU', 'threads wait for the network')
        : remark('calm', 'each request holds one thread');
  return {
    said: isRefusing
      ? { value: running, says: 'servers up: too few', stress: 'hurts' }
      : { value: running, says: 'servers up' },
    widgets: [{ is: 'slots', slots, more: 0, caption }],
  };
}

/** What the clients of the group get. Their arrows pass the balancer. */
function users(seen: Watched): Lent {
  const { node, world, count, mean } = seen;
  const [refused, answered] = [count('requests.rejected'), count('requests.completed')];
  const ms = mean('responseTimeMs') || 0;
  const isRefused = refused / (refused + answered) >= MANY;
  const served =
    ms > SLOW_MS
      ? remark('warns', `served slowly, in ${(ms / 1000).toFixed(1)} s`, 'served slowly')
      : remark('calm', `served in ${Math.round(ms)} ms`);
  const isServed = answered > 0 && ms > 0;
  const caption = isRefused
    ? remark('hurts', 'rejected: no free thread', 'rejected')
    : isServed
      ? served
      : undefined;
  const to = world.nodes.find(({ kind }) => kind === AUTOSCALER)?.params.group;
  const back: Pick<Arrow, 'text' | 'look'> = isRefused
    ? { text: 'rejected', look: 'wrong' }
    : { text: 'replies', look: 'answers' };
  return {
    said: NO_NUMBER,
    widgets: [{ is: 'slots', slots: [], more: 0, caption, lists: [outcomesOf(seen)] }],
    arrows:
      typeof to === 'string' && node.up
        ? [
            { from: node.id, to, text: 'requests', look: 'asks' },
            ...(isRefused || isServed ? [{ ...back, from: to, to: node.id }] : []),
          ]
        : [],
  };
}

/** What has become of the servers that were sent to a provisioning service. */
function provisioner(seen: Watched): Lent {
  const { count, nowUs, params, node, world } = seen as Watched<ServiceContext['params']>;
  const scaler = scalerOf(seen);
  const [done, broken] = [count('requests.completed', nowUs), scaler?.broken.length ?? 0];
  const coming = scaler?.coming.size ?? 0;
  const isFixed = broken === 0 && done > 0 && count('requests.rejected', nowUs) > 0;
  const [usedUp, failed] = seen.withholdsCause
    ? [['limit reached', 'used up'], counted(broken, 'error')]
    : [['all held by slow calls', 'used up'], `${counted(broken, 'setup')} failed`];
  const files: Slot = {
    id: 'files',
    title: `limit: ${params.connections} open files`,
    short: `${params.connections} files`,
    state: broken > 0 ? 'stale' : isFixed ? 'hit' : 'dim',
    note: broken > 0 ? usedUp : [isFixed ? 'now enough' : 'each call needs one'],
  };
  const jobs: Slot =
    broken > 0
      ? { id: 'jobs', title: failed, state: 'stale' }
      : coming > 0
        ? { id: 'jobs', title: `${coming} to set up next`, state: 'loading' }
        : done > 0
          ? { id: 'jobs', title: `${counted(done, 'server')} set up`, state: 'held' }
          : { id: 'jobs', title: 'no setup now', state: 'dim' };
  const from = world.nodes.find(({ kind }) => kind === AUTOSCALER)?.id;
  return {
    setting: 'provisions web servers',
    said: NO_NUMBER,
    widgets: [{ is: 'slots', slots: [jobs, files], more: 0 }],
    arrows:
      from && coming > broken ? [{ from, to: node.id, text: `add ${coming - broken}`, look: 'asks' }] : [],
  };
}

export const detail = defineDetail<ScalerState, ScalerContext['params']>({
  kind: AUTOSCALER,
  head: () => ({ said: NO_NUMBER }),
  parts: { signals },
  lends: { users, servers, provisioner, network, fleet },
});
