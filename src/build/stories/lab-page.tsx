/** The story of a lab as a page. */
import { Fragment, type ReactElement, type ReactNode } from 'react';
import { TITLES } from '../../exercises/titles';
import { COURSE } from '../../labs/routes';
import type { StorySection } from '../../scenario/story';
import { CODE_LAB, FAMILIES } from '../../scenario/types';
import { LIST, rootFrom, storyPath, type Content, type LabContent } from './content';
import { Frame } from './frame';
import { labLink, outageLink } from './links';
import { anchorOf, Contents, Figure, Further, Section } from './parts';
import { ALL_EXPERIMENTS, experiments, prose, withoutTerms, type Setting } from './prose';

/** The sections below which the three beats stand. The calm system, which is step 0, stands above all sections. */
const BEATS_BELOW = ['The problem', 'The idea', 'Trade-offs'];

/** The index of the section below which a step stands; -1 for the introduction. A story may lack a section. */
function sectionFor(step: number, sections: readonly StorySection[]): number {
  if (step === 0) return -1;
  const own = sections.findIndex(({ name }) => name === BEATS_BELOW[step - 1]);
  return Math.max(own, sectionFor(step - 1, sections));
}

export function labPage(one: LabContent, content: Content, terms: Setting['terms']): ReactElement {
  const { card, lab, story, steps } = one;
  const path = storyPath(card.id);
  const root = rootFrom(path);
  const setting = { root, lab: { id: card.id, experiments: lab.experiments }, terms };
  const family = FAMILIES.find(({ id }) => id === card.family)?.title ?? '';
  const figuresBelow = (section: number): ReactNode =>
    steps.map((step, index) => {
      const label = index === 0 ? step.title : `Step ${index} of ${steps.length - 1}: ${step.title}`;
      return (
        sectionFor(index, story.sections) === section && (
          <Figure key={index} {...{ step, index, label, root }} />
        )
      );
    });
  return (
    <Frame
      path={path}
      site={content.site}
      title={`${card.title}: ${card.question}`}
      description={card.summary}
      previewAlt={`A run of the lab ${card.title}.`}
    >
      <article>
        <header className="lead">
          <p className="kicker">
            <a href={`${root}${LIST}#${anchorOf(family)}`}>{family}</a>
          </p>
          <h1>{card.title}</h1>
          <p className="question">{card.question}</p>
          <p>{card.summary}</p>
          <p className="ways">
            <a className="button primary" href={`${root}#/${card.id}`}>
              Open the lab
            </a>
          </p>
          <Contents titles={[...story.sections.map(({ name }) => name), ALL_EXPERIMENTS]} />
        </header>
        {prose(story.intro, setting)}
        {figuresBelow(-1)}
        {story.sections.map((section, index) => (
          <Section key={section.name} title={section.name}>
            {sectionBody(section, setting)}
            {figuresBelow(index)}
          </Section>
        ))}
        <Section title={ALL_EXPERIMENTS}>{experiments(lab.experiments, setting)}</Section>
      </article>
      <FurtherFromLab {...{ card, content, root, family }} />
    </Frame>
  );
}

function sectionBody({ name, body, questions }: StorySection, setting: Setting): ReactNode {
  return (
    <>
      {name === 'Try it' && (
        <p className="note">
          A link with a triangle starts its experiment in the playground. The charts, knobs and keys that the
          text names are there too.
        </p>
      )}
      {prose(body, setting)}
      {questions.map(({ question, answer }, index) => (
        <Fragment key={index}>
          <h3 className="asks">{prose(question, withoutTerms(setting))}</h3>
          {prose(answer, setting)}
        </Fragment>
      ))}
    </>
  );
}

interface FurtherProps extends Pick<LabContent, 'card'> {
  content: Content;
  root: string;
  /** The title of the lab's family. */
  family: string;
}

function FurtherFromLab({ card, content, root, family }: FurtherProps) {
  const cards = content.labs.map((lab) => lab.card);
  const beside = (by: number) => {
    const other = cards.find(({ id }) => id === COURSE[COURSE.indexOf(card.id) + by]);
    return other && labLink(root, other);
  };
  const lists = {
    'It really happened': content.outages
      .filter(({ outage }) => [...outage.patterns, ...outage.cures].includes(card.id))
      .map(({ outage }) => outageLink(root, outage)),
    'Write it yourself': TITLES.filter(({ lab }) => lab === card.id).map(({ id, title }) => ({
      href: `${root}#/${CODE_LAB}${id}`,
      title,
      says: 'An exercise in the playground.',
    })),
    [`More in ${family}`]: cards
      .filter((other) => other.family === card.family && other !== card)
      .map((other) => labLink(root, other)),
  };
  return <Further lists={lists} previous={beside(-1)} next={beside(1)} />;
}
