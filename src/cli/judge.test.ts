// @quick
import { expect, it } from 'vitest';
import { fileOf, sim } from './testing/sim';

const printed = async (option: string): Promise<string> =>
  fileOf(`storm${option}.json`, (await sim('challenges', 'storm', option)).out);

it('judge exits with 0, 1 or 2', { timeout: 120_000 }, async () => {
  const [challenge, starter, reference] = await Promise.all(
    ['--json', '--starter', '--reference'].map(printed),
  );
  const good = await sim('judge', challenge, reference, '--json');
  expect([good.code, JSON.parse(good.out)]).toMatchObject([0, { passes: true, held: 30, cost: 40 }]);
  const bad = await sim('judge', 'storm', starter);
  expect([bad.code, bad.out]).toEqual([
    1,
    expect.stringContaining('--seed 1 --until 30s --input "4s..9s pause api"'),
  ]);
  for (const words of [
    ['strom', starter],
    [starter, challenge],
    ['storm', challenge],
  ]) {
    const { code, err } = await sim('judge', ...words);
    expect([code, err.trim().split('\n').length]).toEqual([2, 1]);
  }
  expect(JSON.parse((await sim('schema', 'challenge')).out)).toMatchObject({
    required: ['title', 'given', 'targets', 'budget', 'untilSec'],
  });
});
