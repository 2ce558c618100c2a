import { describe, expect, it } from 'vitest';
import { onOff } from '../../../kernel/shared/params';
import { lesson } from '../../../labs/work-queue/lesson';
import { candidateAims, describeGoal, suggestGoals, solveGoal } from './goals';

describe('the goals of the maker', () => {
  it('begin with one that the run misses, and leave out requests where there are none', () => {
    const aims = candidateAims(lesson, []);
    const said = (figures: number[]) => suggestGoals(aims, figures).map((offer) => describeGoal(offer.aims));
    expect(said([3, 50, 200, 4])[0]).toBe('No request may fail or hang.');
    expect(said([0, 50, 200, 4])[0]).toBe('Zero jobs lost.');
    expect(said([0, 0, 0, 4])).toEqual(['Zero jobs lost.']);
  });

  it('say what may happen, and not what has happened', () => {
    expect(describeGoal([{ ...candidateAims(null, [])[0], atMost: 3 }])).toBe(
      'At most 3 requests may fail or hang.',
    );
  });

  it.each([
    [Infinity, { 'n.a': true, 'n.c': true }, true],
    [1, { 'n.a': true }, false],
  ])('are searched knob by knob, with at most %d', async (most, knobs, isMet) => {
    const spec = onOff({ title: '', help: '', default: false });
    const best = await solveGoal({
      aims: [{ says: '', metric: '*', stat: 'failed', atMost: 0 }],
      fixKnobs: {},
      maxChanges: most,
      knobsWith: (turned) =>
        ['n.a', 'n.b', 'n.c'].map((target) => ({ target, spec, value: turned[target] ?? false })),
      evaluate: (turned) => {
        const failed = (turned['n.a'] ? 0 : 5) + (turned['n.c'] ? 0 : 2);
        return Promise.resolve({ isMet: failed === 0, figures: [failed], hung: 0, refusal: null });
      },
    });
    expect([best?.knobs, best?.judged.isMet]).toEqual([knobs, isMet]);
  });
});
