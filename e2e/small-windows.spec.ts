/** Small windows and browser zoom: the picture keeps its room, the line stays in sight, and the focus is never lost. */
import type { Locator, Page } from '@playwright/test';
import { expect, node, openAt, openLab, openTool, press, spoiltWords, test, testedLabs } from './support';

/** A Full HD screen at 200 % zoom, and a small laptop. */
const WINDOWS = [
  { width: 960, height: 470 },
  { width: 1280, height: 590 },
];
const LEAST_PICTURE = 388;

const line = (page: Page) => page.getByRole('region', { name: 'What happens' });
const mainButton = (page: Page) => page.locator('[data-main-button]');
const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });

/** What is wrong with the picture: too low, beyond the window, a card that is cut off, or words under 12 px. */
function flaws(page: Page): Promise<string[]> {
  return page.getByRole('main').evaluate((main, least) => {
    const room = main.getBoundingClientRect();
    const found = room.height < least ? [`the picture has ${room.height} px`] : [];
    if (room.right > innerWidth + 1) found.push('the picture is wider than the window');
    const cards = [...main.querySelectorAll<HTMLElement>('.react-flow__node, [data-node]')];
    const bar = main.querySelector('[aria-label="Views"]')?.parentElement?.getBoundingClientRect();
    for (const card of cards) {
      const { left, top, right, bottom } = card.getBoundingClientRect();
      const edge = card.closest('[data-panel]')?.getBoundingClientRect() ?? room;
      if (Math.max(edge.left - left, edge.top - top, right - edge.right, bottom - edge.bottom) > 1)
        found.push(`${card.dataset.id ?? ''} is cut off`);
      if (bar && bottom > bar.top + 1 && left < bar.right)
        found.push(`${card.dataset.id ?? ''} is under buttons`);
    }
    for (const one of main.querySelectorAll(':not(.visually-hidden, .visually-hidden *)')) {
      const hasWords = [...one.childNodes].some((child) => child instanceof Text && child.data.trim() !== '');
      if (hasWords && one.checkVisibility() && parseFloat(getComputedStyle(one).fontSize) < 12)
        found.push(`"${one.textContent}" is under 12 px`);
    }
    return found;
  }, LEAST_PICTURE);
}

test.describe(() => {
  test.use({ isNew: true });
  for (const id of testedLabs) {
    test(`${id} keeps its picture and its line in a small window`, async ({ page }) => {
      await openLab(page, id);
      await page.keyboard.press('k');
      await expect(page.getByRole('main')).not.toContainText('Loading');
      for (const size of WINDOWS) {
        await page.setViewportSize(size);
        await expect(async () => {
          expect([...(await flaws(page)), ...(await spoiltWords(page))]).toEqual([]);
        }, `${size.width} × ${size.height}`).toPass({ timeout: 30_000 });
        await expect(line(page)).toBeInViewport({ ratio: 0.99 });
        await expect(mainButton(page)).toBeInViewport({ ratio: 0.99 });
        if (process.env.SHOTS)
          await page.screenshot({ path: `${process.env.SHOTS}/${size.width}-${id}.png` });
      }
    });
  }

  test('beside a tool the picture stays, and the wheel leads to the chart', async ({ page }) => {
    await page.setViewportSize(WINDOWS[0]);
    await openLab(page, 'load-balancing');
    await openTool(page, 'Knobs');
    expect((await page.getByRole('main').boundingBox())?.height).toBeGreaterThanOrEqual(LEAST_PICTURE);
    await expect(node(page, 'lb')).toBeInViewport();
    await expect(button(page, 'Pause')).not.toBeInViewport({ ratio: 1 });
    await page.mouse.move(300, 200);
    await page.mouse.wheel(0, 600);
    await expect(page.getByRole('contentinfo', { name: 'Time' })).toBeInViewport({ ratio: 0.99 });
  });

  test('the first screen of a very small window has the line, or the question of a tour', async ({
    page,
  }) => {
    for (const size of [
      { width: 683, height: 330 },
      { width: 360, height: 260 },
    ]) {
      await page.setViewportSize(size);
      await page.goto('about:blank');
      await page.goto('/#/load-balancing');
      await expect(line(page).locator('p')).toBeInViewport({ ratio: 0.99 });
      await expect(mainButton(page)).toBeInViewport();
    }
    await page.setViewportSize({ width: 683, height: 330 });
    await page.goto('/#/raft/guide/tour');
    await button(page, 'Let the guide do it').click();
    await expect(page.getByText('Who becomes leader next?')).toBeInViewport({ ratio: 0.99 });
  });
});

test('the focus goes from a break to its cure, and on to the next lab', async ({ page }) => {
  await openAt(page, 'load-balancing', 10);
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(button(line(page), 'Crash s2')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(button(line(page), 'Heal s2')).toBeFocused();
  await page.goto('about:blank');
  await openLab(page, 'retries');
  await mainButton(page).focus();
  for (const next of [/^Same moment/, /cost/, /^Next lab/]) {
    await page.keyboard.press('Enter');
    await expect(line(page).getByRole('button', { name: next })).toBeFocused();
  }
  await page.keyboard.press('Enter');
  await expect(page).toHaveTitle(/^Cache stampede/);
  await expect(mainButton(page)).toBeFocused();
});

test('no button that a key removes takes the focus with it', async ({ page }) => {
  await openAt(page, 'load-balancing', 10);
  const knobs = await openTool(page, 'Knobs');
  const buttons = [
    knobs.getByRole('button', { name: /^Close/ }),
    button(page, 'Play from here'),
    button(line(page), 'Crash s2'),
    button(line(page), 'Undo'),
    page.getByRole('button', { name: /^Show me/ }),
    page.getByRole('button', { name: /^Leave/ }),
    button(page, 'Present'),
    button(page, 'Leave the stage'),
  ];
  for (const one of buttons) {
    await one.focus();
    const pressed = await one.elementHandle();
    await press(page, 'Enter');
    await expect.poll(() => pressed.evaluate((element) => element.isConnected)).toBe(false);
    await expect(page.locator('#root :focus:not([data-skips], [aria-label="Controls"] *)')).toHaveCount(1);
  }
});
