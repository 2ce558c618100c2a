/** The line of a partition keeps off text and controls. */

/** Runs in the page. The line may pass behind a text with a background of its own, such as a message's label. */
export function partitionLineFlaws(): string[] {
  const flaws = new Set<string>();
  for (const line of document.querySelectorAll<SVGPathElement>('[data-partition-line]')) {
    const layer = line.ownerSVGElement;
    const diagram = layer?.parentElement;
    if (!diagram) continue;
    const points = Array.from({ length: line.getTotalLength() / 3 }, (_, i) =>
      line.getPointAtLength(3 * i + 1).matrixTransform(line.getScreenCTM() ?? undefined),
    );
    for (const { x, y } of points) {
      const [top, ...below] = document.elementsFromPoint(x, y);
      const control = below.find((one) => one.matches('button, a'));
      if (control && top.matches('[aria-label^="Heal the partition"]'))
        flaws.add(`the partition's line takes the clicks of "${control.textContent}"`);
    }
    const hasBackground = (one: Element | null): boolean => {
      if (!one || one === diagram) return false;
      if (one instanceof SVGTextElement) return one.closest('[class*="partitionName"]') !== null;
      return getComputedStyle(one).backgroundColor !== 'rgba(0, 0, 0, 0)' || hasBackground(one.parentElement);
    };
    const isBehind = Number(getComputedStyle(layer).zIndex) < 0;
    const walker = document.createTreeWalker(diagram, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const owner = walker.currentNode.parentElement;
      if (!owner?.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      if (owner.closest('.visually-hidden')) continue;
      const range = new Range();
      range.selectNode(walker.currentNode);
      const isCrossed = [...range.getClientRects()].some(({ left, right, top, bottom }) =>
        points.some(({ x, y }) => x > left && x < right && y > top && y < bottom),
      );
      const shape = owner.previousElementSibling;
      const isOnShape = shape instanceof SVGGeometryElement && getComputedStyle(shape).fill !== 'none';
      if (isCrossed && !(isBehind && (isOnShape || hasBackground(owner))))
        flaws.add(`the partition's line crosses "${owner.textContent}"`);
    }
  }
  return [...flaws];
}
