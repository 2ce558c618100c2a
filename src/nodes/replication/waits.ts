/** Why writes wait in a group of replicas or regions. All nodes of the group, and its routers, give the same answer. */
import { stateOf, US_PER_S, type SeenNode } from '../../kernel/index';
import type { Wait, WaitContext } from '../display/index';
import { counted, linked } from '../wording/phrases';
import { describeAbsent, waitForAbsent, type Surroundings } from '../display/waits';
import { FAILOVER_WITNESS, REGION, REPLICA } from './kinds';
import { asksWitness, hasPrimary } from './region/params';
import type { RegionContext, RegionState } from './region/state';
import type { ReplicaState } from './replica/state';

/** Ordinary replication is faster than this. */
const SLOW_ACK_US = US_PER_S;

function databaseOf(node: SeenNode): Readonly<ReplicaState> | null {
  return stateOf(node, REPLICA) ?? stateOf(node, REGION);
}

/** The replicas that fail a test, if the oldest waiting write of a primary cannot do without them. */
export function blockingReplicas(primary: SeenNode, isFit: (id: string) => boolean): string[] {
  const state = databaseOf(primary);
  if (state?.role !== 'primary' || state.alone || state.waiting.length === 0) return [];
  const followers = [...state.followers.keys()];
  const unfit = followers.filter((id) => !isFit(id));
  const { waitsFor, waitsForCount } = primary.params;
  const required = waitsFor === 'all' ? followers.length : waitsFor === 'some' ? Number(waitsForCount) : 0;
  return followers.length - unfit.length < required ? unfit : [];
}

function waitForAcks(context: Surroundings, primary: SeenNode, state: Readonly<ReplicaState>): Wait | null {
  const says = `writes at {${primary.id}} wait for a synchronous ack from`;
  const absent = blockingReplicas(primary, (id) => context.reaches(id, primary.id));
  if (absent.length > 0)
    return { reason: 'syncReplicaAbsent', of: 'writes', says: `${says} ${describeAbsent(context, absent)}` };
  const oldest = state.waiting.at(0);
  if (!oldest || context.nowUs - oldest.sinceUs < SLOW_ACK_US) return null;
  const slow = blockingReplicas(primary, (id) => (state.followers.get(id)?.match ?? 0) >= oldest.index);
  return slow.length > 0
    ? { reason: 'syncReplicaSlow', of: 'writes', says: `${says} ${linked(slow)}` }
    : null;
}

function waitForFailover(context: Surroundings, replicas: readonly SeenNode[]): Wait | null {
  const wait = (reason: string, why: string): Wait => ({
    reason,
    of: 'writes',
    says: `there is no primary: ${why}`,
  });
  const [{ kind, params }] = replicas;
  const id = kind === REGION && !asksWitness(params) ? '' : String(params.witness);
  if (id === '')
    return kind === REGION ? null : wait('noWitness', 'without a witness, no replica is promoted');
  const witness = context.nodes.find((node) => node.id === id);
  const state = witness?.pauses === 0 ? stateOf(witness, FAILOVER_WITNESS) : null;
  if (!witness || !state)
    return wait('witnessAbsent', `its lease comes from ${describeAbsent(context, [id])}`);

  const answering = replicas.filter((node) => context.reaches(node.id, id)).map((node) => node.id);
  const needed = Number(witness.params.answers);
  if (state.mode === 'leaderless')
    return wait('manualFailover', `{${id}} fails over only when it is asked to`);
  if (answering.length === 0) return wait('tooFewAnswers', `{${id}} reaches no replica`);
  if (answering.length < needed)
    return wait(
      'tooFewAnswers',
      `{${id}} needs ${counted(needed, 'response')}, because ${linked(answering)} may lack acknowledged writes`,
    );
  const { primary } = state.durable;
  return state.mode === 'watching' && !answering.includes(primary)
    ? wait('leaseRunning', `{${id}} waits until the lease of {${primary}} expires`)
    : wait('promoting', `{${id}} is promoting a replica`);
}

export function waitForPrimary(context: Surroundings, group: string): Wait | null {
  const members = context.members(group);
  const replicas = context.nodes.filter(({ id }) => members.includes(id));
  for (const node of replicas) {
    const state = node.pauses === 0 ? databaseOf(node) : null;
    if (state?.role === 'primary') return waitForAcks(context, node, state);
  }
  return replicas.length > 0 ? waitForFailover(context, replicas) : null;
}

export function whyRegionWaits(context: WaitContext<RegionState, RegionContext['params']>): Wait | null {
  const { me, state, params, members, lately } = context;
  const wait = (reason: string, says: string, ids: readonly string[]): Wait | null =>
    waitForAbsent(context, ids, { reason, of: 'writes', says });
  if (state.servers < params.servers && lately('overloaded') > 0)
    return {
      reason: 'standbyTooSmall',
      of: 'requests',
      says: `{${me.id}} was a standby, and runs ${state.servers === 0 ? 'none' : 'only some'} of its servers`,
    };
  if (hasPrimary(params))
    return (
      waitForPrimary(context, params.group) ??
      wait('primaryAbsent', `{${me.id}} forwards writes to the primary`, [state.durable.primary])
    );
  if (params.waitsFor === 'all' && !state.alone && state.held.length > 0)
    return wait(
      'syncReplicaAbsent',
      `writes at {${me.id}} wait for a synchronous ack from`,
      members(params.group),
    );
  return params.writesAt === 'home'
    ? wait('homeRegionAbsent', 'some keys can be written only in their home region', members(params.group))
    : null;
}
