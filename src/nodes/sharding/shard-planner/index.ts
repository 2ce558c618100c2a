/**
 * A shard planner: owns the shard map, and migrates keys between shards while both serve requests. It persists each
 * decision before it informs a shard, and retries each request until the shard responds.
 */
import {
  defineNode,
  isAnswered,
  US_PER_MS,
  US_PER_S,
  type Ended,
  type Received,
} from '../../../kernel/index';
import { keepsOrder, type MoveAsk } from '../../../patterns/sharding/index';
import { finishLookup, LOOKUP, queueLookup } from '../../toolkit/in-turn';
import { timeout } from '../../toolkit/traits/timeout';
import { every } from '../../toolkit/traits/every';
import { SHARD_PLANNER } from '../kinds';
import type { MoveMessages, ShardLoad, ShardMessages } from '../messages';
import { outcomeOfMigration } from '../outcomes';
import { plannerMetrics } from './summary';
import { goOn, noteStep, STEP } from './moving';
import { plannerParams } from './params';
import { byLoad, isHere, letGo } from './plan';
import { createState, firstDisk, type PlannerContext, type PlannerState } from './state';

export type { PlannerState } from './state';

function tellAll(ctx: PlannerContext, state: PlannerState): void {
  ctx.gauge('behind', state.durable.move?.behind ?? 0);
  for (const id of ctx.members(ctx.params.shards)) tell(ctx, state, id);
}

/** Sends the map to a shard. The two shards of a move get the map as a step of the move. */
function tell(ctx: PlannerContext, { durable }: PlannerState, id: string): void {
  const { move, map } = durable;
  if (move !== null && (move.transfer.from === id || move.transfer.to === id)) return;
  const ask: MoveAsk = { type: 'map', map };
  ctx.call(id, 'map', ask, { policies: STEP, control: true });
}

function tryAgain(ctx: PlannerContext, state: PlannerState): void {
  state.isAsking = false;
  goOn(ctx, state);
}

function poll(ctx: PlannerContext): void {
  for (const id of ctx.members(ctx.params.shards)) {
    ctx.call(id, 'load', null, { policies: STEP, control: true, data: { load: id } });
  }
}

function onOutcome(ctx: PlannerContext, state: PlannerState, end: Ended<ShardMessages>): void {
  if (isStep(end)) noteStep(ctx, state, end);
  else if (end.type === 'load' && isAnswered(end)) noteLoad(ctx, state, end.to, end.answer);
}

/** Tells whether a call was a step of a move. A call that only tells a shard the newest map is none. */
function isStep(end: Ended<ShardMessages>): end is Ended<MoveMessages> {
  return (end.data as { step?: string } | null)?.step !== undefined;
}

/** The weight of the newest measure in the moving average. */
const NEWEST = 0.15;
/** The number of measures before the planner judges a shard by its load. */
const SETTLED_MEASURES = 10;

function noteLoad(ctx: PlannerContext, state: PlannerState, id: string, load: ShardLoad): void {
  if (load.version < state.durable.map.version) tell(ctx, state, id);
  const before = state.loads.get(id);
  const { served, rows, middle } = load;
  const told = { served, rows, middle, askedAtUs: ctx.nowUs };
  if (before === undefined || served < before.served || ctx.nowUs === before.askedAtUs) {
    state.loads.set(id, { ...told, perSec: -1, measures: 0 });
    return;
  }
  const now = ((served - before.served) * US_PER_S) / (ctx.nowUs - before.askedAtUs);
  const perSec = before.perSec < 0 ? now : before.perSec + NEWEST * (now - before.perSec);
  state.loads.set(id, { ...told, perSec, measures: before.measures + 1 });
  splitWhenHot(ctx, state, id);
}

/** Splits a shard whose load is far above the mean. */
function splitWhenHot(ctx: PlannerContext, state: PlannerState, id: string): void {
  const { durable, loads } = state;
  const { splitsAbove } = ctx.params;
  const isFree = durable.move === null && durable.wishes.length === 0;
  if (splitsAbove === 0 || !isFree || !keepsOrder(durable.map)) return;
  const all = [...loads.values()];
  if (all.some(({ measures }) => measures < SETTLED_MEASURES)) return;
  const mean = all.reduce((sum, { perSec }) => sum + perSec, 0) / all.length;
  if (byLoad(ctx, state)[0] === id && (loads.get(id)?.perSec ?? 0) > splitsAbove * mean)
    wishSplit(ctx, state, id);
}

function wishSplit(ctx: PlannerContext, state: PlannerState, from: string): void {
  state.durable.wishes.push({ from, to: '' });
  goOn(ctx, state);
}

function answerLookup(ctx: PlannerContext, { lookups, durable }: PlannerState): void {
  const message = finishLookup(ctx, lookups, ctx.params.lookupTimeMs * US_PER_MS);
  ctx.reply(message, 'completed', { map: durable.map });
}

/** A router looks keys up, or a shard asks to be split or retired. */
function onMessage(ctx: PlannerContext, state: PlannerState, message: Received<ShardMessages>): void {
  const { type, from } = message;
  if (message.role === 'note') return;
  if (message.type === 'lookup') {
    queueLookup(ctx, state.lookups, message, ctx.params.lookupTimeMs * US_PER_MS);
    return;
  }
  if (type !== 'split' && type !== 'retire') {
    ctx.reply(message, 'failed');
    return;
  }
  ctx.reply(message, 'completed');
  if (type === 'split') wishSplit(ctx, state, from);
  // A shard that is being removed repeats its request until it leaves.
  else if (state.durable.shards.includes(from)) {
    const { durable } = state;
    durable.shards = durable.shards.filter((id) => id !== from);
    durable.retiring.push(from);
    goOn(ctx, state);
  }
}

/** A new shard gets keys: its part of all keys by hash or by rebalancing, otherwise half of the load of the busiest shard. */
function noteNewcomers(ctx: PlannerContext, state: PlannerState): void {
  const { durable } = state;
  for (const id of ctx.members(ctx.params.shards)) {
    if (durable.shards.includes(id) || durable.retiring.includes(id)) continue;
    const others = durable.shards.filter((one) => isHere(ctx, one));
    durable.shards.push(id);
    if (!keepsOrder(durable.map)) continue;
    if (!ctx.params.rebalances) durable.wishes.push({ from: '', to: id });
    else for (const from of others) durable.wishes.push({ from, to: id, share: 1 / (others.length + 1) });
  }
}

function onMembers(ctx: PlannerContext, state: PlannerState): void {
  noteNewcomers(ctx, state);
  for (const id of state.loads.keys()) if (!isHere(ctx, id)) state.loads.delete(id);
  for (const id of ctx.members(ctx.params.shards)) if (!state.loads.has(id)) tell(ctx, state, id);
  goOn(ctx, state);
}

export const kind = defineNode({
  kind: SHARD_PLANNER,
  title: 'Shard planner',
  params: plannerParams,
  metrics: plannerMetrics,
  traits: [timeout(STEP, 'stepTimeoutMs'), { onStart: tellAll }, every('poll', 'pollMs', poll)],
  disk: firstDisk,
  state: createState,
  onStart: (ctx, state, isRestart) => {
    if (!isRestart) return;
    noteNewcomers(ctx, state);
    goOn(ctx, state);
  },
  timers: { again: tryAgain, letGo },
  works: { [LOOKUP]: answerLookup },
  expects: { answers: { copy: 'rows', changes: 'rows' } },
  onMessage,
  onOutcome,
  onMembers,
  actions: {
    split: {
      title: 'Split the busiest shard',
      help: 'Moves half of the load of the busiest shard to another machine. Both shards keep serving requests.',
      refuse: ({ durable }: PlannerState) =>
        keepsOrder(durable.map)
          ? null
          : 'With hashing, keys are spread over all shards. Add a shard instead.',
      outcome: outcomeOfMigration,
      run: (ctx, state) => {
        wishSplit(ctx, state, '');
        return null;
      },
    },
  },
  unaffectedBy: ({ scheme, lookupTimeMs }) => ({
    skew: 'compares no clocks',
    ...(scheme === 'directory' && lookupTimeMs > 0 ? {} : { slow: 'does no processing of its own' }),
  }),
});
