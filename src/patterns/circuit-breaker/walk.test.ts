// @quick
/**
 * Random sequences of calls and events. After each step the breaker is compared with a simple reference that keeps
 * every result.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findNonPlainData } from '../../kernel/plain';
import {
  admitCall,
  breakerChart,
  countResult,
  createBreaker,
  disable,
  endMode,
  forceOpen,
  forgetCall,
  modeTimeLeftUs,
  reset,
  viewBreaker,
  type Breaker,
  type BreakerSettings,
} from './index';

type Input =
  | { do: 'ask' }
  | { do: 'end'; which: number; failed: boolean }
  | { do: 'forget'; which: number }
  | { do: 'wait'; forUs: number }
  | { do: 'forceOpen' | 'disable' | 'reset' };

/** An allowed call. The reference stores the number of the period in which the call was sent. */
type Sent = {
  generation: number;
  stretch: number;
  atUs: number;
};

/** The start or the end of a call. Only one of the two counts as a call. */
type Result = { isCall: boolean; failed: boolean; slow: boolean; atUs: number };

type Twin = {
  mode: string;
  sinceUs: number;
  stretch: number;
  results: Result[];
  /** With `keepWindow`, the results of the closed state while the breaker is open or half-open. */
  kept: Result[] | null;
  /** Trial calls of this period: all of them, and those that are still open. */
  trials: number;
  out: number;
};

const settingsArbitrary: fc.Arbitrary<BreakerSettings> = fc.record({
  tripRule: fc.constantFrom('consecutive', 'countWindow', 'timeWindow'),
  failuresInARow: fc.integer({ min: 1, max: 4 }),
  windowCalls: fc.integer({ min: 1, max: 8 }),
  windowUs: fc.integer({ min: 50, max: 500 }),
  windowBuckets: fc.integer({ min: 1, max: 7 }),
  countAtStart: fc.boolean(),
  keepWindow: fc.boolean(),
  minimumCalls: fc.integer({ min: 0, max: 6 }),
  failureRatio: fc.constantFrom(0.25, 0.5, 0.7),
  threshold: fc.constantFrom('atLeast', 'above'),
  judgeAfter: fc.constantFrom('everyCall', 'badCalls'),
  countSlowCalls: fc.boolean(),
  slowAfterUs: fc.constantFrom(20, 60),
  slowRatio: fc.constantFrom(0.5, 0.9),
  openTimeUs: fc.integer({ min: 1, max: 150 }),
  halfOpenBy: fc.constantFrom('nextCall', 'timer'),
  maxHalfOpenUs: fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 150 })),
  halfOpenPermits: fc.integer({ min: 1, max: 4 }),
  permitsReturn: fc.boolean(),
  halfOpenRule: fc.constantFrom('rates', 'successes'),
  successesToClose: fc.integer({ min: 1, max: 4 }),
  letEveryoneIn: fc.boolean(),
});

const inputs: fc.Arbitrary<Input> = fc.oneof(
  { weight: 12, arbitrary: fc.constant({ do: 'ask' as const }) },
  {
    weight: 12,
    arbitrary: fc.record({ do: fc.constant('end' as const), which: fc.nat(), failed: fc.boolean() }),
  },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('forget' as const), which: fc.nat() }) },
  {
    weight: 6,
    arbitrary: fc.record({ do: fc.constant('wait' as const), forUs: fc.integer({ min: 0, max: 80 }) }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ do: fc.constantFrom('forceOpen', 'disable', 'reset') }),
  },
);

/** The decision of the reference, with the rules of the specification in their simplest form. */
function verdictOf(twin: Twin, s: BreakerSettings, nowUs: number): 'few' | 'bad' | 'good' {
  const { results } = twin;
  const reaches = (share: number, limit: number) =>
    s.threshold === 'atLeast' ? share >= limit : share > limit;
  const trial = twin.mode === 'halfOpen';
  if (trial && s.halfOpenRule === 'successes') {
    if (results.some(({ failed, slow }) => failed || slow)) return 'bad';
    const wanted = s.permitsReturn ? s.successesToClose : Math.min(s.successesToClose, s.halfOpenPermits);
    return results.length >= wanted ? 'good' : 'few';
  }
  let window = results;
  let wanted = s.minimumCalls;
  const bucketUs = s.windowUs / s.windowBuckets;
  const bucket = (atUs: number) => Math.floor(atUs / bucketUs);
  if (s.tripRule === 'consecutive') wanted = s.failuresInARow;
  if (s.tripRule === 'countWindow') wanted = Math.min(wanted, s.windowCalls);
  if (trial) wanted = Math.min(wanted, s.halfOpenPermits);
  else if (s.tripRule === 'consecutive') window = results.slice(-s.failuresInARow);
  else if (s.tripRule === 'countWindow') window = results.slice(-s.windowCalls);
  else window = results.filter(({ atUs }) => bucket(atUs) > bucket(nowUs) - s.windowBuckets);
  const failed = window.filter((result) => result.failed).length;
  const slow = window.filter((result) => result.slow).length;
  const calls = Math.max(window.filter((result) => result.isCall).length, failed, slow);
  if (calls < wanted) return 'few';
  const tooManyFailures =
    s.tripRule === 'consecutive' ? failed === calls : reaches(failed / calls, s.failureRatio);
  return tooManyFailures || (s.countSlowCalls && reaches(slow / calls, s.slowRatio)) ? 'bad' : 'good';
}

function move(twin: Twin, mode: string, nowUs: number): void {
  twin.mode = mode;
  twin.sinceUs = nowUs;
  twin.stretch++;
  twin.results = mode === 'closed' ? (twin.kept ?? []) : [];
  if (mode !== 'open' && mode !== 'halfOpen') twin.kept = null;
  twin.trials = 0;
  twin.out = 0;
}

const countsAtStart = (s: BreakerSettings): boolean => s.countAtStart && s.tripRule === 'timeWindow';

/** Tells whether the reference allows a call. */
function twinAdmits(twin: Twin, s: BreakerSettings, nowUs: number): boolean {
  const counting = twin.mode === 'closed' ? twin.results : twin.kept;
  if (countsAtStart(s)) counting?.push({ isCall: true, failed: false, slow: false, atUs: nowUs });
  if (twin.mode === 'closed' || twin.mode === 'disabled') return true;
  const over = s.halfOpenBy === 'nextCall' && nowUs >= twin.sinceUs + s.openTimeUs;
  if (twin.mode === 'open' && over) move(twin, 'halfOpen', nowUs);
  if (twin.mode !== 'halfOpen') return false;
  if (!s.letEveryoneIn && (s.permitsReturn ? twin.out : twin.trials) >= s.halfOpenPermits) return false;
  twin.trials++;
  twin.out++;
  return true;
}

/** @returns whether the result counted */
function twinEnds(twin: Twin, s: BreakerSettings, call: Sent, failed: boolean, nowUs: number): boolean {
  if (call.stretch !== twin.stretch) return false;
  if (twin.mode === 'disabled') return true;
  const slow = s.countSlowCalls && nowUs - call.atUs > s.slowAfterUs;
  const result = { isCall: !countsAtStart(s), failed, slow, atUs: nowUs };
  twin.results.push(twin.mode === 'closed' ? result : { ...result, isCall: true });
  twin.kept?.push(result);
  twin.out--;
  if (twin.mode === 'closed' && s.judgeAfter === 'badCalls' && !failed && !slow) return true;
  const verdict = verdictOf(twin, s, nowUs);
  if (verdict === 'bad' && twin.mode === 'closed' && s.keepWindow && s.tripRule === 'timeWindow')
    twin.kept = twin.results;
  if (verdict === 'bad') move(twin, 'open', nowUs);
  else if (verdict === 'good' && twin.mode === 'halfOpen') move(twin, 'closed', nowUs);
  return true;
}

const byHand = { forceOpen: 'forcedOpen', disable: 'disabled', reset: 'closed' } as const;
const actions = { forceOpen, disable, reset };

/** A breaker and its reference. */
type Pair = {
  breaker: Breaker;
  twin: Twin;
  settings: BreakerSettings;
  nowUs: number;
  sent: Sent[];
  /** Transitions of the breaker. */
  edges: string[];
};

/** As `expect(a).toBe(b)`, but faster, because there are many steps. */
function agree(what: string, a: unknown, b: unknown): void {
  if (a !== b) throw new Error(`${what}: the breaker says ${String(a)}, its twin ${String(b)}`);
}

function note(pair: Pair, change: ReturnType<typeof reset>): void {
  if (!change) return;
  const { from, event, guard, to, refused } = change;
  const taken = refused.length === 0 || guard !== '' || to !== from;
  if (taken) pair.edges.push(`${from} ${event} ${guard} ${to}`);
}

/** The time at which the current state ends by itself; Infinity for never. */
function twinEndsUs({ mode, sinceUs }: Twin, s: BreakerSettings): number {
  if (mode === 'open' && s.halfOpenBy === 'timer') return sinceUs + s.openTimeUs;
  return mode === 'halfOpen' && s.maxHalfOpenUs > 0 ? sinceUs + s.maxHalfOpenUs : Infinity;
}

function wait(pair: Pair, forUs: number): void {
  const { breaker, twin, settings, nowUs } = pair;
  const untilUs = nowUs + forUs;
  for (;;) {
    const endsUs = twinEndsUs(twin, settings);
    const leftUs = modeTimeLeftUs(breaker, pair.nowUs);
    agree('ends by itself', leftUs === null ? Infinity : pair.nowUs + leftUs, endsUs);
    if (endsUs > untilUs) break;
    pair.nowUs = endsUs;
    move(twin, twin.mode === 'open' ? 'halfOpen' : 'open', endsUs);
    note(pair, endMode(breaker, endsUs));
    agree('mode', breaker.mode, twin.mode);
  }
  pair.nowUs = untilUs;
}

function ask(pair: Pair): void {
  const { breaker, twin, settings, nowUs, sent } = pair;
  const { letThrough, change } = admitCall(breaker, nowUs);
  note(pair, change);
  agree('let through', letThrough, twinAdmits(twin, settings, nowUs));
  if (letThrough) sent.push({ generation: breaker.generation, stretch: twin.stretch, atUs: nowUs });
}

function end(pair: Pair, call: Sent, failed: boolean): void {
  const { breaker, twin, settings, nowUs } = pair;
  const { ignored, change } = countResult(breaker, call.generation, failed, nowUs - call.atUs, nowUs);
  note(pair, change);
  agree('ignored', ignored, !twinEnds(twin, settings, call, failed, nowUs));
}

function forget({ breaker, twin }: Pair, call: Sent): void {
  forgetCall(breaker, call.generation);
  if (call.stretch !== twin.stretch || twin.mode !== 'halfOpen') return;
  twin.trials--;
  twin.out--;
}

function step(pair: Pair, input: Input): void {
  const { breaker, twin, sent, nowUs } = pair;
  if (input.do === 'wait') wait(pair, input.forUs);
  else if (input.do === 'ask') ask(pair);
  else if (input.do === 'end' || input.do === 'forget') {
    if (sent.length === 0) return;
    const [call] = sent.splice(input.which % sent.length, 1);
    if (input.do === 'end') end(pair, call, input.failed);
    else forget(pair, call);
  } else {
    note(pair, actions[input.do](breaker, nowUs));
    twin.kept = null;
    if (input.do === 'reset' || twin.mode !== byHand[input.do]) move(twin, byHand[input.do], nowUs);
  }
}

/** Applies the same events to a breaker and its reference. @returns the transitions of the breaker */
function live(settings: BreakerSettings, life: readonly Input[]): string[] {
  const breaker = createBreaker(settings, 0);
  const twin: Twin = { mode: 'closed', sinceUs: 0, stretch: 0, results: [], kept: null, trials: 0, out: 0 };
  const pair: Pair = { breaker, twin, settings, nowUs: 0, sent: [], edges: [] };
  for (const input of life) {
    step(pair, input);
    agree('mode', breaker.mode, twin.mode);
    agree('since', breaker.sinceUs, twin.sinceUs);
    if (twin.mode === 'halfOpen') {
      agree('permits', breaker.permitsUsed, settings.permitsReturn ? twin.out : twin.trials);
    }
  }
  expect(findNonPlainData(breaker)).toEqual([]);
  return pair.edges;
}

describe('random lives', () => {
  it('[CB1] … [CB17] [CB20] a breaker does what its naive twin does, at every step', async () => {
    await fc.assert(
      fc.property(settingsArbitrary, fc.array(inputs, { maxLength: 150, size: 'max' }), (settings, life) => {
        live(settings, life);
      }),
      { numRuns: 1_000 },
    );
  });

  it('[CB1] every edge of the machine is followed', async () => {
    const seen = new Set<string>();
    const lives = await fc.sample(
      fc.tuple(settingsArbitrary, fc.array(inputs, { minLength: 100, maxLength: 120 })),
      {
        numRuns: 600,
        seed: 20,
      },
    );
    for (const [settings, life] of lives) for (const edge of live(settings, life)) seen.add(edge);
    const all = breakerChart.edges.map(({ from, event, guard, to }) => `${from} ${event} ${guard} ${to}`);
    expect([...seen].sort()).toEqual([...all].sort());
  });

  it('[CB2] [CB12] no call is let through while open, and never more trial calls than permits', async () => {
    await fc.assert(
      fc.property(
        settingsArbitrary.filter(({ letEveryoneIn }) => !letEveryoneIn),
        fc.array(fc.oneof(fc.nat({ max: 60 }), fc.boolean()), { maxLength: 300, size: 'max' }),
        (settings, traffic) => {
          const breaker = createBreaker(settings, 0);
          const trials = new Map<number, number>();
          let nowUs = 0;
          for (const item of traffic) {
            if (typeof item === 'number') {
              const leftUs = modeTimeLeftUs(breaker, nowUs);
              nowUs += item;
              if (leftUs !== null && leftUs <= item) endMode(breaker, nowUs);
              continue;
            }
            const wasOpen = viewBreaker(breaker).mode === 'open';
            const { letThrough } = admitCall(breaker, nowUs);
            if (!letThrough) continue;
            expect(breaker.mode).not.toBe('open');
            if (wasOpen) expect(breaker.mode).toBe('halfOpen');
            const { generation, mode } = breaker;
            if (mode === 'halfOpen') {
              const so = (trials.get(generation) ?? 0) + 1;
              trials.set(generation, so);
              if (!settings.permitsReturn) expect(so).toBeLessThanOrEqual(settings.halfOpenPermits);
            }
            countResult(breaker, generation, item, 0, nowUs);
          }
        },
      ),
    );
  });
});
