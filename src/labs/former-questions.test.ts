/** An answer that is stored under former words must find its question. */
import { expect, it } from 'vitest';
import { storyOf } from '../tools/vite-plugins/story';
import type { StoryNode } from '../scenario/lab/story';
import { FORMER_QUESTIONS } from './former-questions';

const stories = import.meta.glob<string>('./*/story.md', { query: '?raw', import: 'default', eager: true });

function wordsOf(nodes: readonly StoryNode[]): string {
  return nodes
    .map((node) => (typeof node === 'string' ? node : 'inner' in node ? wordsOf(node.inner) : ''))
    .join('');
}

it.each(Object.entries(FORMER_QUESTIONS))('%s: former words lead to a question of today', (id, table) => {
  const asked = storyOf(stories[`./${id}/story.md`])
    .sections.flatMap(({ questions }) => questions)
    .map(({ question }) => wordsOf(question));
  for (const [former, today] of Object.entries(table)) {
    expect(asked).toContain(today);
    expect(asked).not.toContain(former);
  }
});
