/** The *Run until* command: fast-forwards until a condition holds, and reports the result in a notice. */
import type { Until } from '../../../protocol/messages';
import { formatMoment } from '../../../ui/format';
import { controller } from './controller';
import { dismissNotice, notify } from './store';

const US_PER_MIN = 60_000_000;
/** The possible time limits for waiting, in simulated minutes. */
export const LIMITS_MIN = [1, 10, 60] as const;
export const USUAL_LIMIT_MIN = 10;
/** After this time, the page shows that it is running, with a button to stop. */
const TOLD_AFTER_MS = 500;

/**
 * Runs until something happens, and reports it.
 * @param words the awaited event: `s1 gets a message`
 */
export async function runUntil(
  until: Until,
  words: string,
  limitMin: number = USUAL_LIMIT_MIN,
): Promise<void> {
  const told: number[] = [];
  const timer = setTimeout(() => {
    const stop = { title: 'Stop', run: () => void controller.look('stop', {}) };
    told.push(notify(`Running until ${words}…`, 'calm', stop));
  }, TOLD_AFTER_MS);
  const answer = await controller.travel('runTo', { until, withinUs: limitMin * US_PER_MIN }, false);
  clearTimeout(timer);
  for (const id of told) dismissNotice(id);
  if (!answer) return;
  const { outcome, says, position } = answer;
  if (outcome === 'there') {
    const what = until.kind === 'time' ? '' : `: ${says === '' ? words : says}`;
    notify(`Stopped at ${formatMoment(position.us)}${what}.`);
  } else if (outcome === 'missed') {
    const span = limitMin === 1 ? 'the next minute' : `the next ${limitMin} minutes`;
    notify(`Not reached in ${span} of simulated time: ${words}. The run is back where it was.`, 'warn');
  } else notify(`Stopped at ${formatMoment(position.us)}, before ${words}.`);
}
