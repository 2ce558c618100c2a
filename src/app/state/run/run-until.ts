/** The *Run until* command: fast-forwards until a condition holds, and reports the result in a notice. */
import type { StopCondition } from '../../../protocol/messages';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from './controller';
import { dismissNotice, notify } from './store';

const US_PER_MIN = 60_000_000;
/** The possible time limits for waiting, in simulated minutes. */
export const LIMITS_IN_MINUTES = [1, 10, 60] as const;
export const DEFAULT_LIMIT_MIN = 10;
/** After this time, the page shows that it is running, with a button to stop. */
const NOTICE_AFTER_MS = 500;

/**
 * Runs until something happens, and reports it.
 * @param conditionText the awaited event: `s1 gets a message`
 */
export async function runUntil(
  until: StopCondition,
  conditionText: string,
  limitMin: number = DEFAULT_LIMIT_MIN,
): Promise<void> {
  const noticeIds: number[] = [];
  const timer = setTimeout(() => {
    const stop = { title: 'Stop', run: () => void controller.tryRequest('stop', {}) };
    noticeIds.push(notify(`Running until ${conditionText}…`, 'calm', stop));
  }, NOTICE_AFTER_MS);
  const response = await controller.requestSeek('runTo', { until, withinUs: limitMin * US_PER_MIN }, false);
  clearTimeout(timer);
  for (const id of noticeIds) dismissNotice(id);
  if (!response) return;
  const { outcome, says, position } = response;
  if (outcome === 'there') {
    // The trace names a state by its id, while `conditionText` has its label.
    const event = says === '' || until.kind === 'mode' ? conditionText : says;
    const what = until.kind === 'time' ? '' : `: ${event}`;
    notify(`Stopped at ${formatMoment(position.us)}${what}.`);
  } else if (outcome === 'missed') {
    const span = limitMin === 1 ? 'the next minute' : `the next ${limitMin} minutes`;
    notify(
      `Not reached in ${span} of simulated time: ${conditionText}. The run is back where it was.`,
      'warn',
    );
  } else notify(`Stopped at ${formatMoment(position.us)}, before ${conditionText}.`);
}
