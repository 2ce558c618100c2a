/**
 * Screen readers speak the changes of a polite live region, but not the text with which it is inserted. So that text is
 * also written to a region that is already in the page.
 */

/** The time that a screen reader gets to notice a new region. */
const DELAY_MS = 150;
/** Old announcements are removed, so that nobody finds them when reading the page. */
const KEEP_MS = 5_000;

let announcer: ShadowRoot | undefined;

function createAnnouncer(): ShadowRoot {
  const region = document.createElement('div');
  region.className = 'visually-hidden';
  // An open dialog hides the rest of the page from screen readers, except for elements with this attribute.
  region.setAttribute('aria-live', 'polite');
  document.body.prepend(region);
  // A closed shadow root shows the copies to screen readers, but not to scripts that look for a text in the page.
  return region.attachShadow({ mode: 'closed' });
}

function spokenText(node: Node): string {
  if (!(node instanceof Element)) return node.textContent ?? '';
  if (node.matches('button, [aria-hidden="true"]') || getComputedStyle(node).visibility === 'hidden')
    return '';
  return ` ${Array.from(node.childNodes, spokenText).join('')} `;
}

/** The `ref` of a polite live region that appears together with its text. */
export function announceOnMount(region: HTMLElement | null): () => void {
  const target = (announcer ??= createAnnouncer());
  const timer = setTimeout(() => {
    const text = region ? spokenText(region).replace(/\s+/g, ' ').trim() : '';
    if (text === '') return;
    const line = target.appendChild(Object.assign(document.createElement('p'), { textContent: text }));
    setTimeout(() => {
      line.remove();
    }, KEEP_MS);
  }, DELAY_MS);
  return () => {
    clearTimeout(timer);
  };
}
