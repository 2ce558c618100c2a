/** Results that this lab must show, with exact numbers. The tests of every lab come first. */
import { describe, expect, it } from 'vitest';
import { invariantStatuses } from '../../kernel/invariants/invariant';
import type { Message, Named } from '../../kernel/network/message';
import { US_PER_S } from '../../kernel/shared/time';
import type { EntryKind } from '../../kernel/trace/trace';
import { runViewOf } from '../../run/metrics/view';
import type { KnobValues } from '../../scenario/model/build';
import type { RunView } from '../../scenario/lab/types';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { problemsOf, runFor, type RunParts } from '../testing/runs';
import { entriesOf, traced } from '../testing/traces';
import { STATEFUL } from './experiments';
import { lab } from './lab';
import story from './story.md?raw';

await testLab('scaling');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 60_000 };
const SEEDS = [7, 9];

function view(seconds: number, parts: RunParts): RunView {
  return runViewOf(runFor(lab, seconds, parts));
}

/** The number of logged-in clients of the small servers whose session was lost. */
const loggedOut = (run: RunView): number => run.count('clients.sessionsLost');

describe('the lab at rest', BUSY, () => {
  it('can be watched: some requests a second at 1:1, the same to both systems', () => {
    const run = view(20, {});
    expect(lab.scenario.pace).toBe(1);
    expect(run.rate('clients.requests.arrived', 0, 20) / 2).toBeGreaterThan(10);
    expect(run.rate('clients.requests.arrived', 0, 20)).toBeLessThan(60);
    const [small, big] = ['lb', 'big'].map((id) => run.count(`${id}.requests.arrived`));
    expect(Math.abs(small - big)).toBeLessThan(10);
  });

  it.each(SEEDS)('keeps its four small servers, with seed %i', (seed) => {
    expect(view(60, { seed }).count('autoscaler.changes')).toBe(0);
  });
});

describe('a server that dies', BUSY, () => {
  const knobs = {
    'clients.ratePerSec': 60,
    'servers.queueCapacity': 4,
    'big.queueCapacity': 16,
    'autoscaler.on': false,
  };

  it.each([1, 2, 3])('%i of four small ones: so many quarters of the capacity are gone', (dead) => {
    const inputs = Array.from({ length: dead }, (_, i) => `20s crash s${i + 1}`);
    const run = view(60, { knobs, inputs });
    const left = run.rate('clients.answers', 24, 60) / run.rate('clients.answers', 4, 20);
    expect(Math.abs(left - (1 - dead / 4))).toBeLessThan(0.05);
  });

  it('the big one: all of it', () => {
    const run = view(40, { knobs, inputs: ['20s crash big'] });
    expect(run.count('clients.otherAnswers', 21, 40)).toBe(0);
    expect(run.count('clients.otherAnswers', 0, 20)).toBeGreaterThan(500);
  });

  it.each(SEEDS)('takes sessions along only when they are in its memory, with seed %i', (seed) => {
    for (const id of ['s1', 's2', 's3', 's4']) {
      const inputs = [`8s..14s crash ${id}`];
      const stateless = runFor(lab, 24, { seed, inputs });
      expect(loggedOut(runViewOf(stateless))).toBe(0);
      expect(runViewOf(stateless).held('sessions-kept')).toBe(true);
      expect(problemsOf(stateless)).toEqual([]);
    }
    const stateful = view(24, { seed, inputs: ['8s..14s crash s1'], knobs: STATEFUL });
    expect(loggedOut(stateful)).toBeGreaterThan(0);
    expect(stateful.held('sessions-kept')).toBe(false);
  });

  it('sessions in memory on any server that is free: nobody stays logged in', () => {
    const run = view(20, { knobs: { ...STATEFUL, 'lb.strategy': 'leastConnections' } });
    expect(loggedOut(run)).toBeGreaterThan(60);
  });
});

describe('the autoscaler', BUSY, () => {
  const knobs = {
    'clients.ratePerSec': 24,
    'autoscaler.min': 1,
    'autoscaler.extra': 7,
    'autoscaler.averageMs': 10_000,
  };
  const inputs = ['10s spike clients 2x 15s'];

  it('oscillates with too short a cool-down and with no other, on average over other seeds than the experiment’s @slow', () => {
    const seeds = [5, 6, 7, 8, 9];
    const [none, enough] = [0, 16_000].map((coolDownMs) => {
      const runs = seeds.map((seed) =>
        view(180, { seed, inputs, knobs: { ...knobs, 'autoscaler.coolDownMs': coolDownMs } }),
      );
      return runs.reduce((sum, run) => sum + run.count('autoscaler.changes', 60, 180), 0) / seeds.length;
    });
    expect(none).toBeGreaterThan(15);
    expect(enough).toBeLessThan(none / 3);
  });

  it('brings servers to where they are as busy as they should be', () => {
    const run = view(120, { knobs: { 'clients.ratePerSec': 32 } });
    const there = run.mean('autoscaler.consumers', 60, 120);
    // 32 requests of an eighth of a second keep four servers busy.
    expect(4 / there).toBeGreaterThan(0.5);
    expect(4 / there).toBeLessThan(0.7);
    expect(run.count('clients.errors', 60, 120)).toBeLessThan(0.01 * run.count('clients.answers', 60, 120));
  });

  /** The times at which the autoscaler brought servers in, and at which it asked to remove one, in seconds. */
  function changesSec(waits: KnobValues): { brought: number[]; removed: number[] } {
    const own = { 'clients.ratePerSec': 8, 'autoscaler.min': 1, 'autoscaler.extra': 7, ...waits };
    const sim = traced(lab, 120, own, ['8s spike clients 2x 42s', '16s spike clients 2.5x 34s']);
    const when = (kind: EntryKind, is: (subject: unknown) => boolean): number[] => {
      const found = entriesOf(sim, kind).filter(({ subject }) => is(subject));
      return [...new Set(found.map(({ atUs }) => atUs / US_PER_S))];
    };
    return {
      brought: when('timer', (subject) => (subject as Named).name === 'boot'),
      removed: when('send', (subject) => {
        const { type, role } = subject as Message;
        return type === 'retirement' && role !== 'reply';
      }),
    };
  }

  it('waits for each direction as long as it is told', () => {
    const least = (times: readonly number[]): number =>
      Math.min(...times.slice(1).map((sec, i) => sec - times[i]));
    const { brought, removed } = changesSec({
      'autoscaler.addWaitMs': 6000,
      'autoscaler.removeWaitMs': 15_000,
    });
    expect(brought.length).toBeGreaterThan(2);
    expect(least(brought)).toBeGreaterThanOrEqual(6);
    expect(least(brought)).toBeLessThan(12);
    expect(removed.length).toBeGreaterThan(2);
    expect(least(removed)).toBeGreaterThanOrEqual(15);
    const both = changesSec({ 'autoscaler.addWaitMs': 12_000, 'autoscaler.removeWaitMs': 12_000 });
    expect(both.brought).toEqual(changesSec({}).brought);
  });

  it('is not needed to see how many servers there are', () => {
    expect(view(12, { inputs: ['5s crash autoscaler'] }).mean('autoscaler.consumers', 6, 12)).toBe(4);
  });

  it('loses no request when it takes servers out', () => {
    const run = view(120, { inputs: ['5s spike clients 2x 30s'] });
    expect(run.mean('autoscaler.consumers', 40, 45)).toBeGreaterThan(4.5);
    expect(run.mean('autoscaler.consumers', 115, 120)).toBe(4);
    expect(run.count('clients.errors', 35, 120)).toBe(0);
  });
});

describe('figures of the story', BUSY, () => {
  it('say when promises break, with the seed of the lab', () => {
    const brokenSec = (id: string, invariant: string): string => {
      const experiment = lab.experiments.find((one) => one.id === id);
      if (!experiment) throw new Error(`There is no experiment called ${id}.`);
      const { sim } = sharedRun(lab, experiment);
      return `${(invariantStatuses(sim)[lab.invariants.indexOf(invariant)].brokenAtUs / US_PER_S).toFixed(1)} s`;
    };
    expect(lab.scenario.seed).toBe(7);
    expect(story).toContain(
      `*Nobody is logged out* is violated at ${brokenSec('logged-out', 'sessions-kept')} with seed 7`,
    );
    expect(story).toContain(
      `*Phases run in order* is violated at ${brokenSec('no-barrier', 'parts-in-order')}`,
    );
  });
});
