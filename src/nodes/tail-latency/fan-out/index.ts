/**
 * A fan-out (scatter-gather): requests the parts of one response from many leaves, and responds when all or enough
 * parts have arrived. It can hedge a late part with a request to a second leaf.
 */
import { counter, defineNode, gauge, histogram, isGood, US_PER_MS, withHarm } from '../../../kernel/index';
import type {
  Context,
  Ended,
  Message,
  NodeId,
  PolicyUse,
  Received,
  Status,
  Timer,
} from '../../../kernel/index';
import { onDeadline, onShardResult, startGathering } from '../../../patterns/tail-tolerance/index';
import { lasting } from '../../wording/phrases';
import { policyUse } from '../../toolkit/policies/flatten';
import { policy as hedgePolicy, type HedgePolicyState } from '../../toolkit/policies/hedge/index';
import { hedgeParams } from '../../toolkit/policies/hedge/params';
import { policy as timeoutPolicy } from '../../toolkit/policies/timeout/index';
import { within } from '../../toolkit/traits/timeout';
import { FAN_OUT } from '../kinds';
import type { PartBody, TreeMessages } from '../messages';
import { fanOutParams } from './params';
import type { Asked, FanOutState } from './state';

export type FanOutContext = Context<typeof fanOutParams, TreeMessages>;

/** The data of a call for a part. */
export type PartData = {
  /** The number of the request in `asked`. */
  of: number;
  part: number;
};

const PART = 'part';

function policiesOf(params: FanOutContext['params']): PolicyUse[] {
  const { cancels, partTimeoutMs } = params;
  const hedge = policyUse('hedge', 'hedge', hedgeParams, { ...params, hedgeTellsCallee: cancels });
  return [...within(partTimeoutMs > 0 ? Math.max(1, partTimeoutMs) : 0, cancels), ...hedge];
}

/** The present leaves, in groups that have the same part. */
function holdersOf(ctx: FanOutContext): NodeId[][] {
  const { leaves, replicas } = ctx.params;
  const there = new Set(ctx.members(leaves));
  const places = ctx.places(leaves);
  const groups = Math.ceil(places.length / replicas);
  return Array.from({ length: groups }, (_, i) =>
    places.slice(i * replicas, (i + 1) * replicas).filter((id) => there.has(id)),
  );
}

export function afterDeadline({ deadlineMs }: FanOutContext['params']): string {
  return deadlineMs > 0 ? `, and up to ${deadlineMs} ms for all` : '';
}

function onMessage(ctx: FanOutContext, state: FanOutState, message: Received<TreeMessages>): void {
  // A tied leaf tells a fan-out beside it that it has started. A fan-out has no queue from which to drop the request.
  if (message.type === 'begun') return;
  const { parts, goodEnough, enough, deadlineMs } = ctx.params;
  const isPartial = goodEnough && enough < parts;
  const gathering = startGathering(parts, goodEnough ? enough : null, isPartial && deadlineMs > 0);
  const asked: Asked = { message, arrivedAtUs: ctx.nowUs, gathering, calls: [] };
  const of = ++state.begun;
  state.asked.set(of, asked);
  if (gathering.isBeforeDeadline) asked.deadline = ctx.setTimer('deadline', deadlineMs * US_PER_MS, of);
  ctx.gauge('inFlight', state.asked.size);
  ctx.count('asked', parts);
  if (parts > 1)
    ctx.explain?.(
      message.request,
      'fan-out',
      `{${ctx.id}} queries ${parts} shards in parallel, and waits for ${isPartial ? `the fastest ${enough}${afterDeadline(ctx.params)}` : 'the slowest'}.`,
    );
  for (let part = 0; part < parts && state.asked.has(of); part++) askPart(ctx, state, asked, { of, part });
}

function askPart(ctx: FanOutContext, state: FanOutState, asked: Asked, data: PartData): void {
  const { params } = ctx;
  const { holders } = state;
  const able = holders.length > 0 ? holders[data.part % holders.length] : [];
  if (able.length === 0) {
    asked.calls.push(0);
    endPart(ctx, state, data, 'failed');
    return;
  }
  const first = able.length > 1 ? ctx.below('leaf', able.length) : 0;
  const to = able[first];
  const body: PartBody = { part: data.part };
  if (params.workShape !== 'constant')
    body.work = ctx.sample('work', { name: params.workShape, mean: 1, cv: 1 });
  let elsewhere: NodeId[] | undefined;
  if (params.hedge && able.length > 1) {
    const other =
      able[(first + 1 + (able.length > 2 ? ctx.below('copy', able.length - 1) : 0)) % able.length];
    elsewhere = [other];
    if (params.tied) body.tied = [to, other];
  }
  const { message } = asked;
  const call = ctx.call(to, message.type, body, {
    policies: PART,
    serving: message,
    data,
    elsewhere,
  });
  asked.calls.push(call);
}

function onOutcome(ctx: FanOutContext, state: FanOutState, end: Ended<TreeMessages>): void {
  countCopies(ctx, state);
  if (end.status === 'cancelled') return;
  if (isGood(end.status)) ctx.observe('partTimeMs', (ctx.nowUs - end.startedAtUs) / US_PER_MS);
  endPart(ctx, state, end.data as PartData, end.status);
}

function countCopies(ctx: FanOutContext, state: FanOutState): void {
  const { copies = state.copies } = (ctx.policyState(PART, 'hedge') ?? {}) as Partial<HedgePolicyState>;
  if (copies > state.copies) ctx.count('copies', copies - state.copies);
  state.copies = copies;
}

function endPart(ctx: FanOutContext, state: FanOutState, { of, part }: PartData, status: Status): void {
  const asked = state.asked.get(of);
  if (asked === undefined) return;
  asked.calls[part] = 0;
  const progress = onShardResult(asked.gathering, isGood(status) || ctx.params.countsErrors);
  if (progress === 'wait') return;
  forget(ctx, state, of, asked);
  if (progress === 'fail') ctx.reply(asked.message, status);
  else respond(ctx, asked);
}

function deadline(ctx: FanOutContext, state: FanOutState, { data }: Timer): void {
  const of = Number(data);
  const asked = state.asked.get(of);
  if (asked === undefined || onDeadline(asked.gathering) === 'wait') return;
  forget(ctx, state, of, asked);
  respond(ctx, asked);
}

function respond(ctx: FanOutContext, { gathering, message, arrivedAtUs }: Asked): void {
  ctx.observe('responseTimeMs', (ctx.nowUs - arrivedAtUs) / US_PER_MS);
  const { succeeded, parts } = gathering;
  if (parts > 1)
    ctx.explain?.(
      message.request,
      'gathered',
      `{${ctx.id}} has ${succeeded} of ${parts} shards after ${lasting(ctx.nowUs - arrivedAtUs)}, and responds${succeeded < parts ? ' without the rest' : ''}.`,
    );
  ctx.reply(message, succeeded < parts ? 'degraded' : 'completed', { parts: succeeded, of: parts });
}

/** Forgets a request, and cancels the calls for parts that are not needed any more. */
function forget(ctx: FanOutContext, state: FanOutState, of: number, asked: Asked): void {
  state.asked.delete(of);
  ctx.gauge('inFlight', state.asked.size);
  if (asked.deadline !== undefined) ctx.cancelTimer(asked.deadline);
  for (const call of asked.calls) if (call > 0) ctx.cancelCall(call);
}

/** The client has cancelled a request. */
function onCancel(ctx: FanOutContext, state: FanOutState, note: Message): void {
  for (const [of, asked] of state.asked) {
    const { from, call, attempt } = asked.message;
    if (from !== note.from || call !== note.call || attempt !== note.attempt) continue;
    forget(ctx, state, of, asked);
    ctx.abandon(asked.message, 'cancelled');
    return;
  }
}

function findHolders(ctx: FanOutContext, state: FanOutState): void {
  state.holders = holdersOf(ctx);
}

export const kind = defineNode({
  kind: FAN_OUT,
  title: 'Fan-out',
  policies: [hedgePolicy, timeoutPolicy],
  params: fanOutParams,
  metrics: {
    responseTimeMs: histogram('ms', 'end-to-end latency at the root', 'less'),
    partTimeMs: histogram('ms', 'latency of one shard', 'less'),
    asked: counter('shards', 'shards queried'),
    copies: withHarm(counter('shards', 'shards queried on two leaves', 'less'), {
      to: 'capacity',
      one: 'shard query was sent to a second leaf',
      many: 'shard queries were sent to a second leaf',
    }),
    inFlight: gauge('requests', 'requests whose shard responses are being collected', 'less', 'memory'),
  },
  calls: { [PART]: policiesOf },
  state: (ctx): FanOutState => ({ asked: new Map(), begun: 0, holders: holdersOf(ctx), copies: 0 }),
  timers: { deadline },
  onMessage,
  onProbe: (ctx, state, probe) => {
    ctx.answerProbe(probe, { load: state.asked.size });
  },
  onCancel,
  onOutcome,
  onParams: findHolders,
  onMembers: findHolders,
  noteMeaning: () => 'refusal',
  unaffectedBy: { slow: 'forwards requests and does no processing of its own', skew: 'compares no clocks' },
});
