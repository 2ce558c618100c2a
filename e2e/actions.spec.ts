/** Every kind of action, by menu, button, palette and key: it marks its target, the timeline and the charts. */
import type { Page } from '@playwright/test';
import {
  choose,
  clip,
  command,
  expect,
  inspect,
  link,
  menu,
  node,
  openAt,
  openLab,
  openTool,
  placeOf,
  press,
  test,
} from './support';

/** The words are on the timeline, and on the charts as a band or a line. */
async function marks(page: Page, words: string): Promise<void> {
  await expect(clip(page, words)).toBeAttached();
  await expect(page.locator('[data-chart]').first().getByRole('slider')).toHaveAccessibleDescription(
    new RegExp(words.replace(/[|+()]/g, '\\$&')),
  );
}

test('on a node, by its menu', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  const s3 = node(page, 's3');
  // `commands/offers.test.ts` has the other faults.
  const rows: [title: string, chip: string | RegExp, words: string][] = [
    ['Slow ×5', 'slow ×5', 'Slow s3 ×5'],
    ['Heal s3', /^(?!.*slow)/, 'Heal s3'],
    ['Drift clock ×1.1', 'drift ×1.1', 'Clock drift ×1.1 on s3'],
    ['Drain', /./, 'Drain (s3)'],
  ];
  for (const [title, chip, words] of rows) {
    // An input to a run that stands takes effect with its next event.
    await menu(page, s3, title);
    await press(page, 'n');
    await expect(s3).toContainText(chip);
    await expect(clip(page, words)).toBeAttached();
  }
  await marks(page, 'Slow s3 ×5');
  // The menu omits an input that cannot change anything. From the palette, it says so.
  await command(page, 'skew clock s3');
  await press(page, 'n');
  await expect(s3).toContainText('skew +500 ms');
  await expect(page.getByText('s3 compares no clocks, so nothing changes.')).toBeVisible();
});

test('on a link, by its menu @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  const cable = link(page, 'clients', 'lb');
  const element = await cable.elementHandle();
  const rows: [title: string, words: string, amount?: string][] = [
    ['Slow', 'Delay clients ↔ lb by 70 ms', '70'],
    ['Packet loss', 'Lose 2 % on clients ↔ lb', '2'],
    ['Duplicate', 'Duplicate 20 % on clients ↔ lb', '20'],
    ['Reorder', 'Reorder 30 % on clients ↔ lb', '30'],
    ['Cut clients → lb only', 'Cut clients → lb'],
    ['Cut both ways', 'Cut clients ↔ lb'],
  ];
  for (const [title, words, amount] of rows) {
    await menu(page, cable, title);
    if (amount) {
      await expect(page.getByRole('toolbar').getByRole('spinbutton')).toBeFocused();
      await page.keyboard.type(`${amount}\n`);
    }
    await press(page, 'n');
    await expect(cable).toHaveAttribute('aria-label', new RegExp(words));
    await marks(page, words);
    await menu(page, cable, 'Restore');
    await press(page, 'n');
    await expect(cable).toHaveAttribute('aria-label', 'Link between clients and lb');
  }
  // A link that is drawn anew would lose the focus.
  expect(await element.evaluate((one) => one.isConnected)).toBe(true);
});

test('a diagram that is dragged out of sight offers a way back', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  const back = page.getByRole('button', { name: 'Back to the diagram' });
  const { x, y, width, height } = await placeOf(page.locator('.react-flow__pane'));
  await expect(back).toBeHidden();
  await page.mouse.move(x + 8, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2, { steps: 3 });
  await page.mouse.up();
  await back.click();
  await expect(node(page, 's3')).toBeInViewport({ ratio: 1 });
  await expect(back).toBeHidden();
});

test('on a message in flight, by a click on it @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await openTool(page, 'Inspect');
  const [a, b] = [await placeOf(node(page, 'clients')), await placeOf(node(page, 'lb'))];
  const [from, to] = [a.x + a.width, b.x];
  for (const [title, words] of [
    ['Delay', 'Delay a message'],
    ['Duplicate', 'Duplicate a message'],
    ['Deliver now', 'Deliver a message'],
    ['Drop', 'Drop a message'],
  ] as const) {
    const panel = page.getByRole('region', { name: 'Inspect', exact: true });
    const button = panel.getByRole('button', { name: title, exact: true });
    // Somewhere on the link there is a message, whatever the seed: the pointer looks for it as a user does.
    await expect(async () => {
      for (let x = from + 12; x < to - 12 && !(await button.isVisible()); x += 10) {
        await page.mouse.click(x, a.y + a.height / 2);
      }
      await expect(button).toBeVisible({ timeout: 100 });
    }).toPass();
    await button.click();
    await expect(clip(page, words)).toBeAttached();
    await page.keyboard.press('Escape');
  }
});

test('the palette shows the best match of what is typed', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await press(page, 'ControlOrMeta+k');
  const field = page.getByRole('dialog', { name: 'Commands' }).getByRole('combobox');
  await expect(field).toBeFocused();
  // Letter by letter: the list is long at first, and shrinks.
  await field.pressSequentially('crash', { delay: 50 });
  const best = page.getByRole('option', { name: /^Crash clients/ });
  await expect(best).toHaveAttribute('aria-selected', 'true');
  await expect(best).toBeInViewport();
  await field.fill('kill s2');
  await expect(page.getByRole('option', { selected: true })).toContainText(/^Kill process.*s2/);
  await page.keyboard.press('Escape');
});

test('by the buttons of the toolbar, by keys, by the palette, and by a knob @slow', async ({ page }) => {
  await openLab(page, 'load-balancing');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(node(page, 'clients')).toBeFocused();
  await page.getByRole('button', { name: /^Spike ×10/ }).click();
  await expect(node(page, 'clients')).toContainText('spike ×10');
  await marks(page, 'Spike ×10');
  const heal = page.getByRole('button', { name: 'Heal', exact: true });
  // Traffic is no fault.
  await expect(heal).toBeDisabled();

  await inspect(page, 's1');
  await page.keyboard.press('x');
  await expect(node(page, 's1')).toContainText('crashed');
  await heal.click();
  await expect(clip(page, 'Heal everything')).toBeAttached();
  await expect(heal).toBeDisabled();
  // X acts on what the card shows, and the card follows one snapshot after the button.
  await expect(node(page, 's1')).not.toContainText('crashed');
  await page.keyboard.press('x');
  await expect(node(page, 's1')).toContainText('crashed');
  await page.keyboard.press('x');
  await expect(clip(page, 'Restart s1')).toBeAttached();
  await expect(node(page, 's1')).not.toContainText('crashed');
  await page.keyboard.press('x');
  await expect(node(page, 's1')).toContainText('crashed');
  await page.keyboard.press('h');
  await expect(node(page, 's1')).not.toContainText('crashed');

  await command(page, 'pause s2');
  await expect(node(page, 's2')).toContainText('paused');
  await marks(page, 'Pause s2');
  await command(page, 'partition sides');
  const sides = page.getByRole('dialog', { name: 'Partition' });
  await sides.getByRole('radiogroup', { name: 's3' }).getByLabel('Left').check();
  await sides.getByRole('radiogroup', { name: 'lb' }).getByLabel('Right').check();
  await sides.getByRole('button', { name: 'Partition' }).click();
  await expect(clip(page, 'partition')).toBeAttached();

  await openTool(page, 'Settings');
  await choose(page, 'Load-balancing policy', 'least connections');
  await marks(page, 'Load-balancing policy: least connections');
  await expect(node(page, 'lb')).toContainText('least');
});
