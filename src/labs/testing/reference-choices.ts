/** The page of `docs/reference/` with the advice on all variants. */
import { rowsOf } from '../../compare/shared/comparison';
import { PORT } from '../../library/options';
import { adviceInMarkdown } from '../../scenario/lab/advice';
import { labEntries } from '../index';
import { loadLesson } from '../lessons';
import { openLab } from './open-lab';
import type { Page } from './reference';

async function sectionOf(id: string): Promise<string[]> {
  const lesson = await loadLesson(id);
  if (!lesson?.variants) return [];
  const { lab } = await openLab(id);
  return [
    `## ${lab.scenario.title}`,
    `[${lesson.variants.question}](http://127.0.0.1:${PORT}/#/${id}/compare)`,
    rowsOf(lesson)
      .map((variant) => `- **${variant.title}.** ${adviceInMarkdown(variant)}`)
      .join('\n'),
  ];
}

/** It has all labs, also while `FAULTLINE_LABS` limits the tests to some. */
export async function choicesPage(): Promise<Page> {
  const ids = labEntries.map(({ id }) => id).sort();
  const sections = (await Promise.all(ids.map(sectionOf))).flat();
  const intro =
    'Each question opens the lab’s comparison, where you can check the advice with your own numbers.';
  return { name: 'choices.md', title: 'Which variant to choose', blocks: [intro, ...sections] };
}
