/** The rules of fit and finish that every lab keeps as it opens. */
import type { Page } from '@playwright/test';
import { expect } from '../support';
import { chartFlaws } from './charts';
import { cardControlFlaws, footerFlaws, rotatedText } from './footer';
import { typeFlaws, unevenTransport, wrappedLabels } from './shell';
import { smallTargets } from './targets';
import { spokenFlaws } from './spoken';

/** Returns what breaks the rule on a paused page, a line each. */
type Rule = (page: Page) => Promise<string[]>;

const WINDOW = { width: 1366, height: 650 };

const RULES: Rule[] = [
  footerFlaws,
  rotatedText,
  cardControlFlaws,
  chartFlaws,
  wrappedLabels,
  unevenTransport,
  typeFlaws,
  spokenFlaws,
  smallTargets,
];

export async function expectFinish(page: Page): Promise<void> {
  const before = page.viewportSize() ?? WINDOW;
  await page.setViewportSize(WINDOW);
  const flaws = async (): Promise<string[]> => (await Promise.all(RULES.map((rule) => rule(page)))).flat();
  await expect.poll(flaws, { timeout: 20_000 }).toEqual([]);
  await page.setViewportSize(before);
}
