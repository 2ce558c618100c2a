import { expect, it } from 'vitest';
import type { Report } from '../findings';
import { concludeSensitivity, describeVariation } from './words';

it('names the tie that a guess ends, in the summary and in the row', () => {
  const doubled = { value: 8, weakest: ['db'], tipsPerSec: null, isOverloaded: false };
  const named = { target: 'api.workers', title: 'the workers of api' };
  const guess = { ...named, value: 4, unit: '', halved: null, doubled, holds: false };
  const findings = { weakest: ['db', 'api'], tried: [guess], untried: [], fixed: [] };
  const conclusion = concludeSensitivity({ load: null, slo: null } as Report, findings);
  expect(conclusion.says).toEqual([
    'The weakest components, db and api, are about equally weak. The guess that was tried changes that.',
    'With the workers of api doubled, db is weaker than api.',
  ]);
  expect(describeVariation({ ...findings, ...conclusion }, guess, doubled)).toBe(
    'At 8: db is weaker than api.',
  );
});
