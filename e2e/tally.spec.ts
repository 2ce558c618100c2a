/** The picture of a vote. */
import { expect, menu, node, openReleased, test } from './support';

test('live-voting: a tally is crashed from its card, and the display names its partition', async ({
  page,
}) => {
  await openReleased(page, 'live-voting');
  await expect(node(page, 'display')).toContainText('Updates live.');
  await menu(page, node(page, 'tally1'), 'Crash');
  await expect(node(page, 'tally1')).toContainText('crashed');
  await expect(node(page, 'display')).toContainText('Partition 1 lags.');
});
