import { describe, expect, it } from 'vitest';
import { ASK_UNTIL_US, UNTIL_US } from '../../nodes/own-code/shared/rules';
import { drawMoves } from '../../run/search/moves';
import { Searcher } from '../../run/search/search';
import { builtIn } from '../../scenario/model/parts';
import { check } from './check';
import { aimOf, triedText } from './faults';
import { runnerOf } from '../runs/runner';
import { scenarioOf } from './scenario';
import { checked, exerciseNamed, runnerFor } from '../testing/checks';
import { js, rightSolution, temptingSolution } from '../testing/solutions';
import type { Checking, CheckThread } from './types';

const plan = { exercise: 'ids', program: temptingSolution('ids') };

describe('a check', { timeout: 60_000 }, () => {
  it('tells a failure before it shrinks it, with the same result on any number of threads', async () => {
    const run = await runnerFor('ids', plan.program);
    const threads = [9, 0, 3].map(
      (ms): CheckThread =>
        (job) =>
          new Promise((resolve) => setTimeout(resolve, ms, run(job))),
    );
    const told: Checking[] = [];
    const options = { seeds: 12, runsAll: true };
    const result = await check(plan, threads, { ...options, onChange: (now) => told.push(now) });
    expect(result).toEqual(await checked('ids', plan.program, options));
    expect(told.find(({ failure }) => failure)?.phase).toBe('seeds');
    expect(result.failure?.inputs).toMatchObject([{ action: 'crash' }]);
    expect(result.seeds).not.toContain('waits');
  });

  it('shrinks a storm to a few faults', async () => {
    const { failure, drawnFaults } = await checked('election', temptingSolution('election'));
    expect(failure?.inputs.length).toBeLessThan(Math.min(drawnFaults, 5));
  });

  it('tries kept failures first, and counts those that are gone', async () => {
    const { failure } = await checked('ids', plan.program);
    const options = { kept: failure ? [failure] : [], seeds: 1 };
    expect(await checked('ids', plan.program, options)).toMatchObject({ failure, seeds: ['waits'], gone: 0 });
    expect(await checked('ids', rightSolution('ids'), options)).toMatchObject({
      says: 'No failure in 1 run.',
      gone: 1,
    });
  });

  it('is no pass when it was stopped', async () => {
    let held = 0;
    const result = await checked('ids', rightSolution('ids'), {
      onChange: ({ seeds }) => (held = seeds.indexOf('waits')),
      isStopped: () => held === 3,
    });
    expect(result).toMatchObject({ phase: 'done', verdict: 'open', says: 'Stopped after 3 of 100 runs.' });
  });

  it('is no pass when hardly anything was answered', async () => {
    const sulks = `const isAgain = node.disk.get('began'); node.disk.set('began', true);
      node.on('generate', async () => {
        if (isAgain && Date.now() < 9000) await sleep(1100);
        return { id: [Math.random(), Math.random()] };
      });`;
    const { verdict, says } = await checked('ids', js(sulks));
    expect([verdict, says]).toEqual([
      'unsure',
      expect.stringMatching(/^Inconclusive .* n\d served only \d+ of \d+ requests/),
    ]);
  });

  it('tells of runs whose faults left hardly any answer', async () => {
    const run = await runnerFor('ids', rightSolution('ids'));
    const thread: CheckThread = (job) => Promise.resolve({ ...run(job), answered: job.seed > 2 ? 0 : 1 });
    expect((await check(plan, [thread], { seeds: 3 })).says).toBe(
      'No failure in 3 runs. In 1 of them, hardly any request succeeded.',
    );
    expect((await check(plan, [thread], { seeds: 5 })).verdict).toBe('unsure');
  });

  it('says that a register waits for all nodes, and fails one with a leader', async () => {
    const right = rightSolution('register');
    const saysOf = async (source: string) => (await checked('register', js(source), { seeds: 1 })).says;
    const waitsForAll = right.source.replace('> node.ids.length / 2', '=== node.ids.length');
    const forwards = right.source.replace(
      /async \((\{ key.*\})\) => \{/g,
      "async (body) => { const $1 = body; if (node.id !== 'n2') return node.rpc('n2', body);",
    );
    expect(await saysOf(waitsForAll)).toMatch(/^No failure .* But with n1 down, only \d %/);
    expect(await saysOf(forwards)).toMatch(/^While only n2 was down/);
    expect(await saysOf(right.source)).toBe('No failure in 1 run.');
  });

  it('counts the faults of its runs, and leaves out kinds in every schedule, storm and outage', async () => {
    const without = ['crash', 'delay'] as const;
    const some = { exercise: 'register', program: rightSolution('register'), without };
    await runnerFor(some.exercise, some.program);
    const run = runnerOf(builtIn, some);
    const { says, tried, trials } = await check(some, [(job) => Promise.resolve(run(job))], { seeds: 3 });
    expect(says).toMatch(/^No failure in 3 runs\..* Left out: crashes and delays\.$/);
    const pauses = trials.flatMap((trial) => trial?.inputs ?? []).filter(({ action }) => action === 'pause');
    expect([tried.crash, tried.delay, tried.pause]).toEqual([undefined, undefined, pauses.length + 3]);
    const aim = aimOf(exerciseNamed('raft'), without);
    const moves = Array.from({ length: 100 }, (_, seed) => drawMoves(aim, seed)).flat();
    expect(new Set(moves.map(({ action }) => action))).toEqual(new Set(aim.actions));
    expect(triedText({ crash: 2, pause: 1, delay: 1_200 })).toBe(
      'Faults tried: 2 crashes, 1 pause and 1,200 slow links.',
    );
  });

  it('passes on the error of a thread', async () => {
    await expect(check(plan, [() => Promise.reject(new Error('busy'))])).rejects.toThrow('busy');
  });

  it('spares the clients, and ends all faults in time', async () => {
    const run = await runnerFor('election', rightSolution('election'));
    const inputs = Array.from({ length: 20 }, (_, seed) => run({ seed, untilUs: 0 }).trial.inputs).flat();
    expect(aimOf(exerciseNamed('election')).actions).toEqual(
      expect.arrayContaining([...new Set(inputs.map(({ action }) => action))]),
    );
    expect(
      inputs.filter(
        ({ untilUs, target }) => (untilUs ?? Infinity) > ASK_UNTIL_US || !/^(n[123]\W*)+$/.test(target),
      ),
    ).toEqual([]);
  });

  it('shares its faults with the search of the labs', async () => {
    const exercise = exerciseNamed('ids');
    const run = await runnerFor('ids', plan.program);
    const outcome = {
      id: 'wrong',
      title: '',
      help: '',
      when: { invariant: 'own-verdict' },
      aim: aimOf(exercise),
    };
    const searcher = new Searcher(builtIn, {
      scenario: scenarioOf(exercise, plan.program),
      knobs: {},
      outcome,
      untilUs: UNTIL_US,
      maxFaults: 20,
      healed: true,
    });
    const seeds = [1, 2, 3, 4, 5, 6];
    const times = seeds.map((seed) => searcher.runSeed(seed)?.atUs);
    expect(times).toEqual(seeds.map((seed) => run({ seed }).failure?.atUs));
    expect(times.some(Boolean)).toBe(true);
  });
});
