/**
 * Golden scripts: short runs of a lab as readable text, in `golden/<name>.txt`. The part above the line of dashes
 * describes the run, the part below it lists the events. A new script needs only the upper part: `UPDATE_GOLDEN=1`
 * writes the rest.
 */
import { US_PER_S } from '../../kernel/shared/time';
import { entryAt, entryCount } from '../../kernel/trace/trace';
import { rowOf } from '../../run/trace/rows';
import type { KnobValues } from '../../scenario/model/build';
import type { Lab } from '../../scenario/lab/types';
import { parseDurationUs } from '../../scenario/text/number';
import { parseValue } from '../../scenario/text/read-input';
import { traced } from './traces';

const DASHES = '----';

/** The run that a script describes. */
interface Plan {
  knobs: KnobValues;
  inputs: readonly string[];
  untilUs: number;
  /** Lines that contain one of these words are left out. */
  hidden: readonly string[];
}

/**
 * Reads the upper part: `set <knob> <value>`, `input <words of the command line>`, `until <time>`, `hide <words>` for
 * lines that are not interesting, and comments after `#`.
 * @throws Error when a line has another form, or the end is missing
 */
function planOf(head: string): Plan {
  const knobs: Record<string, KnobValues[string]> = {};
  const inputs: string[] = [];
  const hidden: string[] = [];
  let untilUs: number | null = null;
  for (const line of head.split('\n').filter((one) => one !== '' && !one.startsWith('#'))) {
    const [verb, first = '', ...rest] = line.split(' ');
    if (verb === 'set') knobs[first] = parseValue(rest.join(' '));
    else if (verb === 'input') inputs.push([first, ...rest].join(' '));
    else if (verb === 'hide') hidden.push([first, ...rest].join(' '));
    else if (verb === 'until') untilUs = parseDurationUs(first);
    else
      throw new Error(
        `A golden script has lines that begin with set, input, hide, until or #, and not: ${line}`,
      );
  }
  if (untilUs === null) throw new Error('A golden script needs a line such as: until 3s');
  return { knobs, inputs, untilUs, hidden };
}

/** The events, one per line. The sending of a message is left out, because each message later arrives or is lost. */
function linesOf(lab: Lab, { knobs, inputs, untilUs, hidden }: Plan): string[] {
  const { model, recorder } = traced(lab, untilUs / US_PER_S, knobs, inputs);
  if (!recorder || recorder.first > 0) throw new Error('The trace is not whole.');
  return Array.from({ length: entryCount(recorder) }, (_, index) => rowOf(model, entryAt(recorder, index)))
    .filter((row) => row !== null)
    .filter(({ kind }) => kind !== 'send' && kind !== 'refusal')
    .filter(({ text }) => !hidden.some((words) => text.includes(words)))
    .map(({ atUs, text }) => `${(atUs / US_PER_S).toFixed(3)} s  ${text}`);
}

/** Runs a script again and returns its text with the current events. */
export function runScript(lab: Lab, text: string): string {
  const [head] = text.split(`\n${DASHES}`);
  return `${[head.trimEnd(), DASHES, ...linesOf(lab, planOf(head))].join('\n')}\n`;
}

/** Number of lines that are shown before the first difference, and for each text after it. */
const AROUND = 3;

/** The first line in which two texts differ, with the lines around it. `-` marks the old text and `+` the new one. */
export function differentLines(before: string, now: string): string {
  const [were, are] = [before.split('\n'), now.split('\n')];
  let first = 0;
  while (first < were.length && were[first] === are.at(first)) first++;
  const marked = (mark: string, lines: readonly string[]): string[] =>
    lines.map((line) => `  ${mark} ${line}`);
  return [
    `The first line that differs is line ${first + 1} (- before, + now):`,
    ...marked(' ', are.slice(Math.max(0, first - AROUND), first)),
    ...marked('-', were.slice(first, first + AROUND)),
    ...marked('+', are.slice(first, first + AROUND)),
  ].join('\n');
}
