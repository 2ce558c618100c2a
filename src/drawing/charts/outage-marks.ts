/** The time axis of an outage's chart, and the labels of the inputs that are marked on it. Pure. */
import { US_PER_S } from '../../kernel/shared/time';
import type { Clip } from '../../protocol/messages';
import { stopUs, type Guide, type Stop } from '../../scenario/formats/guides/guide';

/**
 * The axis ends just after the on-call slide until the first response, then at the end of the outage. So it rescales
 * only once.
 */
export function axisEndSec({ stops }: Guide, isPastOnCall: boolean): number {
  const onCallSlide = stops.find(({ onCall }) => onCall);
  if (onCallSlide && !isPastOnCall) return Math.ceil(1.05 * onCallSlide.atSec);
  return Math.max(...stops.map(({ atSec, onCall }) => onCall?.untilSec ?? atSec));
}

/** The named steps of a fix, with their times. */
function fixStepsOf({ cure: fixSteps = {}, inputs = [] }: Stop): { atUs: number; name: string }[] {
  return Object.entries(fixSteps).flatMap(([fragment, name]) => {
    const input = inputs.find((text) => text.includes(fragment));
    return input === undefined ? [] : { atUs: Math.round(parseFloat(input) * US_PER_S), name };
  });
}

/**
 * Labels by input id, for: the first input after the healthy period, the one that ends the trigger, and the steps of
 * the fix or else the first input after the on-call slide.
 */
export function markerLabelsOf(
  { stops }: Guide,
  inputs: readonly Pick<Clip['input'], 'id' | 'atUs'>[],
  isUserResponse: boolean,
): Map<string, string> {
  const [baselineUs = 0, triggerUs = 0, triggerEndUs = 0, onCallUs = 0] = stops.map(stopUs);
  const inputsBetween = (fromUs: number, toUs: number) =>
    inputs.filter(({ atUs }) => atUs >= fromUs && atUs < toUs).toSorted((a, b) => a.atUs - b.atUs);
  const steps = isUserResponse ? [] : stops.flatMap(fixStepsOf);
  const first = inputsBetween(baselineUs, triggerUs).at(0);
  const labelled = [
    [first, 'Trigger'],
    [
      inputsBetween(first ? first.atUs + 1 : triggerUs, triggerEndUs).at(-1),
      stops.at(1)?.mark ?? 'Trigger ends',
    ],
    [inputsBetween(onCallUs, Infinity).at(0), isUserResponse ? 'Your action' : 'What they did'],
    ...steps.map(({ atUs, name }) => [inputsBetween(atUs, atUs + 1).at(0), name] as const),
  ] as const;
  return new Map(labelled.flatMap(([input, name]) => (input ? [[input.id, name]] : [])));
}
