import { expect, it } from 'vitest';
import { labEntries } from '../../../labs/index';
import { DRAWINGS } from './drawings';

it('every lab has a thumbnail and a question of its own', () => {
  expect(Object.keys(DRAWINGS).sort()).toEqual(labEntries.map(({ id }) => id).sort());
  expect(new Set(Object.values(DRAWINGS).map((one) => JSON.stringify(one))).size).toBe(labEntries.length);
  expect(new Set(labEntries.map(({ question }) => question)).size).toBe(labEntries.length);
});

it('every shape has numbers for its places, and a colour of the theme', () => {
  const wrong = Object.entries(DRAWINGS).filter(([, drawing]) =>
    drawing
      .flat()
      .some(({ d, fill, stroke = fill }) => /NaN|undefined/.test(d + stroke) || !stroke.startsWith('var(--')),
  );
  expect(wrong.map(([id]) => id)).toEqual([]);
});
