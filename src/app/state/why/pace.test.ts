import { expect, it } from 'vitest';
import type { Replay } from '../../../protocol/messages';
import { HOLD_MS, moveMs, timeAt } from './pace';

const replay: Replay = {
  request: { number: 1, fate: 'failed' },
  question: '',
  captions: [0, 0, 1_000_000, 3_000_000].map((atUs) => ({ says: '', label: '', node: '', atUs })),
  legs: [{ link: 0, from: 'a', to: 'b', fromUs: 0, toUs: 5_000, isLost: false }],
  tries: [],
  act: null,
};

it('lasts about twelve seconds, and spends none on captions of one moment', () => {
  const moves = replay.captions.map((_, i) => moveMs(replay, i));
  expect(moves).toEqual([0, 2_500, 2_500, 0]);
  expect(moves.reduce((sum, ms) => sum + ms + HOLD_MS, 0)).toBe(13_000);
});

it('gives a short flight as much time as a long wait', () => {
  expect([0, 0.25, 0.5, 1, 2].map((share) => timeAt(replay, 1, share))).toEqual([0, 2_500, 5_000, 1e6, 1e6]);
});
