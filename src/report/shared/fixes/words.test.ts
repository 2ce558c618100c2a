import { expect, it } from 'vitest';
import { convert } from '../../../builder/edits';
import { made } from '../../../builder/testing/draw';
import { builtIn } from '../../../scenario/model/parts';
import type { FailureIncident, SloVerdict } from '../incidents/types';
import { buildScenario } from '../../testing/breaking';
import { describeDroppedSettings } from './trade-offs';
import type { Fix } from './types';
import { describeIncidentGain, describeNoFix, formatGain, unfixedNotes } from './words';

const verdict = (success: number, isCertain = true): SloVerdict => ({
  passes: success >= 0.999,
  success,
  reason: 'Why.',
  isCertain,
  isNearEdge: true,
});

function fixOf(change: Partial<Fix>, was: Partial<FailureIncident> = {}): Fix {
  const after = { lostWrites: [0, 0], remains: [0.01, 0.01], backlog: null };
  const incidents = { before: { ...after, ...was }, after };
  const [shares, slo] = [[0.03, 0.05], null];
  return { before: shares, after: shares, incidents, slo, sloBefore: slo, alsoCures: [], ...change } as Fix;
}

it('shows the measure that a fix improves', () => {
  expect(formatGain(fixOf({ after: [0.01, 0.01] }, { lostWrites: [4, 6] }))).toBe('3–5 % → 1 %');
  expect(formatGain(fixOf({}, { lostWrites: [4, 6] }))).toBe('4–6 → 0 lost writes');
  expect(formatGain(fixOf({}, { remains: [0.05, 0.07] }))).toBe('5–7 % → 1 % failed or slow at the end');
  expect(formatGain(fixOf({ sloBefore: verdict(0.96), slo: verdict(0.993) }))).toMatch(/^4 % → 0.7 % .*SLO/);
});

it.each([
  [0.9, verdict(1), 'It then passes the SLO. Why.'],
  [1, verdict(1, false), 'It still passes the SLO. Why.'],
  [0.9, verdict(0.993), 'It still misses the SLO. Why.'],
  [1, verdict(0.998, false), 'It may then miss the SLO. Why.'],
])('compares the SLO with and without a fix (%#)', (before, slo, says) => {
  expect(describeIncidentGain(fixOf({ incidents: null, sloBefore: verdict(before), slo }))).toBe(says);
});

it('joins the failures against which the same was tried', () => {
  const unmended = [
    describeNoFix('a crashes silently', ['x', 'y']),
    describeNoFix('b crashes', ['y']),
    describeNoFix('c crashes silently', ['x', 'y']),
    'Another note.',
  ];
  expect(unfixedNotes({ mends: [], unmended, untried: [] })).toEqual([
    'Nothing helps much when a or c crashes silently. Tried: x and y.',
    unmended[1],
    unmended[3],
  ]);
});

it.each(['replica', 'shard'])('names the setting that a database loses as a %s', (part) => {
  const scenario = buildScenario('clients service database clients>api api>db');
  const system = { kinds: builtIn, scenario, p99Ms: 100 };
  expect(describeDroppedSettings(system, scenario)).toEqual([]);
  expect(describeDroppedSettings(system, made(convert(builtIn, scenario, 'db', part)))).toEqual([
    'With this fix, db has no setting for Write time (30 ms), so the figures after it do not include that.',
  ]);
});
