/** Says why requests of an own system fail before any fault, or a backlog grows. */
import { formatDuration } from '../kernel/shared/time';
import { hasFailedLately, RECENT_FAILURE_US, describeOngoingFailures } from '../run/why/without-fault/index';
import { MIN_GROWTH } from '../run/why/without-fault/backlog';
import type { RunSummary } from '../run/metrics/view';
import type { SweepPlan } from '../run/shared/sweep/sweep-plan';
import { textOf } from '../run/shared/narration-parts';
import type { Catalogue } from '../scenario/model/catalogue';
import { advanceLightly, lightSession } from './narrated-run';

/** The run is made a second time. After this time it ends as soon as there is something to explain. */
const ENOUGH_US = 12 * RECENT_FAILURE_US;

/** Whether messages wait in a queue or a topic at the end of a run. */
export function hasBacklog({ metrics }: RunSummary): boolean {
  return Object.entries(metrics).some(
    ([name, metric]) => name.endsWith('.waiting') && 'last' in metric && metric.last >= MIN_GROWTH.messages,
  );
}

export function failingIn(catalogue: Catalogue, plan: SweepPlan): string | null {
  const endUs = Math.min(plan.untilUs, ...plan.inputs.map(({ atUs }) => atUs - 1));
  const session = lightSession(catalogue, plan);
  let lastUs = 0;
  while (session.playheadUs < endUs && (lastUs === 0 || session.playheadUs < ENOUGH_US)) {
    advanceLightly(session, Math.min(endUs, session.playheadUs + RECENT_FAILURE_US));
    if (hasFailedLately(session, session.playheadUs)) lastUs = session.playheadUs;
  }
  // A backlog shows best at the end.
  if (lastUs === 0) lastUs = session.playheadUs;
  else session.seek(lastUs);
  const parts = describeOngoingFailures(session, lastUs);
  if (!parts || lastUs === plan.untilUs) return parts && textOf(parts);
  const when = lastUs === endUs ? 'Before the first input' : `At ${formatDuration(lastUs)}`;
  return `${when}, ${textOf(parts).replace(/^./, (letter) => letter.toLowerCase())}`;
}
