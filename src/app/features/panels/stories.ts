/** Lazily loads a lab's story: the article in its `story.md`, which is parsed at build time. */
import type { Story } from '../../../scenario/lab/story';

const stories = import.meta.glob<Story>('../../../labs/*/story.md', { query: '?story', import: 'default' });

/** The story of a lab; null when it has none. */
export async function loadStory(labId: string): Promise<Story | null> {
  return (await stories[`../../../labs/${labId}/story.md`]?.()) ?? null;
}
