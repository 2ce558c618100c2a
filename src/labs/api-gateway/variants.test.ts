import { expect, it } from 'vitest';
import { viewOfDetails } from '../../run/cards/details';
import { runViewOf } from '../../run/metrics/view';
import { loadDetails } from '../../scenario/model/parts';
import { openLab } from '../testing/open-lab';
import { playVariant } from '../testing/variants';
import { lesson } from './lesson';
import { variants } from './variants';

const { lab } = await openLab('api-gateway');

it('the order of the checks decides how much of a flood reaches auth, and who suffers', () => {
  const [auth, ip, user] = variants.list.map(({ id }) => {
    const { value, session } = playVariant(lab, lesson, id, { figure: { toSec: 4 } });
    return { failed: value, count: (metric: string): number => runViewOf(session).count(metric, 11) };
  });
  expect(auth.failed).toBeGreaterThan(auth.count('users.requests.completed'));
  expect(ip.failed).toBeLessThan(auth.failed / 20);
  expect(ip.count('gateway.badSignature')).toBeLessThan(ip.count('bot.requests.arrived') / 20);
  expect(user.count('gateway.badSignature')).toBeLessThan(ip.count('gateway.badSignature'));
  expect([ip, user].map(({ count }) => count('users.requests.rejected') > 0)).toEqual([false, true]);
});

it('a forger is drawn under the name whose limit it uses up', async () => {
  await loadDetails(['api-gateway']);
  const { session } = playVariant(lab, lesson, 'limit-by-user-first', { figure: { toSec: 1 } });
  expect(JSON.stringify(viewOfDetails(session, { cards: [{ id: 'gateway' }], names: {} }))).toContain(
    'bot as ann',
  );
});
