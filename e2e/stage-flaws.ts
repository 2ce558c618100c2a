/** Measures a stop on the stage. These functions run in the page, so they use nothing outside themselves. */

interface Painted {
  text: string;
  px: number;
}

declare global {
  interface HTMLCanvasElement {
    painted?: Painted[];
  }
}

/** From now on, each canvas knows the words that are painted on it. */
export function notePaintedWords(): void {
  const pen = CanvasRenderingContext2D.prototype;
  pen.clearRect = new Proxy(Reflect.get(pen, 'clearRect'), {
    apply(clear, own: CanvasRenderingContext2D, args) {
      own.canvas.painted = [];
      Reflect.apply(clear, own, args);
    },
  });
  pen.fillText = new Proxy(Reflect.get(pen, 'fillText'), {
    apply(fill, own: CanvasRenderingContext2D, args: [string]) {
      const { a, b } = own.getTransform();
      const px = Number(/([\d.]+)px/.exec(own.font)?.[1]) * Math.hypot(a, b);
      (own.canvas.painted ??= []).push({ text: args[0], px });
      Reflect.apply(fill, own, args);
    },
  });
}

export interface Wanted {
  /** The nodes and groups of the lab, each with the names that stand for it in a picture. */
  names: Record<string, string[]>;
  /** The nodes at which the stop points, besides those in its caption. */
  nodes: readonly string[];
  caption?: string;
  /** The title of its chart. */
  chart?: string;
}

/** All that is wrong with the stage as it is now, a line each. */
export async function flawsOf({ names, nodes, chart, caption: wanted }: Wanted): Promise<string[]> {
  // The worker answers in order, so after this it has answered what the picture has asked for.
  for (let i = 0; i < 2; i++) {
    await window.faultline?.run();
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  }
  for (const one of document.getAnimations()) if (one instanceof CSSTransition) one.finish();
  const stage = document.querySelector('main');
  const picture = stage?.querySelector<HTMLElement>('[data-scale]');
  if (!stage || !picture) return ['no picture'];
  const flaws = new Set<string>();
  const shown: string[] = [];
  const take = (text: string, px: number, isInPicture: boolean): void => {
    if (px < 17.95) flaws.add(`${px.toFixed(1)} px: ${text}`);
    if (/scroll for|^Nothing yet/.test(text)) flaws.add(`says: ${text}`);
    if (isInPicture) shown.push(text);
  };
  /** The share of a box that can be seen, and whether the rest could be reached by scrolling. */
  const seen = (box: DOMRect, from: Element | null): { share: number; scrolls: boolean } => {
    let { left, right, top, bottom } = box;
    let scrolls = false;
    for (let one = from; one; one = one.parentElement) {
      const { overflowX, overflowY, position } = getComputedStyle(one);
      const edge = one === stage ? new DOMRect(0, 0, innerWidth, innerHeight) : one.getBoundingClientRect();
      const before = (right - left) * (bottom - top);
      if (overflowX !== 'visible' || one === stage)
        [left, right] = [Math.max(left, edge.left - 1), Math.min(right, edge.right + 1)];
      if (overflowY !== 'visible' || one === stage)
        [top, bottom] = [Math.max(top, edge.top - 1), Math.min(bottom, edge.bottom + 1)];
      const after = Math.max(0, right - left) * Math.max(0, bottom - top);
      if (after < before - 0.01 && /auto|scroll/.test(overflowX + overflowY)) scrolls = true;
      if (after === 0) return { share: 0, scrolls };
      if (position === 'fixed') break;
    }
    return { share: ((right - left) * (bottom - top)) / (box.width * box.height), scrolls };
  };
  const words: { text: string; box: DOMRect; element: Element }[] = [];
  const walker = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const [text, element] = [walker.currentNode.textContent?.trim(), walker.currentNode.parentElement];
    if (!text || !element?.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
    if (element.closest('.visually-hidden, [data-attribution], [aria-label="Controls"]')) continue;
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    const own = element.closest<HTMLElement>('[data-scale]')?.dataset.scale;
    const scale = Number(own ?? (getComputedStyle(element).getPropertyValue('--scale') || 1));
    const px =
      parseFloat(getComputedStyle(element).fontSize) * (matrix ? Math.hypot(matrix.a, matrix.b) : scale);
    const range = new Range();
    range.selectNode(walker.currentNode);
    for (const { x, y, width, height } of range.getClientRects()) {
      // The box of a line is higher than its letters.
      const box = new DOMRect(x, y + px / 4, width, height - px / 2);
      if (box.width < 1 || box.height < 1) continue;
      const { share, scrolls } = seen(box, element);
      // Rows of a list may lie wholly beyond its edge. They then do not count as drawn.
      if (share < 0.999 && share > 0) flaws.add(`${scrolls ? 'scrolled' : 'cut'}: ${text}`);
      if (share < 0.999) continue;
      take(text, px, picture.contains(element));
      // A phone in an opened card may show that word.
      if (text.startsWith('Loading') && !element.closest('[data-inside]')) flaws.add(`says: ${text}`);
      if (element.closest('[data-letter]') === null) words.push({ text, box, element });
    }
  }
  for (const canvas of stage.querySelectorAll('canvas')) {
    const scale = canvas.getBoundingClientRect().width / canvas.width;
    for (const { text, px } of canvas.painted ?? []) if (scale > 0) take(text, px * scale, true);
  }
  for (const [i, { text, box: a, element }] of words.entries())
    for (const { text: other, box: b, element: second } of words.slice(0, i)) {
      const isOver =
        a.left + 2 < b.right && b.left + 2 < a.right && a.top + 2 < b.bottom && b.top + 2 < a.bottom;
      if (isOver && element !== second) flaws.add(`collides: ${text} with ${other}`);
    }
  for (const card of picture.querySelectorAll('.react-flow__node'))
    if (seen(card.getBoundingClientRect(), card.parentElement).share < 0.99)
      flaws.add(`cut: the card ${card.ariaLabel ?? ''}`);
  const attributions = [...stage.querySelectorAll('a[href*="reactflow.dev"]')].filter((link) =>
    link.checkVisibility(),
  );
  if (attributions.length !== (picture.querySelector('.react-flow') ? 1 : 0))
    flaws.add(`${attributions.length} attributions`);
  for (const link of attributions) {
    const box = link.getBoundingClientRect();
    if (seen(box, link).share < 0.999) flaws.add('cut: the attribution');
    if (box.top < picture.getBoundingClientRect().bottom) flaws.add('the attribution lies on the diagram');
  }
  const has = (text: string, name: string): boolean =>
    new RegExp(`(?<![\\w-])${name}(?![\\w-])`, 'i').test(text);
  const caption = stage.querySelector('h1')?.textContent ?? '';
  if (wanted !== undefined && caption !== wanted) flaws.add(`another caption: ${caption}`);
  const ofThisRun = [...(stage.querySelector('h1')?.childNodes ?? [])]
    .flatMap((part) =>
      part instanceof HTMLElement && part.dataset.mark === 'before' ? [] : part.textContent,
    )
    .join('');
  const all = shown.join(' ');
  for (const [name, signs] of Object.entries(names)) {
    // In the sentence of a lesson step, "readers" or "posts" is a plain word.
    if (wanted === undefined && name.endsWith('s')) continue;
    if (!has(ofThisRun, name) && !nodes.includes(name)) continue;
    const shape = picture.querySelector(`.react-flow__node[data-id="${name}"], [data-member="${name}"]`);
    if (!shape && !signs.some((sign) => has(all, sign))) flaws.add(`not drawn: ${name}`);
    const row = picture.querySelector(`[data-log="${name}"]`);
    const isEmpty = row && !row.querySelector('[data-state]');
    if (isEmpty && picture.querySelector('[data-log] [data-state]'))
      flaws.add(`no entry in the log of ${name}`);
  }
  if (chart !== undefined && !all.includes(chart)) flaws.add(`not drawn: the chart ${chart}`);
  if (caption.includes('At this moment')) flaws.add('the run does not bear out the beat');
  return [...flaws];
}
