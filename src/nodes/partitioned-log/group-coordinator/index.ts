/**
 * The coordinator of a consumer group: it receives heartbeats of the members, assigns partitions to them, and stores
 * the offsets that the group has committed.
 */
import { defineNode, isAnswered, NO_EVENT, US_PER_MS } from '../../../kernel/index';
import type { Asked, Ended, NodeId, Received, Timer } from '../../../kernel/index';
import {
  allJoined,
  beginGeneration,
  commitOffset,
  createGroup,
  joinGroup,
  leaveGroup,
  ownedBy,
  type ConsumerGroup,
} from '../../../patterns/partitioned-log/index';
import { timeout } from '../../toolkit/traits/timeout';
import { every } from '../../toolkit/traits/every';
import { outcomeOfDelivery } from '../../toolkit/outcomes';
import { GROUP_COORDINATOR } from '../kinds';
import type { BeatAnswer, JoinAnswer, LogMessages } from '../messages';
import { metrics } from './summary';
import { coordinatorParams } from './params';
import { lagOf, rulesOf, type CoordinatorContext, type CoordinatorState, type JoinRequest } from './state';

export type { CoordinatorState } from './state';

const CONTROLLER = 'controller';
/** The interval at which it asks for the end offsets of the logs, and the timeout of this question. */
const LOOK_MS = 250;
const LOOK_TIMEOUT_MS = 1000;

function createState(_ctx: CoordinatorContext, durable: CoordinatorState['durable']): CoordinatorState {
  return {
    durable,
    waiting: [],
    sessions: new Map(),
    round: NO_EVENT,
    opening: false,
    ends: [],
    endsUntilUs: -1,
    replays: 0,
    note: '',
  };
}

/** After a restart, members may still be there. Each has its full session time to send a heartbeat. */
function onStart(ctx: CoordinatorContext, state: CoordinatorState, isRestart: boolean): void {
  if (!isRestart) ctx.gauge('lag', 0);
  askEnds(ctx);
  const { group } = state.durable;
  if (group === null) return;
  for (const { memberId } of [...group.members, ...group.abandoned]) renew(ctx, state, memberId);
  if (group.joining) {
    for (const member of group.members) member.joined = false;
    state.round = ctx.setTimer('round', ctx.params.rebalanceTimeoutMs * US_PER_MS);
  }
}

function askEnds(ctx: CoordinatorContext): void {
  ctx.call(ctx.params.controller, 'ends', null, { policies: CONTROLLER, control: true });
}

function onOutcome(ctx: CoordinatorContext, state: CoordinatorState, end: Ended<LogMessages>): void {
  if (end.type !== 'ends') return;
  state.endsUntilUs = isAnswered(end) ? ctx.nowUs + 2 * LOOK_MS * US_PER_MS : -1;
  if (!isAnswered(end)) {
    showLag(ctx, state);
    return;
  }
  state.ends = [...end.answer];
  const early = state.durable.group === null ? state.waiting.splice(0) : [];
  state.durable.group ??= createGroup(state.ends.length);
  showLag(ctx, state);
  for (const message of early) join(ctx, state, message);
}

function showLag(ctx: CoordinatorContext, state: CoordinatorState): void {
  ctx.gauge('lag', lagOf(state, ctx.nowUs));
}

function renew(ctx: CoordinatorContext, { sessions }: CoordinatorState, id: string): void {
  const lastsUs = ctx.params.sessionTimeoutMs * US_PER_MS;
  const known = sessions.get(id);
  if (known === undefined || !ctx.moveTimer(known, lastsUs))
    sessions.set(id, ctx.setTimer('session', lastsUs, id));
}

function onMessage(ctx: CoordinatorContext, state: CoordinatorState, message: Received<LogMessages>): void {
  const { group } = state.durable;
  if (message.type === 'join') {
    if (group === null) state.waiting.push(message);
    else join(ctx, state, message);
  } else if (group === null) {
    if (message.role !== 'note') ctx.reply(message, 'failed');
  } else if (message.type === 'beat') answerBeat(ctx, state, group, message);
  else if (message.type === 'commit') commit(ctx, state, group, message);
  else if (message.type === 'leave') {
    if (!ctx.params.staticMembership) out(ctx, state, message.from, 'has left the group');
  } else if (message.role !== 'note') ctx.reply(message, 'failed');
}

function join(ctx: CoordinatorContext, state: CoordinatorState, message: JoinRequest): void {
  const { group } = state.durable;
  if (group === null) return;
  const { owned, startedAtUs } = message.body;
  const memberId = startedAtUs === undefined ? message.from : `${message.from}-${startedAtUs}`;
  const known = group.members.find(({ id }) => id === message.from);
  const isFirst = isEmpty(group);
  const wasJoining = group.joining;
  renew(ctx, state, memberId);
  state.durable.lastCommits.delete(message.from);
  // The new process of a static member takes the place of the old one [PL34].
  if (ctx.params.staticMembership && known && known.memberId !== memberId) {
    endSession(ctx, state, known.memberId);
    known.memberId = memberId;
    if (!wasJoining) {
      answerJoin(ctx, group, message);
      return;
    }
  }
  joinGroup(group, message.from, owned, memberId);
  state.waiting = state.waiting.filter(({ from }) => from !== message.from);
  state.waiting.push(message);
  if (isFirst) {
    state.opening = true;
    ctx.cancelTimer(state.round);
    state.round = ctx.setTimer('round', ctx.params.joinWaitMs * US_PER_MS);
  } else if (!wasJoining) beginGathering(ctx, state, message.from, 'joins');
  settle(ctx, state);
}

function isEmpty({ members, abandoned }: ConsumerGroup): boolean {
  return members.length + abandoned.length === 0;
}

function answerJoin(ctx: CoordinatorContext, group: ConsumerGroup, message: JoinRequest): void {
  const owned = ownedBy(group, message.from);
  const answer: JoinAnswer = {
    generation: group.generation,
    owned: owned.map((partition) => ({ partition, offset: group.committed[partition] })),
  };
  ctx.reply(message, 'completed', answer);
}

function beginGathering(ctx: CoordinatorContext, state: CoordinatorState, who: NodeId, does: string): void {
  ctx.count('rebalances');
  state.note = `${who} ${does}`;
  ctx.log(`${ctx.id} rebalances: ${state.note}`, { about: who });
  ctx.cancelTimer(state.round);
  state.round = ctx.setTimer('round', ctx.params.rebalanceTimeoutMs * US_PER_MS);
}

/** Begins the next generation as soon as all members have joined. */
function settle(ctx: CoordinatorContext, state: CoordinatorState): void {
  const { group } = state.durable;
  if (group?.joining && !state.opening && allJoined(group)) nextGeneration(ctx, state, group);
}

function nextGeneration(ctx: CoordinatorContext, state: CoordinatorState, group: ConsumerGroup): void {
  ctx.cancelTimer(state.round);
  state.round = NO_EVENT;
  state.opening = false;
  const { stopped, gone } = beginGeneration(group, rulesOf(ctx));
  for (const id of gone) endSession(ctx, state, id);
  ctx.count('rounds');
  ctx.count('stopped', stopped);
  ctx.gauge('members', group.members.length);
  ctx.log(`generation ${group.generation}: ${group.members.map(({ id }) => id).join(', ') || 'nobody'}`);
  for (const { memberId } of group.members) renew(ctx, state, memberId);
  for (const message of state.waiting.splice(0)) answerJoin(ctx, group, message);
  ctx.stateChanged();
}

/**
 * Tells a member whether it belongs to the current generation. Without the check of generations, every member does.
 */
function answerBeat(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  group: ConsumerGroup,
  message: Asked<LogMessages, 'beat'>,
): void {
  const { generation } = message.body;
  const member = group.members.find(({ id }) => id === message.from);
  if (member) renew(ctx, state, member.memberId);
  let answer: BeatAnswer = 'fine';
  if (member && group.joining && !member.joined)
    answer = ctx.params.rebalance === 'eager' ? 'giveUp' : 'join';
  else if (ctx.params.checksGeneration && (!member || (!group.joining && generation !== group.generation)))
    answer = 'unknown';
  ctx.reply(message, 'completed', answer);
}

function commit(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  group: ConsumerGroup,
  message: Asked<LogMessages, 'commit'>,
): void {
  const { nth, generation, offsets } = message.body;
  if (nth <= (state.durable.lastCommits.get(message.from) ?? 0)) {
    ctx.reply(message, 'completed');
    return;
  }
  state.durable.lastCommits.set(message.from, nth);
  const by = { id: message.from, generation };
  let refused = 0;
  for (const { partition, offset } of offsets) {
    const before = group.committed[partition];
    if (!commitOffset(group, rulesOf(ctx), by, partition, offset)) refused++;
    else if (offset < before) {
      ctx.count('movedBack', before - offset);
      state.note = `p${partition} moves back from ${before} to ${offset}`;
      ctx.log(`${message.from} commits: ${state.note}`, { about: message.from, detail: true });
    }
  }
  ctx.count('commits', offsets.length - refused);
  if (refused > 0) {
    ctx.count('commitsRefused', refused);
    state.note = `${message.from} no longer owns the partition: commit rejected`;
    ctx.log(state.note, { about: message.from, detail: true });
  }
  showLag(ctx, state);
  ctx.stateChanged();
  ctx.reply(message, refused > 0 ? 'rejected' : 'completed');
}

function out(ctx: CoordinatorContext, state: CoordinatorState, id: string, why: string): void {
  const { group } = state.durable;
  const member = group?.members.find((one) => one.id === id);
  if (!group || !member) return;
  endSession(ctx, state, member.memberId);
  const wasJoining = group.joining;
  leaveGroup(group, id);
  state.waiting = state.waiting.filter(({ from }) => from !== id);
  if (!wasJoining && !isEmpty(group)) beginGathering(ctx, state, id, why);
  onMemberRemoved(ctx, state, group);
}

function onMemberRemoved(ctx: CoordinatorContext, state: CoordinatorState, group: ConsumerGroup): void {
  ctx.gauge('members', group.members.length);
  if (isEmpty(group)) {
    group.joining = false;
    ctx.cancelTimer(state.round);
    state.note = 'no consumers';
  }
  ctx.stateChanged();
  settle(ctx, state);
}

function endSession(ctx: CoordinatorContext, { sessions }: CoordinatorState, id: string): void {
  ctx.cancelTimer(sessions.get(id) ?? NO_EVENT);
  sessions.delete(id);
}

function endRound(ctx: CoordinatorContext, state: CoordinatorState): void {
  const { group } = state.durable;
  state.opening = false;
  if (group?.joining) nextGeneration(ctx, state, group);
}

function expel(ctx: CoordinatorContext, state: CoordinatorState, { data }: Timer): void {
  const { group } = state.durable;
  if (group === null) return;
  const memberId = data as string;
  const member = group.members.find((one) => one.memberId === memberId);
  endSession(ctx, state, memberId);
  // A member that waits for the next generation sends no heartbeats [PL33].
  if (state.waiting.some(({ from }) => from === member?.id)) {
    renew(ctx, state, memberId);
    return;
  }
  ctx.count('sessionsEnded');
  if (member) out(ctx, state, member.id, 'missed its heartbeats');
  else {
    group.abandoned = group.abandoned.filter((one) => one.memberId !== memberId);
    onMemberRemoved(ctx, state, group);
  }
}

function onMembers(ctx: CoordinatorContext, state: CoordinatorState): void {
  if (ctx.params.staticMembership) return;
  const present = ctx.members(ctx.params.consumers);
  for (const { id } of state.durable.group?.members ?? []) {
    if (!present.includes(id)) out(ctx, state, id, 'has left');
  }
}

/** Sets all offsets back. The members learn that they no longer belong to the group, and join again. */
function replay(ctx: CoordinatorContext, state: CoordinatorState, arg: string): string | null {
  const { group } = state.durable;
  const from = arg === '' ? 0 : Number(arg);
  if (group === null) return 'The group does not know its partitions yet.';
  if (!Number.isInteger(from) || from < 0)
    return `An offset must be a whole number of 0 or more, not ${arg}.`;
  group.committed = group.committed.map((offset) => Math.min(Math.max(0, offset), from));
  for (const memberId of state.sessions.keys()) endSession(ctx, state, memberId);
  group.members = [];
  group.abandoned = [];
  group.owners = group.owners.map(() => '');
  group.generation++;
  group.joining = false;
  for (const message of state.waiting.splice(0)) ctx.reply(message, 'rejected');
  state.replays++;
  state.note = `offsets reset to ${from}`;
  ctx.count('replays');
  ctx.log(`the group’s offsets are reset to ${from}`);
  showLag(ctx, state);
  ctx.stateChanged();
  return null;
}

export const kind = defineNode({
  kind: GROUP_COORDINATOR,
  title: 'Group coordinator',
  params: coordinatorParams,
  metrics,
  traits: [timeout(CONTROLLER, LOOK_TIMEOUT_MS), every('look', LOOK_MS, askEnds)],
  disk: () => ({ group: null, lastCommits: new Map() }),
  state: createState,
  onStart,
  timers: { round: endRound, session: expel },
  expects: {
    received: { join: 'owned', beat: 'generation', commit: 'offsets' },
    answers: { ends: 'length' },
  },
  onMessage,
  onOutcome,
  onMembers,
  actions: {
    replay: {
      title: 'Reset offsets',
      help: 'The group starts again from the oldest record or from the given offset.',
      outcome: outcomeOfDelivery,
      run: replay,
    },
  },
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
});
