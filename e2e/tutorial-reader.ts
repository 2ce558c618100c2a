/**
 * Follows the numbered steps of a tutorial in `docs/tutorials/`. In a step, a **bold** name is a control to use.
 * Words in *italics* or “quotes” must be on screen at that point, and a picture shows the page at that point.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { REDO_PICTURES, savePicture } from './pictures';

/** What the reader does with a bold name. */
export type Action = (page: Page, name: string) => Promise<unknown>;
type Step = (number: number, ...actions: Action[]) => Promise<void>;

const STEP = /^\d+\. .*(?:\n+ {3}.*)*/gm;
const MARK = /!\[.+?\]\(\.\.\/pictures\/(.+?)\)|\*\*(.+?)\*\*|[*“](.+?)[*”]/g;

const countBold = (text: string): number => text.match(/\*\*.+?\*\*/g)?.length ?? 0;

/** Clicks the button, menu item or link that has exactly this label or title. */
export const click: Action = (page, name) =>
  page
    .getByRole('button', { name, exact: true })
    .or(
      page
        .getByRole('link')
        .or(page.locator('[role^="menuitem"]'))
        .filter({ has: page.locator(`:text-is("${name}")`) }),
    )
    .first()
    .click();

/** @param journey calls `step` for every step in order, with one action for each of its bold names */
export async function follow(
  page: Page,
  file: string,
  journey: (step: Step) => Promise<void>,
): Promise<void> {
  const markdown = readFileSync(join(import.meta.dirname, '../docs/tutorials', file), 'utf8');
  const steps = [...(markdown.match(STEP) ?? [])];
  expect(countBold(markdown.replace(STEP, '')), 'bold names outside the steps').toBe(0);
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('/');
  await journey((number, ...actions) =>
    test.step(`${file}, step ${number}`, async () => {
      const text = steps.shift() ?? '';
      expect(parseInt(text), 'the number of the step').toBe(number);
      expect(countBold(text), `bold names in ${text}`).toBe(actions.length);
      for (const [, picture, name, words] of text.matchAll(MARK)) {
        if (name) await actions.shift()?.(page, name);
        else if (words) await expect(page.getByText(words).filter({ visible: true }).first()).toBeVisible();
        else if (REDO_PICTURES) await savePicture(page, picture);
      }
    }),
  );
  expect(steps, 'steps that were not followed').toEqual([]);
}
