/** What the narration says while a scheduler, or a node that it needs, is gone. */
import { stateOf } from '../../../kernel/index';
import type { DowntimeContext, FaultContext } from '../../display/index';
import { listed, runningCount } from '../../wording/phrases';
import { JOB_STORE, RESULT_STORAGE, SCHEDULER } from '../kinds';
import type { SchedulerContext, SchedulerState } from './state';

function countAt({ nodes, count }: DowntimeContext, kind: string, metric: string): number {
  return nodes.reduce((sum, node) => sum + (node.kind === kind ? count(node, metric) : 0), 0);
}

/** What the time without a leader has cost; empty for nothing. */
function costOf(absence: DowntimeContext): string {
  const missed = countAt(absence, JOB_STORE, 'missed');
  const stale = countAt(absence, RESULT_STORAGE, 'staleReads');
  return listed([
    ...(missed > 0 ? [`${runningCount(missed, 'run was', 'runs were')} missed`] : []),
    ...(stale > 0 ? [`${runningCount(stale, 'read')} got stale results`] : []),
  ]);
}

export function whileGone(absence: DowntimeContext): string | null {
  const { gone, nodes, count } = absence;
  const others = nodes.filter((node) => node.id !== gone.id && stateOf(node, SCHEDULER) !== null);
  if (others.length === 0) return 'no other scheduler runs, so no job is launched';
  const leader = others.find(({ mode }) => mode === 'holding');
  if (leader === undefined) {
    // The others may be waiting for the lock service instead.
    if (nodes.some(({ id, up }) => id === gone.params.locks && !up)) return null;
    const stale = countAt(absence, RESULT_STORAGE, 'staleReads') > 0 ? ', and users read stale results' : '';
    return `no other scheduler can become leader until its lease expires. No job is launched${stale}`;
  }
  if (count(leader, 'leasesGot') === 0) return null;
  const cost = costOf(absence);
  return `its lease has expired, and {${leader.id}} is leader now${cost && `. In the gap, ${cost}`}`;
}

export function whenBack(absence: DowntimeContext): string | null {
  const cost = costOf(absence);
  return cost === '' ? null : `before that, ${cost}`;
}

export function explains({
  state,
  params,
  it,
  isGone,
}: FaultContext<SchedulerState, SchedulerContext['params']>): string | null {
  if (!isGone || it !== params.queue || !state?.lanes) return null;
  return '{me} cannot launch runs, and retries each minute. The runs will be late, or missed';
}
