import { expect, it } from 'vitest';
import { flawsOfMarks } from '../testing/flaws';
import { drawRace, describeRace, type Race } from './race';

const race: Race = {
  is: 'attempts',
  form: 'race',
  lanes: ['A', 'record', 'B'].map((name) => ({ name: [name], note: 'a lane' })),
  steps: [
    { does: 'waits', says: ['is delayed with plan 5', '5'] },
    { does: 'writes', says: ['plan 6', '6'], leaves: ['plan 6', '6'] },
    { does: 'overwrites', says: ['plan 5', '5'], note: ['overwrites'], leaves: ['plan 5', '5'] },
    { does: 'deletes', says: ['clean-up'], note: ['deletes 5'], leaves: ['empty'] },
    { does: 'skips', says: ['…'] },
    { does: 'fails', says: ['plan 9', '9'], note: ['no plan to replace'] },
    { does: 'repairs', says: ['operator'], note: ['by hand'], leaves: ['restored'] },
  ],
};

it.each([
  { width: 900, height: 400 },
  { width: 500, height: 250 },
  { width: 315, height: 110 },
])('draws a race in $width by $height px without a collision', (size) => {
  expect(flawsOfMarks(drawRace(race, size), size)).toEqual([]);
});

it('tells a screen reader who did what to the value', () => {
  expect(describeRace(race)).toContain('B: plan 5, overwrites, record: plan 5');
});
