/**
 * An autoscaler: watches the backlog of a queue or the utilisation of the servers behind a load balancer. It adds nodes
 * under high load, and removes one under low load. A node is drained first: it gets no new work, and finishes what it
 * has.
 */
import { counter, defineNode, gauge, ignore, isAnswered, isGood, US_PER_MS } from '../../../kernel/index';
import type { Context, Ended, Timer } from '../../../kernel/index';
import {
  changeOfWorkers,
  noteLook,
  wantedForBacklog,
  desiredReplicas,
  type Look,
  type ScalingBounds,
} from '../../../patterns/autoscaling/index';
import { meanUtilisation, noteAnswer, WITH_REPORT, type Watched } from '../../toolkit/load-answer';
import type { Depth, FleetMessages, LoadAnswer, ServerMessages, StoreMessages } from '../../toolkit/messages';
import { timeout } from '../../toolkit/traits/timeout';
import { every } from '../../toolkit/traits/every';
import { AUTOSCALER } from '../kinds';
import { autoscalerParams, scalesByBacklog } from './params';

type ScalerMessages = FleetMessages & ServerMessages & StoreMessages;
export type ScalerContext = Context<typeof autoscalerParams, ScalerMessages>;

/** A silent member has not answered the last question for its load. */
type Member = Watched & { isSilent: boolean };

export type ScalerState = {
  /** By backlog: messages waiting and in hand. */
  backlog: number;
  /** By utilisation: the last looks, and their mean. */
  looks: Look[];
  utilisation: number;
  /** Without a balancer: what each member has reported. */
  watched: Map<string, Member>;
  wanted: number;
  /** By utilisation: the number of servers that get requests. */
  working: number;
  /** The utilisation is above its target, or not known. */
  isBusy: boolean;
  /** The nodes that were removed because they did no work. They are the last to be requested. */
  failed: Set<string>;
  /** Asked for, and not there yet. */
  coming: Set<string>;
  /** Those of them whose provisioning has failed. They never come. */
  broken: string[];
  /** The one that is finishing its work; empty for none. */
  retiring: string;
  /** Waits under way after changes. */
  waits: Waits;
  present: number;
};

/** By name of their timer: the cool-down, and what each direction may have in its place. */
type Waits = {
  cool: number;
  add: number;
  remove: number;
};

function createState(ctx: ScalerContext): ScalerState {
  const present = ctx.members(ctx.params.group).length;
  return {
    backlog: 0,
    looks: [],
    utilisation: 0,
    watched: new Map(),
    wanted: present,
    working: Infinity,
    isBusy: false,
    failed: new Set(),
    coming: new Set(),
    broken: [],
    retiring: '',
    waits: { cool: 0, add: 0, remove: 0 },
    present,
  };
}

function boundsOf(ctx: ScalerContext): ScalingBounds {
  const { params } = ctx;
  const places = ctx.places(params.group).length;
  const min = Math.min(params.min, places);
  return { min, max: Math.min(min + params.extra, places) };
}

/** The node that it asks, and that knows when a server has finished its work. */
function askedOf(params: ScalerContext['params']): string {
  return scalesByBacklog(params) ? params.queue : params.balancer;
}

const LOOK = { policies: 'depth', control: true };

/** Without a balancer the autoscaler asks the members itself. It judges by their answers to the last round. */
function probeMembers(ctx: ScalerContext, state: ScalerState): void {
  const members = ctx.members(ctx.params.group);
  const watched = members.map((id): [string, Member] => [
    id,
    state.watched.get(id) ?? { report: null, utilisation: null, isSilent: false },
  ]);
  state.watched = new Map(watched);
  const working = watched.filter(([id, { isSilent }]) => !isSilent && id !== state.retiring);
  readLoad(ctx, state, {
    servers: working.length,
    utilisation: meanUtilisation(working.map(([, server]) => server)),
  });
  if (ctx.params.on) judge(ctx, state);
  for (const id of members) ctx.call(id, 'probe', WITH_REPORT, LOOK);
}

function look(ctx: ScalerContext, state: ScalerState): void {
  const { balancer, on } = ctx.params;
  if (!on) ctx.gauge('utilisation', NaN);
  else if (!scalesByBacklog(ctx.params) && balancer === '') probeMembers(ctx, state);
  else ctx.call(askedOf(ctx.params), scalesByBacklog(ctx.params) ? 'depth' : 'load', null, LOOK);
}

function onStart(ctx: ScalerContext, state: ScalerState): void {
  onMembers(ctx, state);
  if (ctx.params.warmUpMs > 0) wait(ctx, state, 'cool', ctx.params.warmUpMs);
}

function endBoot(ctx: ScalerContext, state: ScalerState, timer: Timer): void {
  if (ctx.params.provisioner === '') letJoin(ctx, state, timer);
  else ctx.call(ctx.params.provisioner, 'read', { key: 0 }, { data: timer.data });
}

function letJoin(ctx: ScalerContext, state: ScalerState, { data }: Pick<Timer, 'data'>): void {
  state.coming.delete(data as string);
  ctx.join(data as string);
  ctx.count('added');
}

function endWait(_ctx: ScalerContext, { waits }: ScalerState, { name }: Timer): void {
  waits[name as keyof Waits]--;
}

function onOutcome(ctx: ScalerContext, state: ScalerState, end: Ended<ScalerMessages>): void {
  if (end.type === 'read') {
    if (isGood(end.status)) letJoin(ctx, state, end);
    else state.broken.push(end.data as string);
    return;
  }
  if (end.type === 'retirement') {
    const drainUs = ctx.shutDown(end.data as string);
    if (drainUs > 0) ctx.setTimer('drained', drainUs, end.data);
    else takeOut(ctx, state, end);
    return;
  }
  if (end.type === 'probe') {
    const server = state.watched.get(end.to);
    if (server) server.isSilent = !isAnswered(end);
    if (server && isAnswered(end)) noteAnswer(server, end.answer, true);
    return;
  }
  if (end.type === 'load' && (end.answer?.utilisation ?? null) === null) ctx.gauge('utilisation', NaN);
  if (!isAnswered(end)) return;
  if (end.type === 'depth') readBacklog(ctx, state, end.answer);
  else if (end.type === 'load') readLoad(ctx, state, end.answer);
  if (ctx.params.on) judge(ctx, state);
}

function readBacklog(ctx: ScalerContext, state: ScalerState, { waiting, out }: Depth): void {
  state.backlog = waiting + out;
  state.wanted = wantedForBacklog(state.backlog, {
    ...boundsOf(ctx),
    backlogEach: ctx.params.backlogEach,
  });
}

function readLoad(ctx: ScalerContext, state: ScalerState, { servers, utilisation }: LoadAnswer): void {
  state.working = servers;
  state.isBusy = utilisation === null;
  if (utilisation === null) return;
  const { target, averageMs } = ctx.params;
  const rules = { ...boundsOf(ctx), target, averageUs: averageMs * US_PER_MS };
  state.utilisation = noteLook(state.looks, { atUs: ctx.nowUs, utilisation }, rules);
  state.wanted = desiredReplicas(state.utilisation, servers, rules);
  state.isBusy = state.utilisation > target;
  ctx.gauge('utilisation', state.utilisation);
}

function judge(ctx: ScalerContext, state: ScalerState): void {
  const { wanted, coming, retiring } = state;
  const members = ctx.members(ctx.params.group);
  const staying = members.filter((id) => id !== retiring);
  const unused = staying.filter((id) => !ctx.isRunning(id) || state.watched.get(id)?.isSilent);
  const { min, max } = boundsOf(ctx);
  // [AS8] Under load, servers that do no work must not hide a lack, or turn it into a surplus.
  const isTight = state.isBusy && staying.length <= max;
  const change = changeOfWorkers({
    wanted: isTight ? Math.min(wanted + unused.length, max) : wanted,
    present: staying.length,
    coming: coming.size,
    waitsToAdd: waitsToAdd(ctx, state),
    waitsToRemove: waitsToRemove(ctx, state),
  });
  if (change > 0) bringIn(ctx, state, change);
  if (change >= 0 || isTight) return;
  // A balancer may have given up servers that run, such as those behind a cut link. The others must stay.
  if (unused.length === 0 && state.working <= min && staying.length <= max) return;
  const last = [...staying, ...unused].at(-1);
  // The balancer may report servers that are not in this autoscaler's group.
  if (last === undefined) return;
  if (unused.length > 0) state.failed.add(last);
  retire(ctx, state, last);
}

function waitsToAdd({ params }: ScalerContext, { waits, retiring }: ScalerState): boolean {
  if (params.addWaitMs >= 0) return waits.add > 0;
  // [AS6] What was measured lately is what was before the last change. A backlog is there to be counted.
  return !scalesByBacklog(params) && (waits.cool > 0 || retiring !== '');
}

function waitsToRemove({ params }: ScalerContext, { waits, retiring }: ScalerState): boolean {
  return retiring !== '' || (params.removeWaitMs >= 0 ? waits.remove : waits.cool) > 0;
}

/** The measured values, for the log. */
function reasonOf({ params, nowUs }: ScalerContext, { backlog, utilisation, looks }: ScalerState): string {
  if (scalesByBacklog(params)) return `backlog ${backlog}`;
  if (looks.at(-1)?.atUs !== nowUs) return 'no server reports its load';
  return `servers ${Math.round(utilisation * 100)} % busy`;
}

function bringIn(ctx: ScalerContext, state: ScalerState, count: number): void {
  const members = ctx.members(ctx.params.group);
  const absent = ctx.places(ctx.params.group).filter((id) => !members.includes(id) && !state.coming.has(id));
  absent.sort((a, b) => Number(state.failed.has(a)) - Number(state.failed.has(b)));
  for (const id of absent.slice(0, count)) {
    state.failed.delete(id);
    state.coming.add(id);
    ctx.setTimer('boot', ctx.params.bootMs * US_PER_MS, id);
    ctx.count('changes');
    ctx.log(`${id} is requested: ${reasonOf(ctx, state)}`, { about: id });
  }
  wait(ctx, state, 'cool', ctx.params.coolDownMs);
  wait(ctx, state, 'add', ctx.params.addWaitMs);
  wait(ctx, state, 'remove', ctx.params.removeWaitMs);
}

function wait(ctx: ScalerContext, { waits }: ScalerState, name: keyof Waits, forMs: number): void {
  if (forMs < 0) return;
  waits[name]++;
  ctx.setTimer(name, forMs * US_PER_MS);
}

/** It is given nothing more, and whoever is asked says when it has nothing left. */
function retire(ctx: ScalerContext, state: ScalerState, id: string): void {
  state.retiring = id;
  ctx.count('changes');
  ctx.log(`${id} will be removed: ${reasonOf(ctx, state)}`, { about: id });
  const body = { consumer: id, forMs: ctx.params.retireTimeoutMs };
  ctx.call(askedOf(ctx.params), 'retirement', body, { policies: 'retirement', control: true, data: id });
}

function takeOut(ctx: ScalerContext, state: ScalerState, { data }: Pick<Timer, 'data'>): void {
  state.retiring = '';
  ctx.leave(data as string);
  wait(ctx, state, 'cool', ctx.params.coolDownMs);
  wait(ctx, state, 'remove', ctx.params.removeWaitMs);
}

function onMembers(ctx: ScalerContext, state: ScalerState): void {
  state.present = ctx.members(ctx.params.group).length;
  ctx.gauge('consumers', state.present);
}

export const kind = defineNode({
  kind: AUTOSCALER,
  title: 'Autoscaler',
  params: autoscalerParams,
  metrics: {
    consumers: gauge('nodes', 'nodes in the group, including those that are down', 'neither', 'members'),
    utilisation: gauge('', 'mean utilisation of the servers'),
    changes: counter('nodes', 'nodes added or removed by the autoscaler', 'less'),
    added: counter('nodes', 'nodes that the autoscaler has added, once they are ready', 'neither'),
  },
  traits: [
    timeout('depth', ({ lookEveryMs }: ScalerContext['params']) => Math.max(1, lookEveryMs)),
    timeout('retirement', 'retireTimeoutMs'),
    every('look', 'lookEveryMs', look, { setsFirst: true, isRoot: false }),
  ],
  state: createState,
  onStart,
  timers: { boot: endBoot, drained: takeOut, cool: endWait, add: endWait, remove: endWait },
  onMessage: ignore,
  onOutcome,
  onMembers,
  actions: {
    clear: {
      title: 'Clear broken nodes',
      help: 'Removes the nodes whose provisioning has failed, so that new ones can be requested.',
      offered: ({ provisioner }) => provisioner !== '',
      refuse: ({ broken }: ScalerState) => (broken.length > 0 ? null : 'No node is broken.'),
      run: (_ctx, { broken, coming }) => {
        for (const id of broken.splice(0)) coming.delete(id);
        return null;
      },
    },
  },
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
});
