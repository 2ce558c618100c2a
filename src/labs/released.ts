/** The released revisions of all labs and outages, by path. Only moments of an earlier revision need this list. */
import type { ReleasedVariants } from '../scenario/lab/released-variants';
import type { Lab } from '../scenario/lab/types';

export const released = import.meta.glob<ReleasedLab>(
  ['./*/released/*.json', './outages/*/released/*.json'],
  { import: 'default' },
);

/** The parts of a lab that runs of an earlier revision need. Every parameter has its value in the scenario. */
export interface ReleasedLab extends Pick<Lab, 'scenario' | 'invariants'> {
  /** The engine revision of its release. */
  engine?: number;
  variants?: ReleasedVariants;
}
