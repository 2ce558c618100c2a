import { expect, it } from 'vitest';
import { labEntries } from '../../../labs/index';
import { releasedLabIds } from '../../../labs/testing/open-lab';
import { DEFAULT_DRAWING, DRAWINGS } from './drawings';

it('every released lab has a thumbnail of its own, and every thumbnail has a lab', () => {
  const drawn = Object.keys(DRAWINGS);
  expect(releasedLabIds.filter((id) => !drawn.includes(id))).toEqual([]);
  expect(drawn.filter((id) => !labEntries.some((lab) => lab.id === id))).toEqual([]);
  expect(new Set(Object.values(DRAWINGS).map((one) => JSON.stringify(one))).size).toBe(drawn.length);
});

it('every lab has a question of its own', () => {
  expect(new Set(labEntries.map(({ question }) => question)).size).toBe(labEntries.length);
});

it('every shape has numbers for its places, and a colour of the theme', () => {
  const wrong = Object.entries({ ...DRAWINGS, DEFAULT_DRAWING }).filter(([, drawing]) =>
    drawing
      .flat()
      .some(({ d, fill, stroke = fill }) => /NaN|undefined/.test(d + stroke) || !stroke.startsWith('var(--')),
  );
  expect(wrong.map(([id]) => id)).toEqual([]);
});
