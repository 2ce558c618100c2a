/**
 * Draws a DOM subtree on a canvas, by cloning it into the `foreignObject` of an SVG image. The page's style sheets are
 * embedded whole, because copying each element's computed style is too slow for the many frames of a video.
 */
function toDataUrl(blob: Blob): Promise<string> {
  return new Promise((done, fail) => {
    const reader = new FileReader();
    reader.onload = () => {
      done(reader.result as string);
    };
    reader.onerror = fail;
    reader.readAsDataURL(blob);
  });
}

/** Data URLs by font URL. An SVG image cannot load external resources, so its fonts are inlined. */
const fonts = new Map<string, Promise<string>>();

async function inlineRule(rule: CSSRule): Promise<string> {
  if (!(rule instanceof CSSFontFaceRule)) return rule.cssText;
  const [family, range] = ['font-family', 'unicode-range'].map((name) => rule.style.getPropertyValue(name));
  const isUsed = [...document.fonts].some(
    (font) => font.status === 'loaded' && family?.includes(font.family) && font.unicodeRange === range,
  );
  const path = /url\("(.+?)"\)/.exec(rule.cssText)?.[1];
  if (!isUsed || path === undefined) return '';
  const { href } = new URL(path, rule.parentStyleSheet?.href ?? location.href);
  const font = fonts.get(href) ?? fetch(href).then(async (response) => toDataUrl(await response.blob()));
  fonts.set(href, font);
  return rule.cssText.replace(path, await font);
}

/** The rules of the loaded fonts that an SVG text names, with their files inlined. */
export async function fontRulesFor(svg: string): Promise<string> {
  const rules = pageRules().filter(
    (rule) =>
      rule instanceof CSSFontFaceRule &&
      svg.includes(rule.style.getPropertyValue('font-family').replaceAll('"', '')),
  );
  return (await Promise.all(rules.map(inlineRule))).join('');
}

const pageRules = (): CSSRule[] => [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]);

async function textOf(rules: readonly CSSRule[]): Promise<string> {
  return (await Promise.all(rules.map(inlineRule))).join('\n');
}

/** Decides the media queries for the present window. Firefox would decide them for the size at which it draws. */
function rulesOfWindow(rule: CSSRule): CSSRule[] {
  if (!(rule instanceof CSSMediaRule)) return [rule];
  return matchMedia(rule.conditionText).matches ? [...rule.cssRules].flatMap(rulesOfWindow) : [];
}

let styleCache = { about: '', text: '' };

async function styleText(): Promise<string> {
  const loaded = [...document.fonts].filter(({ status }) => status === 'loaded');
  const cacheKey = [document.styleSheets.length, loaded.length].join();
  if (cacheKey !== styleCache.about) styleCache = { about: cacheKey, text: await textOf(pageRules()) };
  return styleCache.text;
}

/** A clone that includes what `cloneNode` omits: canvas contents and scroll positions. */
function cloneForCapture(element: HTMLElement): Node {
  const copy = element.cloneNode(true) as HTMLElement;
  const copies = copy.querySelectorAll<HTMLElement>('*');
  for (const [i, one] of element.querySelectorAll('*').entries()) {
    const clone = copies.item(i);
    if (one instanceof HTMLCanvasElement && one.width * one.height > 0) {
      const { width, height, display } = getComputedStyle(one);
      const background = `url(${one.toDataURL()}) 0 0 / 100% 100%`;
      Object.assign(clone.style, {
        width,
        height,
        background,
        display: display.replace(/^inline$/, 'inline-block'),
      });
    } else if (one instanceof HTMLElement && one.scrollTop + one.scrollLeft !== 0) {
      for (const [at, child] of [...one.children].entries()) {
        if (getComputedStyle(child).position === 'sticky') continue;
        (clone.children.item(at) as HTMLElement).style.translate = `${-one.scrollLeft}px ${-one.scrollTop}px`;
      }
    }
  }
  return copy;
}

/** The element is laid out as in a window of the given size. `isAsOnScreen` keeps the real window's styles. */
export async function captureElement(
  element: HTMLElement,
  pen: CanvasRenderingContext2D,
  { width, height, isAsOnScreen = false }: { width: number; height: number; isAsOnScreen?: boolean },
): Promise<void> {
  const styles = await (isAsOnScreen ? textOf(pageRules().flatMap(rulesOfWindow)) : styleText());
  const body = document.createElement('body');
  body.append(
    Object.assign(document.createElement('style'), { textContent: styles }),
    cloneForCapture(element),
  );
  const size = `width="${width}" height="${height}"`;
  const theme = `data-theme="${document.documentElement.dataset.theme ?? ''}"`;
  const inner = `<foreignObject ${size}>${new XMLSerializer().serializeToString(body)}</foreignObject>`;
  const image = new Image();
  // A blob URL would taint the canvas, so that its pixels could not be read.
  image.src = await toDataUrl(
    new Blob([`<svg xmlns="http://www.w3.org/2000/svg" ${size} ${theme}>${inner}</svg>`], {
      type: 'image/svg+xml',
    }),
  );
  await image.decode();
  pen.drawImage(image, 0, 0);
}
