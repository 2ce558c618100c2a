/** Transactions over several shards: the front is the coordinator of two-phase commit. */
import { US_PER_MS } from '../../../kernel/index';
import { shardOf, type Change } from '../../../patterns/access-paths/index';
import {
  beginCoordination,
  coordinate,
  decisionOf,
  recoverCoordination,
  twoPhase,
  type CommitEffect,
  type CoordinatorInput,
} from '../../../patterns/two-phase-commit/index';
import { rulesOf, SHARD } from './state';
import type { FrontContext, FrontState, Plan, QueryRequest, Transaction } from './state';

export function beginTransaction(
  ctx: FrontContext,
  state: FrontState,
  message: QueryRequest,
  changes: readonly Change[],
): void {
  const shards = ctx.places(ctx.params.shards);
  const parts = shards
    .map((shard, place) => ({
      shard,
      changes: changes.filter(({ account }) => shardOf(account, shards.length) === place),
    }))
    .filter((part) => part.changes.length > 0);
  const rules = { ...twoPhase(parts.length), ids: parts.map(({ shard }) => shard) };
  const plan: Plan = { $shared: true, request: message.request, parts, rules };
  const { coordination, effects } = beginCoordination(plan.rules);
  open(ctx, state, ++state.durable.numbered, { plan, coordination, message }, effects);
}

/** After a restart, decided transactions go on. All others count as aborted. */
export function recoverTransactions(ctx: FrontContext, state: FrontState): void {
  for (const [id, plan] of state.durable.committed) {
    const found = recoverCoordination('committed', plan.rules);
    if (found) open(ctx, state, id, { plan, coordination: found.coordination, message: null }, found.effects);
  }
}

function open(
  ctx: FrontContext,
  state: FrontState,
  id: number,
  transaction: Transaction,
  effects: readonly CommitEffect[],
): void {
  state.transactions.set(id, transaction);
  carryOut(ctx, state, id, transaction, effects);
  ctx.setTimer('silence', ctx.params.timeoutMs * US_PER_MS, id);
}

export function feed(ctx: FrontContext, state: FrontState, id: number, input: CoordinatorInput): void {
  const transaction = state.transactions.get(id);
  if (!transaction) return;
  const { plan, coordination } = transaction;
  carryOut(ctx, state, id, transaction, coordinate(coordination, plan.rules, input).effects);
  const { message } = transaction;
  if (coordination.mode === 'forgotten') state.transactions.delete(id);
  else if (input.type === 'timeout') ctx.setTimer('silence', ctx.params.timeoutMs * US_PER_MS, id);
  if (!message || coordination.mode === 'asking') return;
  transaction.message = null;
  if (decisionOf(coordination) !== 'commit') {
    ctx.reply(message, 'failed');
    return;
  }
  const rows = plan.parts.reduce((sum, { changes }) => sum + changes.length, 0);
  const shards = plan.parts.map(({ shard }) => shard);
  ctx.reply(message, 'completed', { ids: [], rows, shards, rules: rulesOf(ctx) });
}

function carryOut(
  ctx: FrontContext,
  state: FrontState,
  id: number,
  { plan, message }: Transaction,
  effects: readonly CommitEffect[],
): void {
  for (const effect of effects) {
    if (effect.do === 'send') {
      const { shard, changes } = plan.parts[effect.to];
      const { says } = effect;
      const open = says === 'prepare' ? [...state.transactions.keys()] : [];
      const origin = message ? { serving: message } : { request: plan.request };
      const options = { policies: SHARD, data: [id, effect.to], ...origin };
      ctx.count('writeCalls');
      ctx.call(shard, 'settle', { transaction: id, says, changes, open }, options);
    } else if (effect.record === 'committed') {
      state.durable.committed.set(id, plan);
      feed(ctx, state, id, { type: 'written' });
    } else state.durable.committed.delete(id);
  }
}
