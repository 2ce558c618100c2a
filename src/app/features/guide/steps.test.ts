import { expect, it } from 'vitest';
import type { Stop } from '../../../scenario/formats/guides/guide';
import { offersStep } from './steps';

function offers(
  stop: Partial<Stop>,
  after: Partial<Stop>,
  nextSec: number,
  follows: string | null = null,
): boolean {
  const stops = [
    { atSec: 1, caption: '', ...stop },
    { atSec: 2, caption: '', ...after },
  ];
  const next = { atUs: nextSec * 1e6, node: null, parts: [], letter: null };
  return offersStep({ id: 'tour', title: '', stops }, 0, { next, follows });
}

it('offers no step that lies behind the next stop of the same run', () => {
  expect([1.5, 2, 2.1].map((sec) => offers({ step: true }, {}, sec))).toEqual([true, true, false]);
  expect(offers({ step: true }, { run: {} }, 2.1)).toBe(true);
});

it('offers steps only until the named case has ended, and none beside a task', () => {
  expect(['trip 1', null].map((follows) => offers({ step: 'trip 1' }, {}, 1.5, follows))).toEqual([
    true,
    false,
  ]);
  expect(offers({ step: true, task: { says: '', does: 'heal' } }, {}, 1.5)).toBe(false);
});
