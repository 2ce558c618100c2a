/** The page of `docs/reference/` that lists all labs and their variants from A to Z. */
import { PORT } from '../../library/options';
import { labEntries, type LabEntry } from '../index';
import { loadLesson } from '../lessons';
import type { Page } from './reference';

const INTRO =
  'Patterns are in bold, and each variant names its pattern. A link opens it in the playground. If you read this page as a Markdown file, run `npm start` first.';

/** The site replaces this address with its own. */
const link = (title: string, path: string): string => `[${title}](http://127.0.0.1:${PORT}/#/${path})`;

async function entriesOf({ id, title, summary }: LabEntry): Promise<{ title: string; line: string }[]> {
  const variants = (await loadLesson(id))?.variants?.list ?? [];
  return [
    { title, line: `- **${link(title, id)}**: ${summary}` },
    ...variants.map((variant) => ({
      title: variant.title,
      line: `- ${link(variant.title, `${id}/variant/${variant.id}`)} (${title}): ${variant.summary}`,
    })),
  ];
}

export async function patternsPage(): Promise<Page> {
  const entries = (await Promise.all(labEntries.map(entriesOf))).flat();
  entries.sort((a, b) => a.title.localeCompare(b.title, 'en', { numeric: true }));
  const byLetter = new Map<string, string[]>();
  for (const { title, line } of entries) {
    const letter = /^[a-z]/i.test(title) ? title[0].toUpperCase() : '0–9';
    byLetter.set(letter, [...(byLetter.get(letter) ?? []), line]);
  }
  const sections = [...byLetter].flatMap(([letter, lines]) => [`## ${letter}`, lines.join('\n')]);
  return { name: 'patterns.md', title: 'Patterns from A to Z', blocks: [INTRO, ...sections] };
}
