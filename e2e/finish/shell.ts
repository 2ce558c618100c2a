/** Button labels take one line, rows align, and the timeline and the narration stay legible after faults. */
import type { Page } from '@playwright/test';

/** From 1280 px, each label has one line box. */
export function wrappedLabels(page: Page, within = 'body'): Promise<string[]> {
  return page.evaluate((selector) => {
    if (innerWidth < 1280) return [];
    return [...document.querySelectorAll<HTMLElement>(`:is(${selector}) button`)].flatMap((button) => {
      const walker = document.createTreeWalker(button, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        if (walker.currentNode.parentElement?.closest('.visually-hidden')) continue;
        const range = new Range();
        range.selectNode(walker.currentNode);
        const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top)));
        if (lines.size > 1) return `the label "${button.textContent.trim()}" wraps`;
      }
      return [];
    });
  }, within);
}

/** The timeline is level with Play and the clock, unless its clips need a second row. */
export function unevenTransport(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const bar = document.querySelector('footer[aria-label="Time"]');
    if (!bar?.checkVisibility() || bar.querySelector('[data-row="1"]')) return [];
    const centreOf = (selector: string): number => {
      const box = bar.querySelector(selector)?.getBoundingClientRect();
      return box ? box.top + box.height / 2 : NaN;
    };
    // In a narrow bar the clock stands above the speed.
    const others = bar.clientWidth < 480 ? ['button'] : ['button', 'output'];
    return others.flatMap((selector) => {
      const offset = centreOf('[aria-label="Timeline"] > :first-child') - centreOf(selector);
      return Math.abs(offset) <= 1 ? [] : `the timeline is ${offset} px below the first ${selector}`;
    });
  });
}

/** Narration is set at 15/20 px in a window of 1366×650. Digits have one width, and prose has no `tabular-nums`. */
export function typeFlaws(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const flaws: string[] = [];
    const narration = document.querySelector('[aria-label="What happens"] p') ?? document.body;
    const { fontSize, lineHeight, fontFamily } = getComputedStyle(narration);
    if (`${fontSize}/${lineHeight}` !== '15px/20px') flaws.push(`narration is ${fontSize}/${lineHeight}`);
    const pen = new OffscreenCanvas(1, 1).getContext('2d');
    if (pen) pen.font = `${fontSize} ${fontFamily}`;
    if (pen?.measureText('111').width !== pen?.measureText('000').width) flaws.push('digits differ in width');
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { textContent: text, parentElement: element } = walker.currentNode;
      if (!element || !/[a-z]-\w|[a-z]{2} [a-z]{2}/i.test(text ?? '')) continue;
      if (getComputedStyle(element).fontVariantNumeric.includes('tabular-nums'))
        flaws.push(`"${text}" has tabular figures`);
    }
    return flaws;
  });
}

/** On a laptop, up to three lines of narration fit into the bar at its usual height, clear of its lower edge. */
export function crampedNarration(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const bar = document.querySelector('[aria-label="What happens"]');
    const text = bar?.querySelector(':scope > p');
    // In a narrower bar the buttons stand below the text.
    if (!bar || !text || bar.clientWidth < 900) return [];
    const [outer, inner] = [bar.getBoundingClientRect(), text.getBoundingClientRect()];
    const lines = Math.round(inner.height / parseFloat(getComputedStyle(text).lineHeight));
    const hasGrown = outer.height > parseFloat(getComputedStyle(bar).minHeight) + 0.5;
    const isFlush = outer.bottom - inner.bottom < (innerHeight < 640 ? 2 : 6);
    return isFlush || (lines <= 3 && hasGrown && matchMedia('(pointer: fine)').matches)
      ? [`${lines} lines of narration have no room`]
      : [];
  });
}

/** Up to two clips have a label each. A label begins on its bar or touches it, and meets no other clip. */
export function clipLabelFlaws(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const timeline = document.querySelector('[aria-label="Run over time"]');
    if (!timeline?.checkVisibility()) return [];
    const clips = [...timeline.querySelectorAll<HTMLElement>('[data-clip]')].map((clip) => ({
      name: clip.title,
      bar: clip.getBoundingClientRect(),
      label: clip.querySelector('[data-side]')?.getBoundingClientRect(),
    }));
    const meet = (a: DOMRect, b?: DOMRect): boolean =>
      b !== undefined &&
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
    const isSame = (a: DOMRect, b: DOMRect): boolean => a.y === b.y && Math.abs(a.x - b.x) < 1;
    const end = timeline.getBoundingClientRect().right;
    return clips.flatMap(({ name, bar, label }, i) => {
      // The clips of a group lie on top of each other, and the last one has the label.
      const later = clips.slice(i + 1);
      const marks = new Set(clips.map((clip) => `${Math.round(clip.bar.x)} ${clip.bar.y}`));
      if (!label)
        return marks.size > 2 || later.some((other) => isSame(other.bar, bar))
          ? []
          : `"${name}" has no label`;
      const isAttached =
        label.left >= bar.left
          ? label.left - bar.left <= 16
          : bar.left - label.right <= 6 && (bar.width === bar.height || end - bar.left < 104);
      if (!isAttached) return `the label of "${name}" is not on its bar`;
      const covering = later.find((other) => meet(label, other.bar) || meet(label, other.label));
      return covering ? `"${covering.name}" covers the label of "${name}"` : [];
    });
  });
}
