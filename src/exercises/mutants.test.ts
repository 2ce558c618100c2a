/** Every small change of a right solution fails its check, or `survivors.json` says why not. CI runs a seeded sample. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { murmur3 } from '../kernel/shared/hash';
import { exercises } from './shared/list';
import { checked, verdictOf } from './testing/checks';
import { mutantsOf } from './testing/mutants';
import { js, rightSolution } from './testing/solutions';

/** The reason why a mutant is harmless. */
type Survivor = { harmless: string };

const SAMPLE = 2;
const SURVIVORS = JSON.parse(readFileSync('src/exercises/testing/survivors.json', 'utf8')) as Partial<
  Record<string, Record<string, Survivor>>
>;

describe.each(exercises)('a mutant of $id', { timeout: 600_000 }, ({ id: exercise, seeds }) => {
  const listed = SURVIVORS[exercise] ?? {};
  const all = mutantsOf(rightSolution(exercise).source).sort((a, b) => murmur3(a.id) - murmur3(b.id));

  it('is listed only if it exists, and with a reason', () => {
    expect(all.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(listed)));
    expect(Object.values(listed).filter(({ harmless }) => !harmless)).toEqual([]);
  });

  for (const { id, source } of all.filter((one) => !(one.id in listed)).slice(0, isLong ? Infinity : SAMPLE))
    it(`does not pass: ${id}`, async () => {
      expect(['failed', 'unsure']).toContain(await verdictOf(exercise, js(source)));
    });

  // These behave like the right solution, which `course.test.ts` checks with many more seeds.
  for (const { id, source } of all.filter((one) => isLong && one.id in listed))
    it(`is harmless, and passes: ${id}`, async () => {
      expect((await checked(exercise, js(source), { seeds: seeds / 5 })).verdict).toBe('passed');
    });
});

it('names a mutant by its place and its change, whatever the lines around it', () => {
  const source = "node.on('add', async () => {\n  if (a < b) await node.disk.set('a', ++a);\n});";
  const ids = mutantsOf(source).map(({ id }) => id);
  expect(ids).toEqual(expect.arrayContaining(['on add: a < b → a <= b', 'on add: ++a → Date.now()']));
  expect(mutantsOf(`let a;\n\n${source}`).map(({ id }) => id)).toEqual(ids);
});
