/** The side navigation, which follows the lists of `docs/README.md`. */
import { posix } from 'node:path';
import { MANUAL, rootFrom } from '../content';
import { INDEX, linkTarget } from './paths';
import type { Manual, Page } from './read';
import { elementsIn, textOf } from './tree';

export interface Entry {
  section: string;
  title: string;
  page: Page;
}

/** The first link of each item in the index, with the heading above it. */
export function entriesOf({ pages }: Manual): Entry[] {
  const entries: Entry[] = [];
  let section = '';
  for (const element of elementsIn(pages.get(INDEX)?.nodes ?? [], 'h2', 'li')) {
    if (element.tag === 'h2') section = textOf(element);
    const link = elementsIn(element.inner, 'a').at(0);
    const page = link && pages.get(linkTarget(INDEX, link.attributes.href ?? '')?.source ?? '');
    if (page) entries.push({ section, title: textOf(link), page });
  }
  return entries;
}

/** A page that the index does not list belongs to the README of its folder. */
export function entryOf(entries: readonly Entry[], { source }: Page): Entry | undefined {
  const find = (wanted: string) => entries.find(({ page }) => page.source === wanted);
  return find(source) ?? find(posix.join(source, '../README.md'));
}

interface NavigationProps {
  entries: readonly Entry[];
  page: Page;
}

/** Styles cannot open a `details`, so the contents stand twice: folded for a phone, and open for a wide window. */
export function Navigation({ version, ...props }: NavigationProps & { version: string }) {
  const root = rootFrom(props.page.path);
  return (
    <nav className="side" aria-label="Manual">
      <p>
        <a href={root + MANUAL}>
          Manual <small>{version}</small>
        </a>
        <a className="button" href={root}>
          Playground
        </a>
      </p>
      <div className="search" role="search">
        <input
          type="search"
          aria-label="Search the manual"
          placeholder="Search the manual"
          autoComplete="off"
        />
        <div className="results" aria-live="polite" />
      </div>
      <details className="folded">
        <summary>Contents</summary>
        <Sections {...props} />
      </details>
      <div className="unfolded">
        <Sections {...props} />
      </div>
    </nav>
  );
}

function Sections({ entries, page }: NavigationProps) {
  const current = entryOf(entries, page);
  const item = (title: string, to: Page) => (
    <li key={title}>
      <a href={rootFrom(page.path) + to.path} aria-current={to === page ? 'page' : undefined}>
        {title}
      </a>
      {to === page ? <Headings page={page} /> : to === current?.page && <ul>{item(page.title, page)}</ul>}
    </li>
  );
  return [...new Set(entries.map(({ section }) => section))].map((section) => (
    <details key={section} open={section === (current ?? entries[0]).section}>
      <summary>{section}</summary>
      <ul>{entries.filter((one) => one.section === section).map((one) => item(one.title, one.page))}</ul>
    </details>
  ));
}

function Headings({ page }: { page: Page }) {
  const headings = elementsIn(page.nodes, 'h2', 'h3');
  if (headings.length === 0) return null;
  return (
    <ul className={headings.every((one) => textOf(one).length <= '0–9'.length) ? 'letters' : undefined}>
      {headings.map((heading) => (
        <li key={heading.attributes.id} className={heading.tag}>
          <a href={`#${heading.attributes.id ?? ''}`}>{textOf(heading)}</a>
        </li>
      ))}
    </ul>
  );
}
