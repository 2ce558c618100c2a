/** All files of the story pages. Pure. */
import type { ReactElement } from 'react';
import { escapeXml } from '../../../drawing/text/escape-xml';
import { termFinder } from '../../../scenario/lab/glossary';
import { OUTAGE_LAB } from '../../../scenario/system/types';
import {
  GLOSSARY,
  LIST,
  pictureName,
  PREVIEW,
  SCRIPT,
  storyPath,
  STYLES,
  type Content,
  type Files,
  type LabContent,
} from './content';
import { htmlOf } from './frame';
import { GlossaryPage } from './glossary-page';
import { labPage } from './lab-page';
import { ListPage } from './list-page';
import { OutagePage } from './outage-page';
import type { Illustrated } from './steps';

export function storyFiles(content: Content): Files {
  const files: Files = new Map([
    [STYLES, content.styles],
    [SCRIPT, content.script],
  ]);
  const paths: string[] = [];
  const addPage = (path: string, page: ReactElement): void => {
    paths.push(path);
    files.set(`${path}index.html`, htmlOf(path, page, content.styles));
  };
  const addStory = (
    labId: string,
    { steps, figures, preview, essay }: Illustrated & Pick<LabContent, 'essay'>,
    page: ReactElement,
  ): void => {
    const path = storyPath(labId);
    addPage(path, page);
    if (content.site !== null) files.set(path + PREVIEW, preview);
    for (const [id, figure] of essay ? figures : steps.entries())
      for (const room of ['wide', 'phone'] as const)
        files.set(path + pictureName(id, room), figure[room].svg);
  };
  addPage(LIST, <ListPage content={content} />);
  const find = termFinder(content.glossary);
  const uses = content.labs.map((one) => {
    const linked = new Set<string>();
    addStory(one.card.id, one, labPage(one, content, { find, linked }));
    return { card: one.card, linked };
  });
  for (const one of content.outages)
    addStory(OUTAGE_LAB + one.outage.id, one, <OutagePage one={one} content={content} />);
  const usersOf = (id: string) => uses.filter(({ linked }) => linked.has(id)).map(({ card }) => card);
  addPage(GLOSSARY, <GlossaryPage content={content} usersOf={usersOf} />);
  return new Map([...files, ...forCrawlers(content.site, [...new Set(['', ...paths, ...content.manual])])]);
}

/** A sitemap may only have absolute addresses, and crawlers read `robots.txt` only at the root of a host. */
function forCrawlers(site: string | null, paths: readonly string[]): Files {
  if (site === null) return new Map();
  const urls = paths.map((path) => `  <url><loc>${escapeXml(site + path)}</loc></url>\n`);
  const sitemap = `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${urls.join('')}</urlset>
`;
  const files: Files = new Map([['sitemap.xml', sitemap]]);
  if (new URL(site).pathname === '/')
    files.set('robots.txt', `User-agent: *\nAllow: /\n\nSitemap: ${site}sitemap.xml\n`);
  return files;
}
