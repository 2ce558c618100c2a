/** Lays a call over the text of its function, line by line. The page draws the result, and imports this file. */
import type { Probe, ShownFunction } from '../../scenario/lab/shown-code';
import type { CodeLine } from '../../scenario/lab/story';
import type { CodeCall } from '../code/types';

/** A value, with the earlier ones of a loop before it. */
export type Values = readonly string[];

export interface ListedLine {
  number: number;
  text: string;
  /** The offset of its first character in the function's text. */
  start: number;
  /** Something on it ran. */
  ran: boolean;
  decided: boolean;
  /** The ranges of columns that did not run, on a line where something else did. */
  skipped: [from: number, to: number][];
  operands: { from: number; to: number; values: Values }[];
  /** The value of the condition, variable or `return` that ends here. */
  result: Values | null;
  changes: readonly string[];
  /** How often the statement that starts here ran. */
  runs: number;
}

/** Of a longer `return`, only the first line is marked as the one that decided. */
const MAX_DECIDING_LINES = 4;

export function lineText(line: CodeLine): string {
  return line.map((token) => (typeof token === 'string' ? token : token[0])).join('');
}

/** The lines of a function that has not run. */
export function plainListing({ lines, firstLine }: ShownFunction): ListedLine[] {
  let next = 0;
  return lines.map(lineText).map((text, index) => {
    const start = next;
    next += text.length + 1;
    const unlit = {
      ran: false,
      decided: false,
      skipped: [],
      operands: [],
      result: null,
      changes: [],
      runs: 0,
    };
    return { number: firstLine + index, text, start, ...unlit };
  });
}

export function lineAt(lines: readonly ListedLine[], offset: number): ListedLine {
  return lines.findLast(({ start }) => start <= offset) ?? lines[0];
}

/** For each character, whether its innermost statement or part ran; undefined outside all statements. */
function ranByOffset(probes: readonly Probe[], { runs }: CodeCall, length: number): (boolean | undefined)[] {
  const ran = new Array<boolean | undefined>(length).fill(undefined);
  // An outer probe comes before those inside it.
  probes.forEach(({ role, from, to }, index) => {
    if (role === 'statement' || role === 'part') ran.fill((runs[index] ?? 0) > 0, from, to);
  });
  return ran;
}

function light(line: ListedLine, ran: readonly (boolean | undefined)[]): void {
  const code = line.text.replace(/\s*\/\/ .*$/, '');
  const indent = Math.max(0, code.search(/\S/));
  // The brace of a skipped block, or an `else` after it, does not light a line by itself.
  const isOnlyBraces = /^[\s{}]*(else)?[\s{}]*$/.test(code);
  // Nor does the semicolon after a skipped part.
  const flags = ran.slice(line.start, line.start + code.length);
  const telling = flags.slice(indent, code.endsWith(';') ? -1 : undefined);
  line.ran = isOnlyBraces ? flags.at(-1) === true : telling.includes(true);
  if (!line.ran) return;
  flags.forEach((flag, column) => {
    if (flag !== false || column < indent) return;
    const last = line.skipped.at(-1);
    if (last?.[1] === column) last[1]++;
    else line.skipped.push([column, column + 1]);
  });
}

/** The probe that the strongest `@decides` tag names, of those that fit the call; −1 for none. */
function taggedProbe(probes: readonly Probe[], { runs, values }: CodeCall): number {
  const fitting = probes.flatMap(({ decides = [] }, probe) =>
    decides
      .filter(({ when }) => (when === undefined ? runs[probe] : values[probe]?.at(-1) === when))
      .map(({ rank }) => ({ rank, probe })),
  );
  return fitting.toSorted((a, b) => a.rank - b.rank).at(0)?.probe ?? -1;
}

/**
 * The probes that decided a call. The first of these that exists: the guard of the transition that it caused; what a
 * tag names; the `return` that ended it early, with its condition; a final verdict; the last condition that was true;
 * the final `return`.
 */
function decidingProbes(probes: readonly Probe[], call: CodeCall, guards: readonly string[]): number[] {
  const { lastStatement, lastTrueTest } = call;
  const guard = probes.findIndex(
    ({ role, name = '' }, index) =>
      role === 'result' && guards.includes(name) && call.values[index]?.at(-1) === 'true',
  );
  const named = guard >= 0 ? guard : taggedProbe(probes, call);
  if (named >= 0) return [named];
  if (lastStatement < 0) return [];
  const { returns, guardedBy } = probes[lastStatement];
  if (returns && guardedBy !== undefined) return [guardedBy, lastStatement];
  if (returns !== 'verdict' && lastTrueTest >= 0) return [lastTrueTest];
  return returns ? [lastStatement] : [];
}

/** The values of an operand. They end with a dash when the last round of a loop skipped it. */
function operandValues(probes: readonly Probe[], index: number, { values, reachedAt }: CodeCall): Values {
  const { from, to } = probes[index];
  const statement = probes.findLastIndex(
    (one) => one.role === 'statement' && one.from <= from && to <= one.to,
  );
  const wasSkipped = (reachedAt[index] ?? 0) < (reachedAt[statement] ?? 0);
  return [...(values[index] ?? []), ...(wasSkipped ? ['–'] : [])];
}

function linesOf(lines: readonly ListedLine[], { from, to }: Probe): ListedLine[] {
  return lines.slice(lines.indexOf(lineAt(lines, from)), lines.indexOf(lineAt(lines, to - 1)) + 1);
}

/** Writes what one probe reported beside its lines. */
function annotate(
  lines: readonly ListedLine[],
  probes: readonly Probe[],
  index: number,
  call: CodeCall,
): void {
  const { role, from, to } = probes[index];
  const own = linesOf(lines, probes[index]);
  const [first] = own;
  const last = own.findLast(({ ran }) => ran) ?? first;
  const values = call.values[index];
  const column = from - first.start;
  if (role === 'statement') {
    first.runs ||= call.runs[index] ?? 0;
    // The changes of an `if` or a loop come from its head, and those of another statement from all of it.
    const line = /^(if|for|while|switch)\b/.test(first.text.slice(column)) ? first : last;
    line.changes = [...line.changes, ...(call.changes[index] ?? [])];
  }
  if (!values) return;
  if (role === 'operand') {
    const end = Math.min(to - first.start, first.text.length);
    first.operands.push({ from: column, to: end, values: operandValues(probes, index, call) });
  } else if (last.result === null) last.result = values;
  // The line's result is that of its condition.
  else if (first.text.slice(0, column).endsWith('return '))
    last.changes = [...last.changes, `returns ${values[values.length - 1]}`];
}

/** @param guards the guards of the transitions that changed a state in the call's event */
export function litListing(shown: ShownFunction, call: CodeCall, guards: readonly string[]): ListedLine[] {
  const { probes } = shown;
  const lines = plainListing(shown);
  const last = lines[lines.length - 1];
  const ran = ranByOffset(probes, call, last.start + last.text.length);
  for (const line of lines) light(line, ran);
  for (const index of probes.keys()) annotate(lines, probes, index, call);
  for (const index of decidingProbes(probes, call, guards)) {
    const own = linesOf(lines, probes[index]);
    for (const line of own.length > MAX_DECIDING_LINES ? [own[0]] : own) line.decided = line.ran;
  }
  return lines;
}
