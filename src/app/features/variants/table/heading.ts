/** The sentences above the table of variants: which faults were injected, and what was measured. */
import { formatTime } from '../../../../drawing/charts/time-axis';
import { clipsOf } from '../../../../run/shared/log';
import { faultOf } from '../../../../scenario/lab/variants';
import { counted } from '../../../../scenario/text/wording';
import { formatSpan } from '../../../../drawing/text/format';
import { titledClips } from '../../../../drawing/charts/bands';
import { sameKnobs } from '../../../state/lesson/store';
import type { TablePlan } from './plan';
import type { OpenLab } from './user-run';

const MAX_LISTED = 5;

export function describeFaults({ lab, lesson, opened }: OpenLab, { user, rows }: TablePlan): string {
  const isOwn = user.inputs.length > 0;
  const labels = titledClips(clipsOf(rows[0]?.[0]?.inputs ?? []), { ...opened, knobs: lab.knobs }).map(
    ({ words, input: { atUs, untilUs } }) =>
      `${words}${isOwn ? ` at ${formatTime(atUs)}` : ''}${untilUs === null ? '' : ` for ${formatSpan(untilUs - atUs)}`}`,
  );
  const more = labels.length > MAX_LISTED ? `; and ${labels.length - MAX_LISTED} more` : '';
  const list = labels.slice(0, MAX_LISTED).join('; ') + more;
  const { button } = faultOf(lesson);
  if (isOwn) return `Your faults: ${list}.`;
  const threats = lesson.variants?.threats?.map(({ title }) => title);
  if (threats) return `All attacks at once: ${threats.join(', ')}.`;
  return `The ${lesson.variants?.fault ? 'lab' : 'lesson'}’s fault: ${list.startsWith(button) ? list : `${button} (${list})`}.`;
}

export function describeMethod({ lesson }: OpenLab, { user, rows: [runs = []] }: TablePlan): string {
  const [first, last] = [runs[0], runs.at(-1)];
  if (!first || !last) return '';
  const { fromUs, toUs } = first.window;
  const starts = runs.map(({ window }) => window.fromUs);
  const seeds = `seeds ${first.seed}–${last.seed}`;
  const leftOut = user.inputs.length - first.inputs.length;
  const ofVariants = Object.fromEntries(
    (lesson.variants?.list ?? []).flatMap(({ knobs }) => Object.entries(knobs)),
  );
  return [
    starts.every((us) => us === fromUs)
      ? `Measured from ${formatTime(fromUs)} to ${formatTime(toUs)}, with ${seeds}.`
      : `Measured for ${formatTime(toUs - fromUs)} from the fault, which comes between ${formatTime(Math.min(...starts))} and ${formatTime(Math.max(...starts))} with ${seeds}, at the same time in every row.`,
    sameKnobs({ ...user.knobs, ...ofVariants }, { ...lesson.opening, ...ofVariants })
      ? 'Each variant runs from 0 s.'
      : 'Each variant runs from 0 s, with your other settings.',
    user.skippedUs > 0 && `The faults come ${formatTime(user.skippedUs)} earlier than in your run.`,
    leftOut > 0 && `${counted(leftOut, 'later action is', 'later actions are')} left out.`,
  ]
    .filter(Boolean)
    .join(' ');
}
