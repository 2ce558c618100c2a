/** The rules about the diagram's footer, the direction of text, and the controls on cards. */
import type { Page } from '@playwright/test';

/** The send button and the steppers are in the footer, the button first. Its controls can be hit, and touch no node. */
export function footerFlaws(page: Page): Promise<string[]> {
  return page.getByRole('region', { name: 'Controls and legend' }).evaluate((footer) => {
    const flaws: string[] = [];
    const sendButtons = [...document.querySelectorAll('button')].filter(
      ({ textContent }) => textContent.trim() === 'Send a request',
    );
    if (sendButtons.some((one) => one !== footer.firstElementChild))
      flaws.push('a send button is not at the start of the footer');
    if ([...document.querySelectorAll('[aria-label^="Size of"]')].some((one) => !footer.contains(one)))
      flaws.push('a stepper is outside the footer');
    if (document.querySelector('.react-flow') && !footer.querySelector('a[href*="reactflow.dev"]'))
      flaws.push('the attribution is missing');
    const least = matchMedia('(pointer: coarse)').matches ? 44 : 24;
    const others = [
      ...document.querySelectorAll('.react-flow__node, [data-node], [aria-label="What happens"] button'),
    ];
    for (const control of footer.querySelectorAll('button, a')) {
      const [name, box] = [control.ariaLabel ?? control.textContent, control.getBoundingClientRect()];
      if (Math.min(box.width, box.height) < least) flaws.push(`${name} is under ${least} px`);
      const y = box.top + box.height / 2;
      if (![box.left + 2, box.right - 2].every((x) => control.contains(document.elementFromPoint(x, y))))
        flaws.push(`${name} is not fully visible`);
      for (const other of others) {
        const { left, right, top, bottom } = other.getBoundingClientRect();
        if (left < box.right && right > box.left && top < box.bottom && bottom > box.top)
          flaws.push(`${name} intersects ${other.ariaLabel ?? other.textContent}`);
      }
    }
    return flaws;
  });
}

export function rotatedText(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('body *')].flatMap((one) => {
      if (![...one.childNodes].some((child) => child instanceof Text && child.data.trim() !== '')) return [];
      const isTurned = one instanceof SVGTextElement && Math.abs(one.getCTM()?.b ?? 0) > 0.01;
      return isTurned || getComputedStyle(one).writingMode !== 'horizontal-tb'
        ? `"${one.textContent}" is rotated`
        : [];
    }),
  );
}

/** The controls of a card are hidden at rest, and show while it has the focus. */
export function cardControlFlaws(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [
      ...document.querySelectorAll<HTMLElement>('.react-flow__node:not(:hover, :focus-within, .selected)'),
    ].flatMap((card) => {
      const control = card.querySelector<HTMLElement>('[data-opener]');
      if (!control) return [];
      const [focused, atRest] = [document.activeElement, getComputedStyle(control).opacity];
      control.focus({ preventScroll: true });
      const onFocus = getComputedStyle(control).opacity;
      control.blur();
      if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
      return atRest === '0' && onFocus === '1'
        ? []
        : `the control of ${card.dataset.id ?? ''} has opacity ${atRest} at rest, and ${onFocus} on focus`;
    }),
  );
}
