/** Formats descriptions of moments and autosaved runs, for banners and dialogs. Pure. */
import { inputLabel } from '../../../scenario/text/input-label';
import type { Moment } from '../../../scenario/formats/links/moment';
import { counted } from '../../../scenario/text/wording';
import { formatMoment } from '../../../drawing/text/format';
import type { Draft } from '../../state/storage/drafts';

/** The number of inputs that the description names. */
const MAX_INPUTS_LISTED = 3;

/** The fields of a moment that descriptions use. `beat` is the number of the lesson step. */
export type DescribedMoment = Pick<Moment, 'us' | 'seed' | 'knobs' | 'log' | 'scenario' | 'beat' | 'why'>;

/** Phrases that describe a moment apart from its lab: time, seed, inputs and so on. */
export function momentPhrases({
  us,
  seed,
  knobs,
  log,
  scenario,
  beat: lessonStep,
  why,
}: DescribedMoment): string[] {
  const knobCount = Object.keys(knobs).length;
  const inputs = new Set(log.branches.flatMap((branch) => branch.inputs.map(({ id }) => id))).size;
  return [
    `at ${formatMoment(us)}`,
    ...(scenario ? [`the system “${scenario.title}”`] : []),
    `seed ${seed}`,
    // A lesson step sets its knobs itself, so they are not reported as changed.
    ...(lessonStep ? [`step ${lessonStep} of 3`] : []),
    ...(knobCount > 0 && lessonStep === undefined ? [`${counted(knobCount, 'setting')} changed`] : []),
    inputs > 0 ? counted(inputs, 'fault or change', 'faults or changes') : 'no faults or changes',
    ...(why === undefined ? [] : ['the answer to “Why?”']),
    ...(log.branches.length > 1 ? [counted(log.branches.length, 'branch', 'branches')] : []),
    ...(log.bookmarks?.length ? [counted(log.bookmarks.length, 'bookmark')] : []),
  ];
}

/** A moment in one line: `Load balancing at 2.314 s, seed 7, 3 inputs`. */
export function describeMoment(title: string, moment: DescribedMoment): string {
  return `${title} ${momentPhrases({ ...moment, scenario: null }).join(', ')}`;
}

/** The last inputs of a run: `Crash s2, Spike ×10 and 3 more`; empty when there are none. */
export function describeLastInputs({ log }: Pick<DescribedMoment, 'log'>): string {
  const inputs = log.branches.find(({ id }) => id === log.current)?.inputs ?? [];
  const last = inputs
    .slice(-MAX_INPUTS_LISTED)
    .map((input) => inputLabel(input))
    .join(', ');
  const more = inputs.length - MAX_INPUTS_LISTED;
  return more > 0 ? `${last} and ${more} more` : last;
}

/** A stored run in one line. */
export function describeDraft({ moment, savedAtMs }: Draft, nowMs: number): string {
  return `Your run of ${timeOfDay(savedAtMs, nowMs)} is saved: ${momentPhrases(moment).join(', ')}.`;
}

/** The time of day, `12:40`. The day is added when it is not today. */
export function timeOfDay(ms: number, nowMs: number): string {
  const [then, now] = [new Date(ms), new Date(nowMs)];
  const time = `${then.getHours()}:${String(then.getMinutes()).padStart(2, '0')}`;
  if (then.toDateString() === now.toDateString()) return time;
  return `${time} on ${then.toLocaleDateString('en', { day: 'numeric', month: 'long' })}`;
}
