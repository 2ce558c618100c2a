/** The rule of legibility for the cards of a diagram. */
import type { Page } from '@playwright/test';

/** The visible words on cards that leave their card, run into other words, or are under 12 px. */
export function spoiltWords(page: Page): Promise<string[]> {
  return page.locator('.react-flow__node').evaluateAll((cards) =>
    cards.flatMap((card) => {
      const edge = card.getBoundingClientRect();
      const words = [...card.querySelectorAll(':not(.visually-hidden, .visually-hidden *)')].flatMap(
        (element) => {
          const size = parseFloat(getComputedStyle(element).fontSize);
          const texts = [...element.childNodes].filter((node) => node instanceof Text);
          return texts.flatMap((text) => {
            const range = new Range();
            range.selectNode(text);
            // The box of a line is higher than its letters.
            return [...range.getClientRects()].map(({ left, right, top, bottom }) => {
              return {
                element,
                text: text.data,
                size,
                left,
                right,
                top: top + size / 5,
                bottom: bottom - size / 5,
              };
            });
          });
        },
      );
      return words
        .filter(
          (a) =>
            a.size < 12 ||
            Math.min(a.left - edge.left, edge.right - a.right, a.top - edge.top, edge.bottom - a.bottom) <
              1 ||
            words.some(
              (b) =>
                a.element !== b.element &&
                a.left < b.right + 2 &&
                b.left < a.right + 2 &&
                a.top < b.bottom &&
                b.top < a.bottom,
            ),
        )
        .map(({ text }) => `${card.ariaLabel ?? ''}: ${text}`);
    }),
  );
}
