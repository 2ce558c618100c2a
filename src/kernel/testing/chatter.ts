/**
 * A fixture for property tests, in which every type of event occurs: nodes call one another at random, under random
 * faults.
 */
import * as fc from 'fast-check';
import type { Context } from '../node/contract';
import { isLasting, type Input } from '../shared/input';
import { defineRawInvariant } from '../invariants/invariant';
import { isGood, type Message } from '../network/message';
import type { ParamSpecs } from '../shared/params';
import { definePolicy } from '../calls/policy';
import { at, during, mesh, MS, tinyKind, type TinyParts } from './tiny';

interface Chatter {
  asked: number;
  answered: number;
  durable: { served: number };
}

const gap = { name: 'exponential', mean: 5 * MS, cv: 1 } as const;
const service = { name: 'lognormal', mean: 2 * MS, cv: 1 } as const;

/** Times an attempt out after 30 ms, and counts the attempts it has seen. */
const timeout = definePolicy({
  id: 'timeout',
  title: 'Timeout',
  params: {},
  init: () => ({ seen: 0 }),
  before: (_ctx, state) => ({ do: 'pass', giveUpAfterUs: 30 * MS, memo: ++state.seen }),
});

/** Retries a failed call once. */
const retry = definePolicy({
  id: 'retry',
  title: 'Retry',
  params: {},
  init: () => ({}),
  before: () => ({ do: 'pass' }),
  after: (ctx, _state, attempt, status) =>
    attempt.attempt === 1 && !isGood(status) && status !== 'cancelled' ? 4 * MS * ctx.uniform() : null,
});

function start(ctx: Context, served: number): Chatter {
  ctx.usePolicies('peers', [
    { id: 'timeout', params: {} },
    { id: 'retry', params: {} },
  ]);
  ctx.setTimer('ask', ctx.sample('gaps', gap));
  ctx.allocate(1_000);
  return { asked: 0, answered: 0, durable: { served } };
}

export const chatterKind = tinyKind<ParamSpecs, Chatter>({
  kind: 'chatter',
  metrics: {
    open: {
      type: 'gauge',
      of: 'memory',
      unit: 'requests',
      help: 'requests asked and not answered',
      better: 'less',
    },
    tookMs: { type: 'histogram', unit: 'ms', help: 'time to an answer', better: 'less' },
  },
  boot: (ctx) => start(ctx, 0),
  restart: (ctx, durable) => start(ctx, (durable as Chatter['durable']).served),
  onTimer: (ctx, state, timer) => {
    ctx.repeatTimer(timer, ctx.sample('gaps', gap));
    const others = ctx.members('peers').filter((id) => id !== ctx.id);
    if (others.length === 0) return;
    const to = others[ctx.below('peers', others.length)];
    ctx.gauge('open', ++state.asked - state.answered);
    const policies = ctx.uniform('guarded') < 0.8 ? 'peers' : '';
    ctx.call(to, 'request', { turn: state.asked }, { policies, request: ctx.beginRequest() });
  },
  onMessage: (ctx, _state, message) => {
    ctx.work('serve', ctx.sample('service', service), message);
  },
  onWork: (ctx, state, work) => {
    state.durable.served++;
    const status = ctx.uniform('failures') < 0.1 ? 'failed' : 'completed';
    ctx.reply(work.data as unknown as Message, status, { served: state.durable.served });
  },
  onOutcome: (ctx, state, end) => {
    ctx.gauge('open', state.asked - ++state.answered);
    ctx.observe('tookMs', (ctx.nowUs - end.startedAtUs) / MS);
    ctx.endRequest(end.status, end.startedAtUs);
  },
  onMembers: (ctx) => {
    ctx.log(`${ctx.id} sees ${ctx.members('peers').join(' ')}`);
  },
});

/** An invariant with a memo: it counts deliveries and is violated by the hundredth. */
const hundred = defineRawInvariant<{ seen: number }>({
  id: 'hundred',
  title: 'Fewer than a hundred',
  explain: 'Fewer than a hundred messages arrive.',
  on: ['deliver'],
  init: () => ({ seen: 0 }),
  observe: (memo) => {
    memo.seen++;
  },
  check: (memo) => memo.seen < 100,
  says: (memo) => `${memo.seen} messages`,
});

/** Three nodes of a group that call one another, and a fourth that may join. */
export function chatter(seed = 1): TinyParts {
  const ids = ['a', 'b', 'c', 'd'];
  return {
    seed,
    nodes: Object.fromEntries(
      ids.map((id) => [
        id,
        { kind: chatterKind, group: 'peers', present: id !== 'd', memoryLimitBytes: 10_000 },
      ]),
    ),
    links: mesh(ids, {
      latencyUs: { name: 'exponential', mean: MS, cv: 1 },
      lossRatio: 0.02,
      duplicateRatio: 0.02,
    }),
    policies: [timeout, retry],
    invariants: [hundred],
  };
}

const node = fc.constantFrom('a', 'b', 'c', 'd');
const link = fc
  .tuple(node, node, fc.constantFrom('->', '<->'))
  .filter(([from, to]) => from !== to)
  .map(([from, to, arrow]) => `${from}${arrow}${to}`);
const times = fc.tuple(fc.nat(390), fc.option(fc.integer({ min: 1, max: 200 })));

const somethingOnNode = fc.constantFrom(
  ['crash'],
  ['pause'],
  ['isolate'],
  ['slow', 4],
  ['slow', 0.5],
  ['skew', -7_000],
  ['drift', 2],
  ['drift', 0.5],
  ['memory', 500],
  ['restart'],
  ['resume'],
  ['join'],
  ['leave'],
  ['heal'],
);
const somethingOnLink = fc.constantFrom(
  ['cut'],
  ['latency', 9_000],
  ['loss', 0.5],
  ['duplicate', 0.5],
  ['reorder', 0.5],
  ['restore'],
  ['heal'],
);

/** Generates arbitrary inputs for this fixture that start within 400 ms, sorted by time. */
export const chatterInputs: fc.Arbitrary<Input[]> = fc
  .array(
    fc.oneof(
      fc.tuple(times, somethingOnNode, node),
      fc.tuple(times, somethingOnLink, link),
      fc.tuple(times, fc.constantFrom(['partition']), fc.constantFrom('a | b', 'a,d | b,c')),
      fc.tuple(times, fc.constantFrom(['heal']), fc.constant('')),
    ),
    { maxLength: 12 },
  )
  .map((list) =>
    list
      .map(([[fromMs, lasts], [action, ...args], target], index) => {
        const input =
          lasts === null || !isLasting(action)
            ? at(fromMs, action, target, ...args)
            : during(fromMs, fromMs + lasts, action, target, ...args);
        return { ...input, id: `i${index}` };
      })
      .sort((one, other) => one.atUs - other.atUs),
  );
