/** Chooses the failures of a report that need a fix, and the candidates for each. */
import { takesDown } from '../../../kernel/shared/input';
import { costOf } from '../../../builder/cost';
import { breachOf, fitToChallenge, type Limits } from '../../../builder/limits';
import { cardOf } from '../../../scenario/cards/cards';
import { faultOf } from '../failures';
import type { Failure, Report } from '../findings';
import type { Trial } from '../jobs';
import type { Candidate, System } from './ideas';
import { needsFix, scoreOf } from './outcome';
import { candidatesFor } from './remedies';
import { zoneCandidatesFor } from './zones';

/** A slow component is fixed before a lost one only when it has four times the impact. */
const SLOW_WEIGHT = 1 / 4;

/** A failure to find fixes for. */
export interface FixTarget {
  /** The name of the component or zone that fails. */
  part: string;
  title: string;
  fault: NonNullable<Trial['fault']>;
  /** The row of the report. Null for an overload, which has no row and is measured first. */
  row: Failure | null;
  /** For an overload, the factor by which the capacity must grow; else null. */
  capacityFactor: number | null;
}

export const isLoss = ({ fault }: FixTarget): boolean => takesDown(fault.action);

/** An overload first, and then the failures, the worst first. */
export function targetsOf(report: Report): FixTarget[] {
  const { failures, load } = report;
  const weight = (one: Failure): number => scoreOf(one) * (one.fault === 'slow' ? SLOW_WEIGHT : 1);
  const rows = failures
    .filter((row) => needsFix(row, report))
    .sort((a, b) => weight(b) - weight(a))
    .map((row): FixTarget => ({
      part: row.part,
      title: row.title,
      fault: faultOf(row),
      row,
      capacityFactor: null,
    }));
  const bottleneck = load?.full.at(0);
  if (!load || bottleneck === undefined || load.times[1] >= 1) return rows;
  const title = `${bottleneck} ${load.fallsBehind ? 'falls behind' : 'is overloaded'}`;
  const fault = { action: 'spike', factor: 1 } as const;
  return [{ part: bottleneck, title, fault, row: null, capacityFactor: 1 / load.times[0] }, ...rows];
}

/** @returns the candidates that a challenge's limits allow, or a sentence that explains why there are none */
export function allowedCandidates(system: System, target: FixTarget, limits?: Limits): Candidate[] | string {
  const { kinds, scenario } = system;
  const { part, title, row, capacityFactor: needs } = target;
  const card = cardOf(scenario, part);
  const losesWrites = (row?.incident.lostWrites[1] ?? 0) > 0;
  const all = card
    ? candidatesFor({ ...system, card, isLost: isLoss(target), needs, losesWrites })
    : zoneCandidatesFor(system, part);
  const allowed = all
    .filter((one) => !limits || breachOf(kinds, limits, scenario, one.scenario) === null)
    .map((one) => ({ ...one, scenario: fitToChallenge(limits, one.scenario) }));
  if (allowed.length === 0) return `The report knows no fix for when ${title}.`;
  const budget = Math.max(limits?.budget ?? Infinity, costOf(scenario));
  const affordable = allowed.filter((one) => costOf(one.scenario) <= budget);
  return affordable.length > 0 ? affordable : `The budget allows no fix for when ${title}.`;
}
