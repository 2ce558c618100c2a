/** A talk changes the lab beneath a page that stays. What a component remembers of one lab must not reach the next. */
import type { Lab } from '../../../scenario/lab/types';
import { isInTalk, useGuide } from '../../state/guide';
import { useLab } from '../../state/run/store';

const keys = new WeakMap<Lab, number>();
let lastKey = 0;

function keyOf(lab: Lab | null): number {
  if (lab && !keys.has(lab)) keys.set(lab, ++lastKey);
  return (lab && keys.get(lab)) ?? 0;
}

/** A React key that changes with the lab of a talk's slide. */
export function useLabKey(): number {
  const isTalk = useGuide(isInTalk);
  return useLab(({ lab }) => (isTalk ? keyOf(lab) : 0));
}
