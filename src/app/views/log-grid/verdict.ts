/** Summarises a cluster's logs in one sentence: a safety violation, a lost quorum or a successful failover. Pure. */
import { counted } from '../../../scenario/wording';
import type { ElectionPicture } from '../../../nodes/serving/view';
import type { NodeClash } from '../cluster/use-clashes';
import { entryOf, leaderOf, rivalOf, type NodeLog } from './logs';

export interface LogVerdict {
  text: string;
  tone: 'good' | 'warn' | 'bad';
}

/**
 * Describes a safety violation: two entries committed at one index, or a log with its leader's entries out of order.
 */
function breachOf(logs: readonly NodeLog[], shown: readonly number[]): string | undefined {
  const leader = leaderOf(logs);
  const leads = (log: NodeLog): number => Number(log.followers.length > 0);
  const sorted = logs.toSorted((a, b) => leads(b) - leads(a));
  const held = sorted.flatMap((log) =>
    log.entries.flatMap((entry) => (shown.includes(entry.index) ? [{ log, entry }] : [])),
  );
  for (const { log, entry } of held.sort((a, b) => a.entry.index - b.entry.index)) {
    const { index, epoch, short } = entry;
    const rival = rivalOf(log, entry, sorted);
    if (rival && leads(log) + leads(rival) === 2)
      return `Two leaders committed different entries. Place ${index} has ${short} and ${entryOf(rival, index)?.short ?? ''}.`;
    if (rival) return `${log.id} and ${rival.id} have committed different entries at place ${index}.`;
    const right = entryOf(leader, index);
    if (leader && right?.epoch === epoch && right.short !== short)
      return `${log.id} did not check for gaps: it has ${short} where the leader ${leader.id} has ${right.short}.`;
  }
  return undefined;
}

/**
 * Null while there is nothing to report.
 * @param shown the visible indices
 */
export function verdictOf(
  logs: readonly NodeLog[],
  election: ElectionPicture | null,
  shown: readonly number[],
  clash?: NodeClash,
): LogVerdict | null {
  if (!election) return null;
  if (clash?.skipped) {
    const { late, count } = clash.skipped;
    const after = counted(count, 'entry', 'entries');
    return { text: `No check for gaps: ${clash.id} stored ${after} after a gap at ${late}.`, tone: 'bad' };
  }
  const breach = breachOf(logs, clash && shown.includes(clash.at) ? [clash.at] : shown);
  if (breach) return { text: breach, tone: 'bad' };
  const running = logs.filter(({ isUp }) => isUp).length;
  const needs = election.counts.at(0)?.needs ?? 0;
  if (running < needs) {
    const few = `Only ${running} of ${logs.length} ${running === 1 ? 'runs' : 'run'}`;
    return { text: `${few}, and ${needs} are needed. No new entry can be committed.`, tone: 'warn' };
  }
  const leader = leaderOf(logs);
  const former = election.voters.find(({ instead }) => instead?.why.startsWith('led '));
  if (leader?.epoch !== election.epoch || !former || leader.commitIndex === 0) return null;
  return { text: `${leader.id} has taken over from ${former.id}, and the log goes on.`, tone: 'good' };
}
