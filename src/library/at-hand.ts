/**
 * All labs, kinds and invariants, loaded with the library: so `run` need not wait. The command line starts anew for each
 * run, and does not import this.
 */
import type { AnyNodeKind } from '../kernel/node/contract';
import type { AnyInvariant } from '../kernel/invariants/invariant';
import { revisionName } from '../labs/index';
import { asReleased } from '../run/shared/released-lab';
import { labIdOf } from '../labs/outages/index';
import type { ReleasedLab } from '../labs/released';
import { loadTools } from '../nodes/own-code/guest/tools-in-node';
import type { Catalogue } from '../scenario/model/catalogue';
import type { Lesson } from '../scenario/lab/lesson';
import { ownLab } from '../scenario/lab/own-lab';
import type { Lab } from '../scenario/lab/types';
import type { Scenario } from '../scenario/system/types';
import { labSubject, noSuchLab, splitName, type Subject } from './subject';
import { withVariant } from './variant';

const kinds = import.meta.glob<AnyNodeKind>('../nodes/*/*/display.ts', { eager: true, import: 'displayed' });
const invariants = import.meta.glob<AnyInvariant>(['../nodes/*/invariants/*.ts', '!**/*.test.ts'], {
  eager: true,
  import: 'invariant',
});
const labs = import.meta.glob<Lab | undefined>(['../labs/*/lab.ts', '../labs/outages/*/lab.ts'], {
  eager: true,
  import: 'lab',
});
const lessons = import.meta.glob<Lesson | undefined>('../labs/*/lesson.ts', {
  eager: true,
  import: 'lesson',
});
const released = import.meta.glob<ReleasedLab | undefined>(
  ['../labs/*/released/*.json', '../labs/outages/*/released/*.json'],
  {
    eager: true,
    import: 'default',
  },
);

loadTools();

const kindsByName = new Map(Object.values(kinds).map((kind) => [kind.kind, kind]));
const invariantsById = new Map(Object.values(invariants).map((invariant) => [invariant.id, invariant]));

export const wholeCatalogue: Catalogue = {
  kind: (name) => kindsByName.get(name),
  kindNames: [...kindsByName.keys()],
  invariant: (id) => invariantsById.get(id),
};

export function lessonOf(labId: string): Lesson | null {
  return lessons[`../labs/${labId}/lesson.ts`] ?? null;
}

export function labOf(labId: string): Lab | null {
  return labs[`../labs/${labIdOf(labId)}/lab.ts`] ?? null;
}

/** A lab by its name, as it is today or in a released revision. */
export function labCalled(name: string, variant?: string): Subject {
  const { id, revision = '' } = splitName(name);
  const folder = `../labs/${labIdOf(id)}`;
  const lab = labs[`${folder}/lab.ts`];
  if (!lab || /@.*@/.test(name)) throw noSuchLab(name);
  const stored = released[`${folder}/released/${revisionName(revision)}.json`];
  const subject = labSubject(name, lab, stored ? asReleased(labIdOf(id), lab, revision, stored) : null);
  return withVariant(subject, lab, lessonOf(id), variant);
}

/** The invariants that a scenario has from the lab of which it is a copy. */
export function invariantsOfCopy(scenario: Scenario): readonly string[] {
  return ownLab(scenario, labs[`../labs/${scenario.copyOf ?? ''}/lab.ts`]).invariants;
}
