/** What is run: a lab, or a system of the user. */
import { labEntries } from '../labs/index';
import { outages } from '../labs/outages/index';
import type { ReleasedLab } from '../labs/released';
import type { Guide } from '../scenario/formats/guides/guide';
import type { OwnGuide } from '../scenario/formats/guides/guide-file';
import type { GuideLab } from '../scenario/formats/guides/guide-goal';
import type { Lesson } from '../scenario/lab/lesson';
import type { Moment } from '../scenario/formats/links/moment';
import type { Outcome } from '../scenario/lab/outcome';
import { labRevision } from '../scenario/formats/revision';
import { scopeOf, type SignalScope } from '../scenario/lab/signals';
import type { Lab } from '../scenario/lab/types';
import type { ChartSpec } from '../scenario/lab/chart-spec';
import type { Scenario } from '../scenario/system/types';
import { UsageError } from './usage-error';

export interface Subject {
  /** As the user gave it. */
  name: string;
  scenario: Scenario;
  invariants: readonly string[];
  outcomes: readonly Outcome[];
  /** The charts of the lab; a scenario file has none. */
  charts: readonly ChartSpec[] | null;
  /** Whose requests the signals count; by default those of all clients. */
  scope?: SignalScope;
  /** What is stored of the revision that the name has, also if that is the revision of today. */
  released?: ReleasedLab | null;
  /** The lesson that has the variants of the lab in that revision; null if that had none. Left out for other systems. */
  lesson?: Lesson | null;
  /** The settings of the variant to start with, and its id where no setting tells it apart. */
  variant?: { lab: Lab; lesson: Lesson; knobs: Moment['knobs']; id?: string };
  /** The numbers that a link to its run gives *Compare*. */
  numbers?: Moment['numbers'];
  /** The run of a recording, and whether its scenario still exists. */
  recorded?: { moment: Moment; known: boolean };
  guide?: { lab: GuideLab; guide: Guide; own: OwnGuide };
}

/** The parts of `raft` or `raft@1a2b3c4d`. */
export function splitName(name: string): { id: string; revision?: string } {
  const [id, revision] = name.split('@');
  return { id, revision };
}

export function noSuchLab(name: string): UsageError {
  return new UsageError(
    `There is no lab called ${name}; there are ${labEntries.map(({ id }) => id).join(', ')}; and the outages ${outages.map(({ id }) => id).join(', ')}.`,
  );
}

/** The scope of the charts when the page opens the lab. */
export function scopeOfLab(lab: Lab): SignalScope {
  return scopeOf(lab, lab.opening?.cards);
}

/** @param released the lab in the revision that the name has, if there is such a one */
export function labSubject(name: string, lab: Lab, released: ReleasedLab | null): Subject {
  const { id, revision } = splitName(name);
  const { scenario, invariants, outcomes = [], charts } = lab;
  const today = { name, scenario, invariants, outcomes, charts, scope: scopeOfLab(lab), released };
  if (revision === undefined || revision === labRevision(lab)) return today;
  if (released) return { ...today, scenario: released.scenario, invariants: released.invariants };
  throw new UsageError(
    `There is no revision ${revision} of ${id}. Without @${revision} it runs as it is today.`,
  );
}

export function ownSubject(name: string, scenario: Scenario, invariants: readonly string[] = []): Subject {
  return { name, scenario, invariants, outcomes: [], charts: null };
}
