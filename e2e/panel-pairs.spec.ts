/** In free play, the layout holds with any two panels open, and the main button is about the user's own fault. */
import type { Page } from '@playwright/test';
import { isLong } from '../src/kernel/testing/effort';
import { spoiltWords } from './spoilt-words';
import { command, expect, openAt, openLab, openTool, test, workbench } from './support';

const WINDOWS = [
  { width: 1280, height: 720 },
  { width: 1440, height: 900 },
];
const LONGEST_NARRATION = 280;
const LEAST = { narrationWidth: 440, diagramWidth: 940, besideTool: 680, diagramHeight: 300 };

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const narration = (page: Page) => workbench(page).narration;

interface Panel {
  name: string;
  /** A view replaces the other one, so two of them are no pair. */
  isView?: true;
  open: (page: Page) => Promise<void>;
  close: (page: Page) => Promise<void>;
}

const tool = (name: string): Panel => ({
  name,
  open: async (page) => {
    await openTool(page, name);
    await button(page, `Keep ${name} open beside others`).click();
  },
  close: (page) => button(page, `Close ${name}`).click(),
});

const toggle = (name: string, opposite: string): Panel => ({
  name,
  open: (page) => button(page, name).click(),
  close: (page) => button(page, opposite).click(),
});

const view = (name: string, id: string): Panel => ({
  name,
  isView: true,
  open: async (page) => {
    await command(page, name);
    await expect(page.locator(`[data-panel="${id}"] :is(button, .react-flow__node)`).first()).toBeVisible();
  },
  close: (page) => workbench(page).choose('Diagram'),
});

const BEFORE_AND_AFTER: Panel = {
  name: 'Before and after',
  open: (page) => command(page, 'Before and after'),
  close: (page) => button(page, 'Close Before and after').click(),
};

/** It hides the narration and the timeline, so it is opened last. */
const WHY: Panel = {
  name: 'Why?',
  open: async (page) => {
    await narration(page).getByRole('button', { name: 'Why?' }).click();
    await expect(page.getByRole('region', { name: 'Replay' })).toBeVisible();
  },
  close: (page) => button(page, /^Back to \d/).click(),
};

/** CI takes one panel for each place on the page, and two tools. */
const PANELS = [
  // A tool can take the place of its button, so it is opened first.
  toggle('More charts', 'Fewer charts'),
  tool('Settings'),
  tool('Story'),
  ...(isLong ? ['Inspect', 'Code'].map(tool) : []),
  view('Show State machine', 'statechart'),
  ...(isLong ? [view('Show Sequence diagram', 'space-time'), BEFORE_AND_AFTER] : []),
  WHY,
];

/** Faults that no lab invites, and that give a long narration. */
const FAULTS: Record<string, [atUs: number, action: string, target: string][]> = {
  'load-balancing': [
    [3e6, 'crash', 's1'],
    [4e6, 'isolate', 's2'],
    [5e6, 'kill', 's3'],
  ],
  'circuit-breaker': [
    [3e6, 'isolate', 'dependency'],
    [5e6, 'kill', 'dependency'],
  ],
  raft: [
    [3e6, 'crash', 's1'],
    [4e6, 'isolate', 's2'],
    [5e6, 'kill', 's3'],
  ],
};

/** What is too small, cut off or covered. What a panel's own scroll bar leads to does not count. */
function flaws(page: Page): Promise<string[]> {
  return page.evaluate((least) => {
    const isHit = (element: Element, x: number, y: number) =>
      element.contains(document.elementFromPoint(x, y));
    const isScrolledAway = (element: Element, x: number, y: number): boolean => {
      const parent = element.parentElement;
      if (!parent || parent.dataset.panel === 'middle') return false;
      const { overflowX, overflowY } = getComputedStyle(parent);
      const { left, top } = parent.getBoundingClientRect();
      const isBeyondX = overflowX === 'auto' && (x < left || x >= left + parent.clientWidth - 1);
      const isBeyondY = overflowY === 'auto' && (y < top || y >= top + parent.clientHeight - 1);
      return isBeyondX || isBeyondY || isScrolledAway(parent, x, y);
    };
    const isShown = (element: Element) =>
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      !element.closest('.visually-hidden, [data-skips]');
    const found: string[] = [];
    for (const control of [...document.querySelectorAll('button, select, input')].filter(isShown)) {
      const { x, y, width, height } = control.getBoundingClientRect();
      const middle = [x + width / 2, y + height / 2] as const;
      // The marks of the timeline may lie on each other, and a replay takes over the diagram.
      if (
        control.closest('[data-clip], body:has([data-replays]) main [data-panel]') ||
        isScrolledAway(control, ...middle)
      )
        continue;
      if (!isHit(control, ...middle))
        found.push(`"${control.ariaLabel ?? control.textContent}" cannot be hit`);
    }
    for (const text of [...document.querySelectorAll('[aria-label="What happens"] > p')].filter(isShown)) {
      const { left, top, right, bottom, width } = text.getBoundingClientRect();
      if (width < least.narrationWidth) found.push(`the narration is ${width} px wide`);
      if (!isHit(text, left + 2, top + 2) || !isHit(text, right - 2, bottom - 2))
        found.push('the narration is cut');
    }
    const { width = 0, height = 0 } = document.querySelector('main')?.getBoundingClientRect() ?? {};
    const hasToolColumn = document.querySelector('[aria-label="Resize the panel"]') !== null;
    if (width < (hasToolColumn ? least.besideTool : least.diagramWidth) || height < least.diagramHeight)
      found.push(`the diagram has ${width} × ${height} px`);
    for (const card of document.querySelectorAll<HTMLElement>('.react-flow__node, [data-node]')) {
      const { x, y, width: cardWidth, height: cardHeight } = card.getBoundingClientRect();
      const middle = [x + cardWidth / 2, y + cardHeight / 2] as const;
      const panel = card.closest('[data-panel]');
      if (panel && !isHit(panel, ...middle) && !isScrolledAway(card, ...middle))
        found.push(`${card.dataset.id ?? ''} is out of sight`);
    }
    return found;
  }, LEAST);
}

/** Lengthens the narration to five long sentences, whatever it says in this run. */
async function padNarration(page: Page): Promise<void> {
  const { length } = await narration(page).locator('p').innerText();
  const padding = ' More requests have failed.'.repeat(12).slice(0, Math.max(0, LONGEST_NARRATION - length));
  await page.evaluate((text) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`[aria-label="What happens"] > p::after { content: "${text}" }`);
    document.adoptedStyleSheets = [sheet];
  }, padding);
}

async function expectToHold(page: Page, pair: string): Promise<void> {
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    const message = `${pair}, at ${size.width} × ${size.height}`;
    await expect
      .poll(async () => [...(await flaws(page)), ...(await spoiltWords(page))], {
        message,
        intervals: [100],
        timeout: 20_000,
      })
      .toEqual([]);
  }
}

for (const [id, faults] of Object.entries(FAULTS).slice(0, isLong ? undefined : 1)) {
  test(`${id}: the layout holds with any two panels open`, async ({ page }) => {
    if (isLong) test.slow();
    await openAt(page, id, 9, ...faults);
    await expect(narration(page).getByRole('button', { name: /^Heal/ })).toBeVisible();
    await padNarration(page);
    for (const [index, first] of PANELS.slice(0, isLong ? -1 : 2).entries()) {
      await first.open(page);
      for (const second of PANELS.slice(index + 1).filter(({ isView }) => !(isView && first.isView))) {
        await second.open(page);
        await expectToHold(page, `${first.name} and ${second.name}`);
        await second.close(page);
      }
      await first.close(page);
    }
  });
}

test('after a fault of their own, the main button heals it; after a click on that button, Space pauses', async ({
  page,
}) => {
  const mainButton = workbench(page).mainButton;
  await openLab(page, 'load-balancing');
  await command(page, 'crash s3');
  await expect(mainButton).toHaveText('Heal s3');
  await mainButton.click();
  await expect(mainButton).toHaveText('Make s3 slow');

  await button(page, 'Back to the lesson').click();
  await expect(mainButton).toHaveAttribute('aria-busy', 'false');
  await mainButton.click();
  const step = narration(page).locator('[aria-current="step"]');
  await expect(step).toHaveText('2Fix');
  await expect(button(page, 'Pause')).toBeVisible();
  await page.keyboard.press('Space');
  await expect(button(page, 'Play')).toBeVisible();
  await expect(step).toHaveText('2Fix');

  // A button that has the focus from the keyboard is pressed by Space as ever.
  await expect(mainButton).toHaveText('Continue');
  await mainButton.press('Space');
  await expect(mainButton).not.toHaveText(/^(Continue|Playing)/);
  await mainButton.press('Space');
  await expect(step).toHaveText(/^3/);
});
