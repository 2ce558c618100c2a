import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { filesBelow, testFiles } from './files.mjs';
import { selectTier } from './tiers.mjs';

const TIERS = ['quick', 'full', 'slow', 'long'] as const;
const selections = TIERS.map(selectTier);
const mark = (tier: string) => `@${tier}`;

/** The tiers that run a test of this file with these marks in its titles. */
function tiersOf(file: string, ...marks: string[]): string[] {
  const title = ['a test', ...marks.map(mark)].join(' ');
  return TIERS.filter((_, i) =>
    selections[i].some(({ files, titles }) => files.includes(file) && new RegExp(titles).test(title)),
  );
}

describe('the tier of a test', () => {
  it.each([
    ['src/kernel/events/queue.test.ts', [], ['quick']],
    ['src/labs/golden.test.ts', [], ['quick']],
    ['src/library/library.test.ts', ['slow'], ['slow']],
    ['src/cli/sweep.test.ts', [], ['full']],
    ['src/cli/links.test.ts', [], ['slow']],
    ['src/exercises/task-rules.test.ts', ['slow'], ['slow']],
    ['src/patterns/paxos/states.test.ts', ['slow', 'long'], ['long']],
    ['e2e/engines/journeys.spec.ts', [], ['full']],
    ['e2e/labs.spec.ts', ['slow'], ['slow', 'long']],
    ['e2e/engines/labs.spec.ts', ['long'], ['long']],
    // It takes a sample, through a helper.
    ['src/labs/saga/lab.test.ts', [], ['full', 'long']],
  ])('in %s with the marks %j is %j', (file, marks, tiers) => {
    expect(tiersOf(file, ...marks)).toEqual(tiers);
  });

  it('is exactly one without a mark, apart from the larger samples of the long tests', () => {
    expect(
      testFiles().filter((file) => tiersOf(file).filter((tier) => tier !== 'long').length !== 1),
    ).toEqual([]);
  });

  it('is chosen in no other way', () => {
    const others =
      /env\.FAULTLINE_LONG|@module-tag|\btags?: \[?'@?(slow|main)|(run|skip)If\(!?isLong|\n\/\/ @(quick|slow|long)\n/;
    const code = [...filesBelow('src'), ...filesBelow('e2e')].filter((file) => /\.(tsx?|mjs)$/.test(file));
    expect(code.filter((file) => others.test(readFileSync(file, 'utf8'))).sort()).toEqual([
      'src/kernel/testing/effort.ts',
      'src/tools/scripts/tiers.test.ts',
    ]);
  });
});
