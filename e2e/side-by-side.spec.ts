/** The comparison of Raft, Multi-Paxos and Zab. */
import { barriers, expect, openLab, test, workbench } from './support';

test('side by side: runs fill the table, and each of the three labs offers it', async ({ page }) => {
  const view = page.getByRole('region', { name: 'Compare systems', exact: true });
  const cells = (name: RegExp) => view.getByRole('row', { name }).getByRole('cell');
  for (const lab of ['paxos', 'zab']) {
    await openLab(page, lab);
    await workbench(page).choose('Compare systems');
    await expect(cells(/^Messages per write/)).toHaveText(['8', '8', '12']);
  }
  await openLab(page, 'raft');
  await workbench(page).choose('Compare systems');
  await expect(cells(/^B is applied without A/)).toHaveText(['never', 'always', 'never']);
  expect(await barriers(page)).toEqual([]);
});
