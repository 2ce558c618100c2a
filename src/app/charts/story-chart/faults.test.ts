import { expect, it } from 'vitest';
import type { Clip } from '../../../protocol/messages';
import { bandsFor } from './faults';

const fault = (action: string, target: string, atUs: number, endsAtUs: number | null): Clip => ({
  input: { id: '', atUs, untilUs: null, action, target, args: [], muted: false },
  words: '',
  lasts: true,
  endsAtUs,
  closedEarly: false,
});

it('a restart gets no band: it is the end of another one', () => {
  const crash = { ...fault('crash', 's2', 5, 8), closedEarly: true };
  const restart = fault('restart', 's2', 8, 8);
  const knob = fault('set', 's2.workers', 8, null);
  expect(bandsFor([crash, restart, knob])).toEqual([crash, knob]);
  expect(bandsFor([restart])).toEqual([restart]);
});
