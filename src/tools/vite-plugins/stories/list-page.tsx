/** The essays, and all stories by family. */
import { COURSE } from '../../../labs/routes';
import { wordsOf } from '../../../scenario/lab/story';
import { FAMILIES } from '../../../scenario/lab/types';
import { LIST, rootFrom, type Content } from './content';
import { Frame } from './frame';
import { labLink, outageLink } from './links';
import { OUTAGES } from './outage-page';
import { Cards, Contents, Section } from './parts';

export function ListPage({ content: { labs, outages, site } }: { content: Content }) {
  const root = rootFrom(LIST);
  const description = `${labs.length} patterns of distributed systems and ${outages.length} real outages: what breaks, what fixes it, and the trade-off.`;
  const essays = COURSE.flatMap((id) =>
    labs.flatMap(({ card, essay }) =>
      card.id === id && essay
        ? { ...labLink(root, card), title: wordsOf(essay.title), says: `An essay on the lab ${card.title}.` }
        : [],
    ),
  );
  const groups = [
    { title: 'Start here', links: essays },
    ...FAMILIES.map(({ id, title }) => ({
      title,
      links: labs.filter(({ card }) => card.family === id).map(({ card }) => labLink(root, card)),
    })),
    { title: OUTAGES, links: outages.map(({ outage }) => outageLink(root, outage)) },
  ];
  return (
    <Frame path={LIST} site={site} title="Stories of distributed systems" description={description}>
      <div className="broad">
        <header className="lead">
          <h1>Stories</h1>
          <p>{description} Each diagram is drawn from a run of the simulator.</p>
          <Contents titles={groups.map(({ title }) => title)} />
        </header>
        {groups.map(({ title, links }) => (
          <Section key={title} title={title}>
            <Cards links={links} />
          </Section>
        ))}
      </div>
    </Frame>
  );
}
