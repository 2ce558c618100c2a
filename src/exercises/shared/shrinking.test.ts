import { expect, it } from 'vitest';
import type { Input } from '../../kernel/shared/input';
import { drawMoves } from '../../run/search/moves';
import { aimOf } from './faults';
import { NO_EXTENT } from './extent';
import { shrinkFailure } from './shrinking';
import { exerciseNamed } from '../testing/checks';
import type { CheckAnswer, Failure } from './types';

const crashes = (length: number): Input[] =>
  Array.from({ length }, (_, i) => ({
    id: `f${i}`,
    atUs: i,
    untilUs: i + 1,
    action: 'crash',
    target: 'n1',
    args: [],
    muted: false,
  }));

it('tries three faults like those of a failure, when none of these can be left out', async () => {
  const moves = drawMoves(aimOf(exerciseNamed('raft')), 2);
  const end = { atUs: 5e6, events: 1_000, hash: '' };
  let best: Failure = { ...end, seed: 2, inputs: crashes(8), kind: 'answer', says: '', nodes: [], line: 0 };
  await shrinkFailure(
    best,
    moves,
    (jobs, take) => {
      jobs.some(({ moves: tried = [] }, index) => {
        const isNew = tried.some(({ forMs }) => moves.every((move) => move.forMs !== forMs));
        const failure = isNew ? { ...best, inputs: crashes(tried.length) } : null;
        const answer: CheckAnswer = {
          trial: best,
          end,
          failure,
          doubt: '',
          answered: 1,
          extent: NO_EXTENT,
          figures: [],
          warnings: [],
        };
        return take(answer, index);
      });
      return Promise.resolve();
    },
    (simpler) => (best = simpler),
  );
  expect(best.inputs.length).toBeLessThanOrEqual(3);
});
