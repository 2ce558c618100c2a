import { describe, expect, it } from 'vitest';
import { lab } from '../../../labs/load-balancing/lab';
import { smallMoment } from '../../../scenario/testing/moments';
import { describeDraft, describeMoment, momentPhrases } from './words';

describe('a moment in words', () => {
  it('says where it is and what it holds', () => {
    expect(describeMoment('Load balancing', smallMoment)).toBe(
      'Load balancing at 4.123 s, seed 7, 1 setting changed, 2 faults or changes, 2 branches, 1 bookmark',
    );
  });

  it('says nothing of what is not there', () => {
    const [trunk] = smallMoment.log.branches;
    const log = { branches: [{ ...trunk, inputs: [] }], current: 'b0' };
    expect(momentPhrases({ ...smallMoment, knobs: {}, log })).toEqual([
      'at 4.123 s',
      'seed 7',
      'no faults or changes',
    ]);
    expect(momentPhrases({ ...smallMoment, scenario: lab.scenario })).toContain(
      `the system “${lab.scenario.title}”`,
    );
  });

  it('says when it was kept, with the day when that was another', () => {
    const noon = new Date(2024, 4, 3, 12, 40).getTime();
    const draft = { moment: smallMoment, savedAtMs: noon };
    expect(describeDraft(draft, noon + 60_000)).toMatch(/^Your run of 12:40 is saved: at 4\.123 s, .*\.$/);
    expect(describeDraft(draft, noon + 86_400_000)).toMatch(/^Your run of 12:40 on May 3 is saved:/);
  });
});
