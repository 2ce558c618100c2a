/** Puts each recorded row under the action that the evidence names, or under none. */
import type { Session } from '../../session';
import type { Visibility } from '../../narration/visibility';
import { isHealingAction, type UserAction } from '../actions';
import { necessaryActions } from '../record/evidence';
import { fluctuates } from '../record/meters';
import type { IncidentRecorder, Period } from '../record/recorder';
import { isDirect, isFailure, type LevelRow, type Row } from '../record/tally';

export interface Finding<R extends Row = Row> {
  row: R;
  /** The index of the period in which it was recorded. */
  period: number;
  /** The latest action without which most of it is missing; null for none. */
  owner: UserAction | null;
  /** The earlier ones. */
  accomplices: readonly UserAction[];
}

/** All that the log is written from. */
export interface Incident {
  session: Session;
  visibility: Visibility;
  recorder: IncidentRecorder;
  periods: readonly Period[];
  findings: readonly Finding[];
}

/** A level that was high already has risen if it has grown by this share. */
const MIN_RISE = 0.25;
/** Fewer cases that no action explains may be a rare part of normal operation, which the baseline has missed. */
const MIN_UNEXPLAINED = 10;

/** Whether some of a row also comes about by chance, without any action. */
export function isUsual({ setup, actual: { counts } }: IncidentRecorder, row: Row): boolean {
  if (row.type === 'level')
    return (
      Object.keys(row.reasons).length === 0 &&
      fluctuates(setup.meters[row.meter], counts.levels[row.meter].usualPeak)
    );
  const isSlowSomewhere = row.type === 'requests' && row.outcome === 'slow' && row.basis === 'place';
  return isSlowSomewhere || counts.baseline.topics?.has(row.topic) === true;
}

/** The actions that the evidence names, the oldest first. */
function causesOf(recorder: IncidentRecorder, { comparisons }: Period, row: Row): UserAction[] {
  const { actions } = recorder;
  const recorded = actions.filter(({ inputs }) => inputs.some(({ id }) => id === row.fault));
  if (isDirect(row)) return recorded;
  const comparison = comparisons.get(row.topic);
  const ids = comparison ? necessaryActions(comparison, isUsual(recorder, row)) : [];
  const necessary = actions.filter(({ id }) => ids.includes(id));
  // What returns with the traffic after a healing, but has no fault behind it, is how the system is anyway.
  if (row.type !== 'reaction' && necessary.every(isHealingAction))
    return isUsual(recorder, row) ? [] : recorded;
  return necessary;
}

/** Whether a level that has not risen would have fallen to under half without an action. */
function isKeptHigh({ comparisons }: Period, { topic, base }: LevelRow, { id }: UserAction): boolean {
  const { actual = 0, without = {} } = comparisons.get(topic) ?? {};
  return id in without && 2 * (base + without[id]) < base + actual;
}

export function findingsOf(recorder: IncidentRecorder, periods: readonly Period[]): Finding[] {
  const findings: Finding[] = [];
  for (const [index, period] of periods.entries()) {
    for (const row of period.tally.rows.values()) {
      if (row.count <= 0) continue;
      if (row.type === 'level' && row.base > 0 && row.count < (1 + MIN_RISE) * row.base + 2) {
        const earlier = findings.findLast((finding) => finding.row.topic === row.topic);
        if (earlier && !isKeptHigh(period, row, recorder.actions[index]))
          findings.push({ ...earlier, row, period: index });
        continue;
      }
      const causes = causesOf(recorder, period, row);
      // With one action, what also happens without it is normal. Of several, each may be enough to cause it.
      const isUnexplained =
        index > 0 && row.count >= MIN_UNEXPLAINED && isHarm(recorder, row) && !isUsual(recorder, row);
      if (causes.length > 0 || isUnexplained || isAlwaysTold(recorder, row))
        findings.push({ row, period: index, owner: causes.at(-1) ?? null, accomplices: causes.slice(0, -1) });
    }
  }
  return findings;
}

export function isChartedFailure(row: Row): boolean {
  return isFailure(row) && row.others === '';
}

function isAlwaysTold({ setup }: IncidentRecorder, row: Row): boolean {
  if (row.type === 'growth') return setup.meters[row.meter].harm.stays === true;
  return row.type === 'violation' || isChartedFailure(row);
}

function isHarm({ setup }: IncidentRecorder, row: Row): boolean {
  return 'meter' in row ? setup.meters[row.meter].harm.to !== undefined : row.type === 'requests';
}

export function ofType<T extends Row['type']>(
  findings: readonly Finding[],
  ...types: T[]
): Finding<Extract<Row, { type: T }>>[] {
  return findings.filter((finding): finding is Finding<Extract<Row, { type: T }>> =>
    types.includes(finding.row.type as T),
  );
}

export function countOf(findings: readonly Finding[]): number {
  return findings.reduce((total, { row }) => total + row.count, 0);
}

/** The groups are in the order of their first members. */
export function groupedBy<T>(items: readonly T[], keyOf: (item: T) => string): T[][] {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return [...groups.values()];
}
