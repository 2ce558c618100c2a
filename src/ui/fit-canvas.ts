/**
 * Gives a canvas the resolution of the screen, and clears it.
 * @returns the drawing context, with the pixel of the page as its unit, and the number of screen pixels for one such
 * unit
 */
export function fitCanvas(
  canvas: HTMLCanvasElement,
): { context: CanvasRenderingContext2D; ratio: number } | null {
  const context = canvas.getContext('2d');
  if (!context) return null;
  const ratio = pixelRatioOf(canvas);
  const [width, height] = [Math.round(canvas.clientWidth * ratio), Math.round(canvas.clientHeight * ratio)];
  if (canvas.width !== width || canvas.height !== height) {
    canvas.width = width;
    canvas.height = height;
  }
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, canvas.clientWidth, canvas.clientHeight);
  return { context, ratio };
}

/** Pixels of the screen for one pixel of an element. A stage enlarges its picture, and says so by `data-scale`. */
export function pixelRatioOf(element: Element): number {
  return window.devicePixelRatio * Number(element.closest<HTMLElement>('[data-scale]')?.dataset.scale ?? 1);
}
