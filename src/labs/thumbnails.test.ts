import { expect, it } from 'vitest';
import { labEntries } from './index';
import { releasedLabIds } from './testing/open-lab';
import { thumbnail as ofTemplate } from './testing/template/thumbnail';
import { thumbnailOf } from './thumbnails';

it('every lab has a thumbnail, and a released lab one of its own', () => {
  expect(labEntries.filter(({ id }) => thumbnailOf(id).length === 0)).toEqual([]);
  const drawings = [ofTemplate, ...releasedLabIds.map(thumbnailOf)];
  expect(new Set(drawings.map((one) => JSON.stringify(one))).size).toBe(drawings.length);
});

it('every lab has a question of its own', () => {
  expect(new Set(labEntries.map(({ question }) => question)).size).toBe(labEntries.length);
});

it('every shape of a lab has numbers for its places, and a colour of the theme', () => {
  const wrong = labEntries.filter(({ id }) =>
    thumbnailOf(id)
      .flat()
      .some(({ d, fill, stroke = fill }) => /NaN|undefined/.test(d + stroke) || !stroke.startsWith('var(--')),
  );
  expect(wrong.map(({ id }) => id)).toEqual([]);
});
