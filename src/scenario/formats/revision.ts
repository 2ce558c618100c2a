/** Revisions, which distinguish moments of this version from those of other versions. */
import { murmur3 } from '../../kernel/shared/hash';
import { GUEST_REVISION } from '../../nodes/own-code/guest/program';
import type { Guide } from './guides/guide';
import type { Lab } from '../lab/types';

/** Grows by one in a release that changes a default or the meaning of a value. `migrations/run-steps.ts` has its step. */
export const ENGINE_REVISION = 4;

/** The first engine revision that is part of a lab's revision and of a guide's mark. Before it, defaults never changed. */
export const FIRST_HASHED_ENGINE = 4;

/**
 * Revision of a lab: eight hexadecimal digits that change with its scenario, its invariants and the engine revision.
 * Positions of cards, titles and the pace are not included, and neither is the seed, because a moment has its own seed.
 * @param made the revisions of the engine and of the runtime for user code, to get the digits of an older release
 */
export function labRevision(
  { scenario, invariants }: Pick<Lab, 'scenario' | 'invariants'>,
  made = { engine: ENGINE_REVISION, guest: GUEST_REVISION },
): string {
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
    made.guest,
  ]);
  const zones = zoneLatencyMs ? [zoneLatencyMs] : [];
  const engine = made.engine >= FIRST_HASHED_ENGINE ? [made.engine] : [];
  return digitsOf([parts, links, warmUpSec, invariants, ...zones, ...code, ...engine]);
}

const RELEASE_1 = { engine: 3, guest: [1, '4dc2ff0d'] } as const;

/**
 * Tells whether a run was made with this scenario. An exercise has no released revisions, since its scenario holds the
 * user's code, so the digits that release 1 gave it count too.
 */
export function isRevisionOf(lab: Pick<Lab, 'scenario' | 'invariants'>, revision: string): boolean {
  if (revision === labRevision(lab)) return true;
  return lab.scenario.programs !== undefined && revision === labRevision(lab, RELEASE_1);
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
