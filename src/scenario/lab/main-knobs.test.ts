// @quick
import { expect, it } from 'vitest';
import type { Experiment, Lab } from './types';
import { mainKnobs } from './main-knobs';

const knobs = ['a.one', 'a.two', 'b.three', 'b.four', 'c.five', 'c.six'].map((target) => ({ target }));
const trial = (id: string, turned: Experiment['knobs']): Experiment => ({
  id,
  title: id,
  expect: '',
  untilSec: 1,
  knobs: turned,
});
const targets = (lab: Partial<Lab>): string[] =>
  mainKnobs({ knobs, experiments: [], ...lab } as Lab).map(({ target }) => target);

it('shows the knobs that a lab names, in that order', () => {
  expect(targets({ mainKnobs: ['c.six', 'a.one'] })).toEqual(['c.six', 'a.one']);
});

it('else shows those that the experiments turn most, in the order of the lab', () => {
  const experiments = [trial('x', { 'c.six': 1, 'b.four': 1 }), trial('y', { 'c.six': 2 })];
  expect(targets({ experiments })).toEqual(['a.one', 'a.two', 'b.four', 'c.six']);
});
