// @quick
import { expect, it } from 'vitest';
import { sim } from './testing/sim';

it('lists the outages, and runs and checks one by its id', { timeout: 120_000 }, async () => {
  const listed = JSON.parse((await sim('list', '--outages', '--json')).out) as Record<string, string>[];
  expect(listed.map(({ id, title, source }) => [id, title, source].every(Boolean))).toEqual(
    Array(8).fill(true),
  );
  expect(await sim('run', 'dynamodb-2025', '--until', '5s')).toMatchObject({ code: 0, err: '' });
  const { code, out } = await sim('check', 'dynamodb-2025');
  expect([code, out]).toEqual([
    0,
    expect.stringMatching(/^held .* Do nothing: the outage goes on: 30 of 30 seeds/m),
  ]);
});
