/** Revisions, which distinguish moments of this version from those of other versions. */
import { murmur3 } from '../../kernel/shared/hash';
import { GUEST_REVISION } from '../../nodes/own-code/guest/program';
import type { Guide } from './guides/guide';
import type { Lab } from '../lab/types';

/**
 * Must grow by one when the same scenario, seed and inputs give another trace hash than before. A test checks this.
 */
export const ENGINE_REVISION = 3;

/**
 * Revision of a lab: eight hexadecimal digits that change with all data on which its runs depend. Positions of cards,
 * titles and the pace are not included, and neither is the seed, because a moment has its own seed.
 */
export function labRevision({ scenario, invariants }: Pick<Lab, 'scenario' | 'invariants'>): string {
  const { nodes, links, warmUpSec, zoneLatencyMs, programs } = scenario;
  const parts = nodes.map(
    ({
      at: _,
      part: _part,
      note: _note,
      guessed: _guessed,
      managed: _managed,
      spareZones: _spare,
      ...node
    }) => node,
  );
  const code = Object.entries(programs ?? {}).map(([name, one]) => [
    name,
    one.language,
    one.source,
    GUEST_REVISION,
  ]);
  return digitsOf([parts, links, warmUpSec, invariants, ...(zoneLatencyMs ? [zoneLatencyMs] : []), ...code]);
}

/**
 * Revision of a guide: eight hexadecimal digits that change with its runs, tasks and answers, on which the verdict on
 * a result depends. Its words are not included.
 */
export function guideRevision({ stops }: Guide): string {
  const parts = stops.map(({ run, atSec, task, question, goal }) => [
    run,
    atSec,
    task?.does,
    question?.answers.map(({ when }) => when.map((fact) => ({ ...fact, says: undefined }))),
    ...(goal ? [goal.fromSec, goal.aims.map(({ says: _, ...aim }) => aim), goal.knobs, goal.most] : []),
  ]);
  return digitsOf(parts);
}

/** Eight hexadecimal digits that change with the data. */
export function digitsOf(data: unknown): string {
  return murmur3(JSON.stringify(data)).toString(16).padStart(8, '0');
}
