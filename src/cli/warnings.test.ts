// @quick
/** What the builder warns of reaches the command line. */
import { expect, it } from 'vitest';
import { draw, SHOP, tuned } from '../builder/testing/draw';
import { fileOf, sim } from './testing/sim';

const narrow = tuned(draw('clients service topic worker clients>api api>news news>worker'), {
  'clients.writeRatio': 1,
  'worker.workers': 64,
  'worker.serviceTimeMs': 400,
});

it('warns of a narrow window with the setting that widens it, and tells of the backlog', async () => {
  const file = fileOf('narrow.json', JSON.stringify(narrow));
  const { out, err } = await sim('run', file, '--until', '6s');
  expect(err).toMatch(/^worker would fall behind: .* Fix: news\.window=64\n$/);
  expect(out).toMatch(/The backlog of news grows by \d+ messages a second: .*\(news\.window\)/);
  const fixed = await sim('run', file, '--until', '6s', '--set', 'news.window=64');
  expect([fixed.err, fixed.out.includes('backlog')]).toEqual(['', false]);
});

it('warns of every trap, and not only of the first', async () => {
  const trapped = tuned(draw(SHOP.replace('database', 'database*2')), { 'api.fallback': true });
  const { err } = await sim('run', fileOf('traps.json', JSON.stringify(trapped)), '--until', '1s');
  expect(err).toContain('db is 2 separate databases');
  expect(err).toContain('The fallback of api covers db');
});
