/** The script of the manual's pages, which can be read without it. It runs before the first paint. */
import { findHeadings } from '../../../../app/features/help/find-headings';
import type { Heading } from './read';

const MAX_RESULTS = 12;
const OVERVIEWS = ['docs/', 'docs/reference/patterns/', 'glossary/'];

/** The theme that was chosen in the playground, whose own store would bring React. */
function storedTheme(): string {
  try {
    const prefs = JSON.parse(localStorage.getItem('faultline.prefs') ?? '{}') as {
      state?: { theme?: string };
    };
    return prefs.state?.theme ?? '';
  } catch {
    return '';
  }
}

function applyTheme(): void {
  document.documentElement.dataset.theme = storedTheme();
}

/** Centres the current page and its headings in the navigation, if they are out of sight. */
function revealCurrentPage(): void {
  const list = document.querySelector('.unfolded');
  const item = list?.querySelector('[aria-current]')?.parentElement;
  if (!list || !item) return;
  const room = list.clientHeight - item.offsetHeight;
  if (item.offsetTop > room) list.scrollTop = item.offsetTop - Math.max(0, room / 2);
}

function resultLink({ title, page, path }: Heading, root: URL): HTMLElement {
  const link = Object.assign(document.createElement('a'), { href: root.href + path, textContent: title });
  if (page !== title) link.append(Object.assign(document.createElement('small'), { textContent: page }));
  return link;
}

function startSearch(headings: readonly Heading[], root: URL): void {
  const field = document.querySelector<HTMLInputElement>('.search input');
  const results = document.querySelector('.results');
  if (!field || !results) return;
  const update = (): void => {
    const found = findHeadings(headings, field.value).slice(0, MAX_RESULTS);
    results.replaceChildren(...found.map((heading) => resultLink(heading, root)));
    if (found.length === 0 && field.value.trim() !== '')
      results.append(
        'No heading matches. Try a single word, or one of these:',
        ...headings.filter(({ path }) => OVERVIEWS.includes(path)).map((one) => resultLink(one, root)),
      );
  };
  field.addEventListener('input', update);
  // Safari gives a link no focus, so the results would close before the click.
  results.addEventListener('mousedown', (event) => {
    event.preventDefault();
  });
  addEventListener('keydown', (event) => {
    const stops = [field, ...Array.from(results.querySelectorAll('a'))];
    const at = stops.findIndex((stop) => stop === event.target);
    if (event.key === 'k' && (event.ctrlKey || event.metaKey)) {
      field.focus();
      field.select();
    } else if (at < 0 || event.isComposing) return;
    else if (event.key === 'ArrowDown') stops.at(at + 1)?.focus();
    else if (event.key === 'ArrowUp') stops.at(at - 1)?.focus();
    else if (event.key === 'Enter' && at === 0) stops.at(1)?.click();
    else if (event.key === 'Escape') stops[at].blur();
    else return;
    event.preventDefault();
  });
}

export function start(headings: readonly Heading[], root: URL): void {
  applyTheme();
  addEventListener('pageshow', applyTheme);
  addEventListener('storage', applyTheme);
  addEventListener('DOMContentLoaded', () => {
    revealCurrentPage();
    startSearch(headings, root);
  });
}
