import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Trial } from '../../../exercises/shared/types';
import { saveFailure, loadCode, loadFailures } from './drafts';

const stored = new Map<string, string>();

beforeEach(() => {
  stored.clear();
  vi.stubGlobal('localStorage', {
    getItem: (name: string) => stored.get(name) ?? null,
    setItem: stored.set.bind(stored),
  });
});
afterEach(() => {
  vi.unstubAllGlobals();
});

const trial = (seed: number): Trial => ({
  seed,
  inputs: [
    { id: 'i1', action: 'crash', target: 'n2', args: [], atUs: 1_234_567, untilUs: 1_244_568, muted: false },
  ],
});

it('keeps the newest five failures to the microsecond, one for a seed', () => {
  for (const seed of [1, 2, 3, 4, 5, 6, 4]) saveFailure('ids', trial(seed));
  expect(loadFailures('ids')).toEqual([4, 6, 5, 3, 2].map(trial));
});

it.each(['{', '[]', '{"$version":1,"source":7,"runs":[null,{"seed":1,"faults":["?"]}]}'])(
  'takes the damaged %s as nothing',
  (text) => {
    for (const slot of ['draft', 'failures']) stored.set(`faultline.code.ids.${slot}`, text);
    expect([loadCode('ids'), loadFailures('ids')]).toEqual([null, []]);
  },
);
