// @slow
/** Each case of the benchmark runs once and small. A case throws when its result is wrong; no time is judged. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { labPace } from './lab-case';
import { size } from './measure';
import { nodeCases } from './node-cases';

beforeAll(() => {
  size.share = 0.01;
});
afterAll(() => {
  size.share = 1;
});

it.each(Object.keys(nodeCases))('%s gives a figure', { timeout: 120_000 }, async (name) => {
  const figure = await nodeCases[name]();
  expect(figure).toBeGreaterThan(0);
  expect(figure).toBeLessThan(Infinity);
});

it('so does the pace of a lab', async () => {
  expect((await labPace('raft', 10)).pace).toBeGreaterThan(0);
});
