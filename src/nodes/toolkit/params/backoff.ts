import { choice, real, US_PER_MS, type ParamsOf } from '../../../kernel/index';
import type { BackoffSettings } from '../../../patterns/retrying/index';

const waits = ['fixed', 'exponential', 'fullJitter', 'equalJitter', 'decorrelatedJitter'];
const growing = ['exponential', 'fullJitter', 'equalJitter', 'decorrelatedJitter'];

/** Parameters for the wait between attempts, for all nodes that repeat requests. */
export const backoffParams = {
  backoff: choice({
    title: 'Retry backoff',
    help: 'How long to wait before the next attempt.',
    options: [
      { value: 'immediate', title: 'none', help: 'no delay' },
      { value: 'fixed', title: 'fixed', help: 'always the base delay' },
      {
        value: 'exponential',
        title: 'exponential',
        help: 'the base delay, doubled after each attempt up to the cap',
      },
      { value: 'fullJitter', title: 'full jitter', help: 'a random time up to the exponential delay' },
      {
        value: 'equalJitter',
        title: 'equal jitter',
        help: 'half of the exponential delay plus a random time up to the other half',
      },
      {
        value: 'decorrelatedJitter',
        title: 'decorrelated jitter',
        help: 'a random time between the base delay and three times the last delay',
      },
    ],
    default: 'fullJitter',
    advice: [
      {
        is: ['immediate'],
        says: 'Calls that fail together are retried together, before the cause is gone.',
      },
      {
        is: ['fixed', 'exponential'],
        says: 'Without jitter, calls that fail together are retried together.',
      },
    ],
  }),
  baseMs: real({
    title: 'Base delay',
    help: 'The delay before the first retry. Full and equal jitter wait at most that long, and decorrelated jitter at least.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 200,
    low: 'a delay of zero cannot grow.',
    logScale: true,
    when: { param: 'backoff', is: waits },
    advice: [{ below: 10, says: 'The next attempt comes before most causes are gone.' }],
  }),
  capMs: real({
    title: 'Max delay',
    help: 'The longest delay between two attempts.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 5000,
    logScale: true,
    when: { param: 'backoff', is: growing },
    atLeast: { param: 'baseMs', why: 'every delay would be cut to the longest one' },
  }),
};

/** Converts the parameters to the settings of the pattern. */
export function backoffSettings({ backoff, baseMs, capMs }: ParamsOf<typeof backoffParams>): BackoffSettings {
  const baseUs = baseMs * US_PER_MS;
  return { backoff, baseUs, capUs: backoff === 'fixed' ? baseUs : capMs * US_PER_MS };
}
