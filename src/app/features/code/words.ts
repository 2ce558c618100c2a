/** The sentences of the Code panel. */
import type { CodeCounts, CodeEvent, Position } from '../../../protocol/messages';
import { formatMoment, formatSpan } from '../../../drawing/text/format';

const NOT_CALLED = 'No recent call. It may take a fault, or another setting.';
const IDLE_AFTER_US = 2_000_000;

/** Null unless all counts have been zero for a while. */
export function describeIdleCounts({ sinceUs, functions }: CodeCounts, nowUs: number): string | null {
  const isCalled = Object.values(functions).some((counts) => counts?.calls);
  return isCalled || nowUs - sinceUs < IDLE_AFTER_US ? null : NOT_CALLED;
}

/** Null when the event is the one on screen. @param step the narrated step, while the user steps */
export function describeLastCall(
  call: Pick<CodeEvent, 'event' | 'atUs'> | null,
  { us, events }: Pick<Position, 'us' | 'events'>,
  step: { event: number; of?: string } | null,
): string | null {
  if (!call)
    return step?.of === undefined ? NOT_CALLED : `This step of ${step.of} calls none of these functions.`;
  if (step ? call.event === step.event : call.event === events && call.atUs === us) return null;
  const eventsAgo = (step?.event ?? events) - call.event;
  const ago =
    us > call.atUs ? formatSpan(us - call.atUs) : `${eventsAgo} ${eventsAgo === 1 ? 'event' : 'events'}`;
  return `${step ? 'Not in this step. ' : ''}Last call: ${ago} earlier, at ${formatMoment(call.atUs)}.`;
}

/** @param line null for any call */
export function describeSearch(line: number | null): string {
  return `Looking for the next ${line === null ? 'call' : `event that runs line ${line}`}…`;
}

export function describeMiss(line: number | null, searchedUs: number): string {
  return `${line === null ? 'None of these functions is called' : `Line ${line} does not run`} in the next ${formatSpan(searchedUs)}.`;
}
