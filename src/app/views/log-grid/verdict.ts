/** Summarises a cluster's logs in one sentence: a safety violation, a lost quorum or a successful failover. Pure. */
import { counted } from '../../../scenario/wording';
import type { ElectionPicture } from '../../../nodes/serving/view';
import type { NodeLogConflict } from '../cluster/use-log-conflicts';
import { entryOf, leaderOf, findConflictingLog, type NodeLog } from './logs';

/** How the status of a crashed server begins if it was the leader, as in `led term 3`. */
const FORMER_LEADER_PREFIX = 'led ';

export interface LogVerdict {
  text: string;
  tone: 'good' | 'warn' | 'bad';
}

/**
 * Describes a safety violation: two entries committed at one index, or a log with its leader's entries out of order.
 */
function describeViolation(logs: readonly NodeLog[], shown: readonly number[]): string | undefined {
  const leader = leaderOf(logs);
  const leads = (log: NodeLog): number => Number(log.followers.length > 0);
  const sorted = logs.toSorted((a, b) => leads(b) - leads(a));
  const held = sorted.flatMap((log) =>
    log.entries.flatMap((entry) => (shown.includes(entry.index) ? [{ log, entry }] : [])),
  );
  for (const { log, entry } of held.sort((a, b) => a.entry.index - b.entry.index)) {
    const { index, epoch, short } = entry;
    const rival = findConflictingLog(log, entry, sorted);
    if (rival && leads(log) + leads(rival) === 2)
      return `Two leaders committed different entries. Index ${index} has ${short} and ${entryOf(rival, index)?.short ?? ''}.`;
    if (rival) return `${log.id} and ${rival.id} have committed different entries at index ${index}.`;
    const leaderEntry = entryOf(leader, index);
    if (leader && leaderEntry?.epoch === epoch && leaderEntry.short !== short)
      return `${log.id} did not check for gaps: it has ${short} where the leader ${leader.id} has ${leaderEntry.short}.`;
  }
  return undefined;
}

/**
 * Null while there is nothing to report.
 * @param shown the visible indices
 */
export function logVerdict(
  logs: readonly NodeLog[],
  election: ElectionPicture | null,
  shown: readonly number[],
  conflict?: NodeLogConflict,
): LogVerdict | null {
  if (!election) return null;
  if (conflict?.skipped) {
    const { late, count } = conflict.skipped;
    const after = counted(count, 'entry', 'entries');
    return { text: `No check for gaps: ${conflict.id} stored ${after} after a gap at ${late}.`, tone: 'bad' };
  }
  const violation = describeViolation(logs, conflict && shown.includes(conflict.at) ? [conflict.at] : shown);
  if (violation) return { text: violation, tone: 'bad' };
  const running = logs.filter(({ isUp }) => isUp).length;
  const needs = election.counts.at(0)?.needs ?? 0;
  if (running < needs) {
    const few = `Only ${running} of ${logs.length} ${running === 1 ? 'is up' : 'are up'}`;
    return { text: `${few}, and ${needs} are needed. No new entry can be committed.`, tone: 'warn' };
  }
  const leader = leaderOf(logs);
  const former = election.voters.find(({ instead }) => instead?.why.startsWith(FORMER_LEADER_PREFIX));
  if (leader?.epoch !== election.epoch || !former || leader.commitIndex === 0) return null;
  return { text: `${leader.id} has taken over from ${former.id}, and the log goes on.`, tone: 'good' };
}
