/** Rounding hides neither the difference between two operands nor a change. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { CallRecorder } from './call-recorder';

const NAMES = ['weight', 'deadlineUs', 'waitMs', 'level'];

function recorderFor(state: object = {}): CallRecorder {
  const recorder = new CallRecorder('f', 'node');
  recorder.begin(() => ['runs'], NAMES.join(' '), { level: (level) => ['', level, ' token|tokens'] });
  recorder.param(0, state, 'state');
  recorder.statement(1);
  return recorder;
}

function compared(name: string, a: number, b: number): (string | undefined)[] {
  const recorder = recorderFor();
  recorder.value(2, a, name);
  recorder.value(3, b, name);
  return [2, 3].map((probe) => recorder.call.values[probe]?.[0]);
}

it('adds only the digits that tell two operands apart', () => {
  expect(compared('level', 0.9996, 1)).toEqual(['0.9996 tokens', '1 token']);
  expect(compared('deadlineUs', 2_583_120, 2_583_340)).toEqual(['2.5831 s', '2.5833 s']);
  expect(compared('deadlineUs', 2_583_120, 2_583_120)).toEqual(['2.583 s', '2.583 s']);
  expect(compared('deadlineUs', 2_583_120, 2_590_340)).toEqual(['2.583 s', '2.59 s']);
});

it('writes close numbers differently, as operands and in a change', async () => {
  const [sizes, gaps] = [fc.integer({ min: 0, max: 1e8 }), fc.constantFrom(1, 0.01, 1e-6)];
  await fc.assert(
    fc.property(fc.constantFrom(...NAMES), sizes, gaps, (name, before, gap) => {
      const [first, second] = compared(name, before, before + gap);
      expect(first).not.toBe(second);
      const state = { [name]: before };
      const recorder = recorderFor(state);
      state[name] += gap;
      recorder.noteChanges();
      recorder.assigned('local', name, before, before + gap);
      expect(recorder.call.changes[1]).toEqual(
        [name, 'local'].map((label) => `${label}: ${first} → ${second}`),
      );
    }),
    { seed: 1 },
  );
});
