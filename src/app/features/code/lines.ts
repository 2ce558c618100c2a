/** What the panel says about each line of a shown function: for one call, for the counts, or when it did not run. */
import type { CodeCall, CodeEvent, FunctionCounts } from '../../../protocol/messages';
import { lineAt, litListing, plainListing, type ListedLine, type Values } from '../../../run/shared/listing';
import type { Probe, ShownFunction } from '../../../scenario/lab/shown-code';
import { formatCount } from '../../../drawing/text/format';

/** What stands at the right of a line. */
export interface Remark {
  /** Such as `×3` or `true 4 of 9`. */
  count: string;
  /** The share of the tests that were true. */
  share?: number;
  values: Values;
  /** Of the lines that decided, only the last has the tag. */
  isTagged: boolean;
  /** The columns to keep free, so that a growing count moves nothing. */
  reserve: number;
}

export interface PanelLine extends Pick<ListedLine, 'number' | 'text' | 'skipped' | 'operands' | 'changes'> {
  /** `plain` is for what is not a statement, in a function that ran; and for all that ran while counting. */
  tone: 'decided' | 'lit' | 'plain' | 'dim';
  remark: Remark | null;
}

const NO_REMARK: Remark = { count: '', values: [], isTagged: false, reserve: 0 };
const COUNT_COLUMNS = '×9,999'.length;
const RATIO_COLUMNS = 'true 9,999 of 9,999'.length;

const isCode = ({ text }: ListedLine): boolean => !/^\s*(\/\/.*)?$/.test(text);

/** A comment belongs to the next line of code. */
function codeFrom(lines: readonly ListedLine[], index: number): ListedLine {
  return lines.slice(index).find(isCode) ?? lineAt(lines, Infinity);
}

/** Whether a line is to be read: it ran, or is the signature, the last brace, or a comment on a line that ran. */
function isReached({ probes }: ShownFunction, lines: readonly ListedLine[], index: number): boolean {
  const line = codeFrom(lines, index);
  const body = probes.find(({ role }) => role === 'statement')?.from ?? Infinity;
  return line.ran || line.start + line.text.length < body || line === lines.at(-1);
}

export function unlitLines(shown: ShownFunction): PanelLine[] {
  return plainListing(shown).map((line) => ({ ...line, tone: 'dim', remark: null }));
}

export function litLines(shown: ShownFunction, call: CodeCall, { transitions }: CodeEvent): PanelLine[] {
  const guards = transitions
    .filter(({ change }) => change.from !== change.to)
    .map(({ change }) => change.guard);
  const lines = litListing(shown, call, guards);
  const tagged =
    lines.findLast(({ decided, result }) => decided && result) ?? lines.findLast((one) => one.decided);
  return lines.map((line, index) => {
    const count = line.runs > 1 ? `×${formatCount(line.runs)}` : '';
    const remark = { ...NO_REMARK, count, values: line.result ?? [], isTagged: line === tagged };
    const unlit = isReached(shown, lines, index) ? 'plain' : 'dim';
    return {
      ...line,
      tone: line.decided ? 'decided' : line.ran ? 'lit' : unlit,
      remark: count !== '' || line.result || remark.isTagged ? remark : null,
    };
  });
}

/** A condition is counted on the line where it ends, and another statement on the line where it starts. */
export function countedLines(shown: ShownFunction, counts: FunctionCounts | undefined): PanelLine[] {
  const { calls = 0, runs = [], trues = [] } = counts ?? {};
  const none = {
    node: '',
    title: '',
    values: [],
    changes: [],
    reachedAt: [],
    lastStatement: -1,
    lastTrueTest: -1,
  };
  const lines = litListing(shown, { key: shown.key, runs, ...none }, []);
  const probes = shown.probes.map((probe, index) => ({ ...probe, index }));
  return lines.map((line, index) => {
    const ending = probes.filter(
      ({ role, to }) => (role === 'test' || role === 'result') && lineAt(lines, to - 1) === line,
    );
    const starts = probes.some(({ role, from }) => role === 'statement' && lineAt(lines, from) === line);
    const condition = ending.find((probe) => trues[probe.index] !== undefined)?.index;
    const times = index === 0 ? calls : line.runs;
    const reserve = ending.length > 0 ? RATIO_COLUMNS : starts || index === 0 ? COUNT_COLUMNS : 0;
    const remark = { ...NO_REMARK, reserve, count: times > 0 ? `×${formatCount(times)}` : '' };
    if (condition !== undefined) {
      const [held, tested] = [trues[condition] ?? 0, runs[condition] ?? 0];
      remark.count = `true ${formatCount(held)} of ${formatCount(tested)}`;
      remark.share = held / tested;
    }
    const tone = calls > 0 && isReached(shown, lines, index) ? 'plain' : 'dim';
    return { ...line, tone, remark: reserve > 0 ? remark : null };
  });
}

/**
 * The probe that a click on a line waits for: the last statement that starts there, or else the innermost statement or
 * block around it. Null stands for any call.
 */
export function probeOfLine(shown: ShownFunction, number: number): number | null {
  const lines = plainListing(shown);
  const line = codeFrom(lines, number - shown.firstLine);
  const text = lines.map((one) => one.text).join('\n');
  const starting = shown.probes.findLastIndex(
    ({ role, from }) => role === 'statement' && lineAt(lines, from) === line,
  );
  if (starting >= 0) return starting;
  const at =
    line.start + (/^\s*\} else \{/.test(line.text) ? line.text.indexOf('{') : line.text.search(/\S/));
  const isBlock = ({ role, from }: Probe): boolean =>
    role === 'part' && /^(\{\s*\n|case |default:)/.test(text.slice(from));
  const around = shown.probes.findLastIndex(
    (probe) => (probe.role === 'statement' || isBlock(probe)) && probe.from <= at && at < probe.to,
  );
  return around < 0 ? null : around;
}

/** The functions that an event called, in the order of their first calls, and then the others. */
export function inCallOrder(functions: readonly ShownFunction[], event: CodeEvent | null): ShownFunction[] {
  const called = (event?.calls ?? []).flatMap((call) => functions.filter(({ key }) => key === call.key));
  return [...new Set([...called, ...functions])];
}

/** All that the line shows, for a screen reader. */
export function spokenLine({ number, text, tone, operands, remark, changes }: PanelLine): string {
  const state = { decided: ', decided', lit: ', ran', plain: '', dim: ', did not run' }[tone];
  return [
    `Line ${number}${state}: ${text.trim()}`,
    ...operands.map(({ from, to, values }) => `${text.slice(from, to)} is ${values.join(', then ')}`),
    remark?.count ?? '',
    remark?.values.length ? `Result: ${remark.values.join(', then ')}` : '',
    ...changes,
  ]
    .filter((part) => part !== '')
    .join('. ');
}
