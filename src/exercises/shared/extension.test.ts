import { describe, expect, it } from 'vitest';
import { isExtendedSeed } from './extension';
import { extentText, NO_EXTENT } from './extent';
import { exercises } from './list';
import { checked, runnerFor } from '../testing/checks';
import { LONG_BUGS, SLOW_BUT_RIGHT } from '../testing/long-bugs';
import { rightSolution } from '../testing/solutions';

const js = (source: string) => ({ language: 'js', source }) as const;
const extendedSeeds = (seeds = 100) =>
  Array.from({ length: seeds }, (_, index) => index + 1).filter(isExtendedSeed);

describe('extended runs', { timeout: 120_000 }, () => {
  it.each(LONG_BUGS)(
    'find $name, in a run that its inputs give again',
    async ({ exercise, source, says }) => {
      const run = await runnerFor(exercise, js(source));
      let failure = null;
      for (const seed of extendedSeeds()) failure ??= run({ seed }).failure;
      expect(failure?.says).toMatch(says);
      expect(failure?.atUs).toBeGreaterThan(12_100_000);
      expect(run({ seed: failure?.seed ?? 0, inputs: failure?.inputs }).failure).toEqual(failure);
    },
  );

  it.each(SLOW_BUT_RIGHT)('pass $name', async ({ exercise, source }) => {
    const run = await runnerFor(exercise, js(source));
    for (const seed of extendedSeeds(50)) expect(run({ seed }).failure?.says).toBeUndefined();
  });

  it.each(exercises)('pass the right solution of $id, with all extended seeds @slow', async ({ id }) => {
    const run = await runnerFor(id, rightSolution(id));
    for (const seed of extendedSeeds()) {
      const { failure, extent, trial, end } = run({ seed });
      expect([seed, failure?.says, extent.cutShort]).toEqual([seed, undefined, 0]);
      expect(run(trial).end).toEqual(end);
    }
  });

  it('begin as the usual run of their seed', async () => {
    const run = await runnerFor('payment', rightSolution('payment'));
    const { inputs } = run({ seed: 15 }).trial;
    const untilUs = 12_100_000;
    expect(run({ seed: 15, inputs, untilUs }).end).toEqual(run({ seed: 15, untilUs }).end);
  });

  it('are shrunk to little more than the time that the bug needs', async () => {
    const { failure } = await checked('payment', js(LONG_BUGS[1].source));
    // 12 s of the usual run, 6 s of further requests, and a stretch of at most 35 s.
    expect(failure?.atUs).toBeGreaterThan(30e6);
    expect(failure?.atUs).toBeLessThan(60e6);
  });

  it('end at a limit of the sandbox without a failure, and the pass says so', async () => {
    const source = `const all = [];
      node.on('echo', ({ echo }) => {
        if (all.push(echo) > 1000) node.send(node.id, { type: 'all', text: 'x'.repeat(70000) });
        return { echo };
      });`;
    const { verdict, extent } = await checked('echo', js(source));
    expect([verdict, extent.cutShort]).toEqual(['passed', 1]);
    expect(extentText(extent)).toMatch(/A limit of the sandbox ended 1 long run early\.$/);
  });

  it('fail at an error of the code itself', async () => {
    const source = `let count = 0;
      node.on('echo', ({ echo }) => ({ echo: ++count > 1000 ? missing : echo }));`;
    expect((await checked('echo', js(source))).says).toMatch(/missing is not defined/);
  });

  it('count in what a pass has tried', async () => {
    const { extent } = await checked('echo', rightSolution('echo'));
    expect(extent.mostRequests).toBeGreaterThan(1_200);
    expect(extentText(extent)).toMatch(
      /^Tried [\d,]+ requests; the busiest run had 1,\d{3}\. .* idle for up to 25 h\.$/,
    );
    expect(extentText(NO_EXTENT)).toBe('');
  });
});
