/** Flowcharts in and out of the builder. */
import { readFileSync } from 'node:fs';
import { drop, expect, test } from './support';

test('a flowchart is typed, saved, and dropped again', async ({ page }) => {
  await page.goto('/#/build');
  await page.getByRole('button', { name: 'Your Mermaid flowchart' }).click();
  const draw = async (text: string): Promise<void> => {
    await page.getByRole('textbox', { name: 'Flowchart' }).fill(text);
    await page.getByRole('button', { name: 'Draw it' }).click();
  };
  await draw('graph TD\nStart --> Stop');
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('These look like steps');
  await draw('---\ntitle: Bills\n---\ngraph LR\nusers --> billing --> db');
  await expect(page.getByText('no word says what they are: billing')).toBeVisible();

  await page.getByRole('button', { name: 'Bills' }).click();
  const saving = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Save as Mermaid' }).click();
  const saved = readFileSync(await (await saving).path(), 'utf8');
  await drop(page, saved.replace('billing', 'taxes'));
  await expect(page.getByRole('button', { name: 'Link from taxes to db' })).toBeAttached();
});
