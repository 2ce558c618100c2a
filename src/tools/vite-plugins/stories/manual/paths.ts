/** Where the files of the manual are on the site. A *source* is a path from the root of the project, with slashes. */
import { posix } from 'node:path';
import { unescape } from 'node:querystring';
import { GLOSSARY, MANUAL } from '../content.ts';

export const INDEX = 'docs/README.md';
/** The pages that are not in `docs/`. */
export const ROOT_PAGES = ['CHANGELOG.md', 'CONTRIBUTING.md'];

/** The folder of a page, from the root of the site. */
export function pagePath(source: string): string {
  if (source === 'docs/glossary.md') return GLOSSARY;
  const file = ROOT_PAGES.includes(source) ? MANUAL + source.toLowerCase() : source;
  return file.replace(/(\/README)?\.md$/, '/');
}

/** The file and the anchor that a link in a page names; null for an absolute address. */
export function linkTarget(from: string, href: string): { source: string; anchor: string } | null {
  if (URL.canParse(href)) return null;
  const [file, anchor = ''] = href.split('#').map((part) => unescape(part));
  return { source: file === '' ? from : posix.join(posix.dirname(from), file), anchor };
}

/** Markdown links to a lab by the address of `npm start`. The site keeps only its fragment, such as `#/raft`. */
export const playgroundFragment = (href: string): string | undefined =>
  /^http:\/\/127\.0\.0\.1:\d+\/(#\/.*)$/.exec(href)?.[1];
