/** Labs in frames of several widths: no word is under 12 px, and none is cut off. */
import type { Frame, Page } from '@playwright/test';
import { isInSample } from '../src/kernel/testing/effort';
import { SAMPLE } from '../src/labs/testing/sample';
import { slowTagOf } from './slow-tag';
import { expect, test, testedLabs } from './support';

/** Without a height, the frame gets the one that it asks for. The others are those of code that is in use. */
const SIZES = [[320], [480], [620], [1200], [800, 450], [700, 394]] as const;

/** Runs in the frame. @param isWhole nothing may need scrolling */
function flaws(isWhole: boolean): string[] {
  const found: string[] = [];
  const room = document.querySelector('[aria-label="Diagram"]');
  if (!room || room.textContent.length < 20 || room.textContent.includes('Loading…')) return ['no picture'];
  if (isWhole && room.scrollHeight > room.clientHeight) found.push('the picture scrolls');
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text = walker.nextNode(); text; text = walker.nextNode()) {
    const [element, words] = [text.parentElement, text.textContent?.trim() ?? ''];
    const isSeen = element?.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    if (!element || !isSeen || words === '' || element.closest('.visually-hidden')) continue;
    const range = new Range();
    range.selectNode(text);
    const box = range.getBoundingClientRect();
    if (box.width === 0) continue;
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    const scale = matrix
      ? Math.hypot(matrix.a, matrix.b)
      : element.getBoundingClientRect().width / element.offsetWidth;
    const size = parseFloat(getComputedStyle(element).fontSize);
    // Widths in the layout are rounded to pixels.
    const isScaled = matrix
      ? size * scale < 11.99
      : (1 - scale) * element.offsetWidth > 1 && size * scale < 12;
    if (size < 12 || isScaled) found.push(`small: ${words}`);
    for (let around: Element | null = element; around; around = around.parentElement) {
      const { overflowX, overflowY, textOverflow } = getComputedStyle(around);
      // A list that scrolls by itself, and a text that ends in dots, lose nothing unseen.
      if (textOverflow === 'ellipsis') break;
      const edge = around.getBoundingClientRect();
      const [top, bottom] = [box.top + size / 4, box.bottom - size / 4];
      const isBeside = overflowX !== 'visible' && (box.left < edge.left - 1 || box.right > edge.right + 1);
      const isBeyond = /hidden|clip/.test(overflowY) && (top < edge.top || bottom > edge.bottom);
      if (isBeside || isBeyond) found.push(`cut off: ${words}`);
      if (isBeside || isBeyond || overflowY === 'auto') break;
    }
  }
  return found;
}

async function frameOf(page: Page, id: string): Promise<Frame> {
  const body = `<link rel="icon" href="data:,"><body style="margin:0">
    <iframe src="/#/${id}/embed/paused" style="border:0" width="320" height="560"></iframe>
    <script>onmessage = ({ data }) => {
      if (data.faultline === 'ready') frames[0].postMessage({ faultline: 'seek', seconds: 10 }, '*');
      if (data.faultline === 'size' && !window.isFixed) document.querySelector('iframe').height = data.height;
      if (data.faultline === 'size') document.title = frames[0].innerWidth;
    }</script>`;
  await page.route('**/post', (route) => route.fulfill({ contentType: 'text/html', body }), { times: 1 });
  await page.goto('/post');
  return page.frames()[1];
}

for (const id of testedLabs.filter((one) => isInSample(one, SAMPLE))) {
  test(`${id}: an embedded lab keeps 12 px at any width, and nothing is cut off${slowTagOf(id, ['saga', 'sharding'])}`, async ({
    page,
  }) => {
    const frame = await frameOf(page, id);
    const all: string[] = [];
    for (const [width, height] of SIZES) {
      await page.locator('iframe').evaluate(
        (element, size) => {
          Object.assign(window, { isFixed: size.height !== undefined });
          Object.assign(element, { width: size.width, height: size.height ?? 394 });
        },
        { width, height },
      );
      await expect(page).toHaveTitle(String(width));
      let found: string[] = [];
      await expect
        .poll(async () => (found = await frame.evaluate(flaws, height === undefined)), {
          timeout: 15_000,
          intervals: [100],
        })
        .toEqual([])
        .catch(() => all.push(`${width}: ${found.slice(0, 6).join(' | ')}`));
      // The frames of a fixed height are too low for charts, and only a wide one has the whole row.
      const charts = expect.poll(() => frame.locator('[data-chart]').count(), `charts at ${width}`);
      await (width >= 1100 ? charts.toBeGreaterThan(1) : charts.toBe(height === undefined ? 1 : 0));
      if (process.env.EMBED_SHOTS)
        await page
          .locator('iframe')
          .screenshot({ path: `${process.env.EMBED_SHOTS}/${id}-${String(width).padStart(4, '0')}.png` });
    }
    expect(all).toEqual([]);
  });
}
