/** The files of the manual, except its script. Pure. */
import { GLOSSARY, MANUAL_STYLES, rootFrom, type Files } from '../content';
import { Frame, htmlOf } from '../frame';
import { Further, type Link } from '../parts';
import { entriesOf, entryOf, Navigation, type Entry } from './navigation';
import type { Manual, Page } from './read';
import { renderNodes } from './text';
import { elementsIn, textOf } from './tree';

/** The glossary is built with the stories, to which it links. */
const isBuiltHere = ({ path }: Page): boolean => path !== GLOSSARY;

export function manualFiles(manual: Manual, styles: string, site: string | null): Files {
  const files: Files = new Map(manual.attachments);
  const entries = entriesOf(manual);
  for (const page of [...manual.pages.values()].filter(isBuiltHere)) {
    const html = htmlOf(page.path, <ManualPage {...{ manual, entries, page, site }} />, styles);
    files.set(`${page.path}index.html`, html);
  }
  return files.set(MANUAL_STYLES, styles);
}

interface ManualPageProps {
  manual: Manual;
  entries: readonly Entry[];
  page: Page;
  site: string | null;
}

function ManualPage({ manual, entries, page, site }: ManualPageProps) {
  const entry = entryOf(entries, page);
  const order = entries.filter((one) => isBuiltHere(one.page));
  const at = order.findIndex((one) => one === entry);
  const linkTo = (to?: Entry): Link | undefined =>
    to && { href: rootFrom(page.path) + to.page.path, title: to.title };
  const opening = page.isGenerated ? undefined : elementsIn(page.nodes, 'p').at(0);
  return (
    <Frame
      path={page.path}
      site={site}
      title={page.title}
      description={textOf(opening ?? `${page.title}, in the reference of Faultline.`)}
      side={<Navigation entries={entries} page={page} version={manual.version} />}
    >
      <article>
        {entry && <p className="kicker">{entry.section}</p>}
        {renderNodes(page.nodes, { manual, page })}
      </article>
      <Further
        lists={{}}
        previous={linkTo(entry?.page === page ? order[at - 1] : entry)}
        next={linkTo(order[at + 1])}
      />
    </Frame>
  );
}
