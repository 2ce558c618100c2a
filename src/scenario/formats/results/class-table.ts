/** The judged results of a class as a table by student and question, and as CSV. Pure. */
import { csvText, type CsvField } from '../csv';
import { triedWords, type Guide, type OnCall, type Stop } from '../guides/guide';
import { ENDING, judgedWords, knobWords, type Judged, type Rights } from '../guides/guide-goal';
import { dateWords, disputedKeys, oneLine, verdictsOn, WHY_DISPUTED } from './guide-result';
import type { Answers } from './questions';
import { counted } from '../../text/wording';

/** A result as it was found. Those of version 1 have no name and no date. */
export interface Handed extends Answers {
  name: string;
  atSec: number | null;
  /** It holds no verdicts to compare with, and an earlier simulator or other terms judged it for its student. */
  mayDiffer?: boolean;
  /** Where it stands in the text. */
  place: string;
  /** The address that opens it; null when its guide is a file. */
  path: string | null;
}

export type Sender = Omit<Handed, keyof Answers>;

export interface Marked extends Handed {
  /** The verdicts on its tries, by the index of their stop. */
  judged: Readonly<Record<number, Judged>>;
}

export interface ClassResults {
  guide: Guide;
  rights: Rights;
  marked: readonly Marked[];
  /** The name in each further copy of a result. */
  copies: readonly string[];
  /** Which questions the results answer. */
  remarks: readonly string[];
}

export interface Column {
  kind: 'Question' | 'Task' | 'Goal' | 'On call';
  /** `Question 2` */
  label: string;
  says: string;
  /** The right answer of a question. */
  right: string;
  /** The number of students who have the point. */
  good: number;
}

export interface Cell {
  outcome: 'good' | 'bad' | 'skipped';
  says: string;
  /** The knobs of a try. */
  knobs: string;
}

export interface Row extends Sender {
  cells: Cell[];
  points: number;
  /** A later result has the same name, and counts in its place. */
  isReplaced: boolean;
}

export interface ClassTable {
  title: string;
  columns: Column[];
  rows: Row[];
  students: number;
  /** What a teacher looks for first, a sentence each. */
  findings: string[];
  /** How the results were counted. */
  remarks: string[];
}

interface Item<T = Marked> extends Pick<Column, 'kind' | 'says' | 'right'> {
  cell: (marked: T) => Omit<Cell, 'knobs'> & { knobs?: string };
  /** The result claims that its student's page showed the opposite verdict. */
  isDisputed?: (marked: T) => boolean;
}

function itemsOf(
  { question, task, goal, onCall }: Stop,
  index: number,
  rights: Rights,
  describeKnobs: typeof knobWords,
): Item[] {
  const items: Item[] = [];
  const held = rights[index] ?? [];
  const isDisputedAt =
    (key: number) =>
    ({ work, judged, claims }: Marked): boolean =>
      disputedKeys(verdictsOn(work, rights, judged), claims).includes(key);
  if (question)
    items.push({
      kind: 'Question',
      says: question.asks,
      isDisputed: isDisputedAt(index),
      right: held.map((i) => question.answers[i].text).join(' or ') || 'none of the answers',
      cell: ({ work: { guesses } }) =>
        index in guesses
          ? {
              outcome: held.includes(guesses[index]) ? 'good' : 'bad',
              says: question.answers[guesses[index]].text,
            }
          : { outcome: 'skipped', says: 'no answer' },
    });
  if (task)
    items.push({
      kind: 'Task',
      says: task.says,
      right: '',
      cell: ({ work }) =>
        work.done.includes(index)
          ? { outcome: 'good', says: 'done' }
          : { outcome: 'skipped', says: 'not done' },
    });
  if (goal)
    items.push({
      kind: 'Goal',
      says: goal.says,
      isDisputed: isDisputedAt(index),
      right: '',
      cell: ({ work, judged }) => {
        if (!(index in judged)) return { outcome: 'skipped', says: 'not tried' };
        const { isMet, refusal } = judged[index];
        const how = refusal === null ? (isMet ? 'met' : 'missed') : REFUSED;
        const says = `${how}: ${judgedWords(goal, judged[index])}`;
        return {
          outcome: isMet ? 'good' : 'bad',
          says,
          knobs: describeKnobs(work.tries[index]) || 'no setting changed',
        };
      },
    });
  return onCall
    ? [...items, { ...actsItem(onCall, rights[ENDING]), isDisputed: isDisputedAt(ENDING) }]
    : items;
}

function actsItem({ acts }: OnCall, ending: readonly number[] = []): Item {
  return {
    kind: 'On call',
    says: 'End the outage.',
    right: ending.map((i) => acts[i].title).join(' or ') || 'none of the actions',
    cell: ({ work: { acts: tried = [] } }) => ({
      outcome: tried.length === 0 ? 'skipped' : tried.some((i) => ending.includes(i)) ? 'good' : 'bad',
      says: triedWords(acts, tried, ending) || 'not tried',
    }),
  };
}

function keyOf(name: string): string {
  return name.normalize('NFKC').toLowerCase();
}

export function tableOf(
  { guide, rights, marked, copies, remarks }: ClassResults,
  describeKnobs = knobWords,
): ClassTable {
  const items = guide.stops.flatMap((stop, index) => itemsOf(stop, index, rights, describeKnobs));
  const table = tableBy(guide.title, items, marked, copies);
  return { ...table, remarks: [...remarks, ...table.remarks] };
}

/** A table with a column for each item. */
export function tableBy<T extends Sender>(
  title: string,
  items: readonly Item<T>[],
  marked: readonly T[],
  copies: readonly string[],
): ClassTable {
  const { compare } = new Intl.Collator('en', { numeric: true });
  const ordered = marked.toReversed().sort((a, b) => {
    if (a.name === '' || b.name === '')
      return a.name === b.name ? marked.indexOf(a) - marked.indexOf(b) : a.name === '' ? 1 : -1;
    return compare(keyOf(a.name), keyOf(b.name)) || (b.atSec ?? 0) - (a.atSec ?? 0);
  });
  const names = new Set<string>();
  const rows = ordered.map((one): Row => {
    const { name, atSec, place, path } = one;
    const cells = items.map(({ cell, isDisputed }) => {
      const { outcome, says, knobs = '' } = cell(one);
      const claim = isDisputed?.(one) ? ` (the result claims ${outcome === 'good' ? 'no' : 'a'} point)` : '';
      return { outcome, says: oneLine(says + claim), knobs: oneLine(knobs) };
    });
    const isReplaced = name !== '' && names.has(keyOf(name));
    names.add(keyOf(name));
    return { name, atSec, place, path, cells, isReplaced, points: cells.filter(isGood).length };
  });
  const counting = rows.filter(({ isReplaced }) => !isReplaced);
  const columns = items.map(({ kind, says, right }, i): Column => {
    const alike = items.filter((item) => item.kind === kind);
    const label = alike.length > 1 ? `${kind} ${alike.indexOf(items[i]) + 1}` : kind;
    const good = counting.filter(({ cells }) => isGood(cells[i])).length;
    return { kind, label, says: oneLine(says), right: oneLine(right), good };
  });
  const students = counting.length;
  const [findings, remarks] = [
    findingsOf(columns, students),
    [...remarksOf(rows, copies), ...refusedOf(counting, columns), ...doubtsOf(ordered, items)],
  ];
  return { title: oneLine(title), columns, rows, students, findings, remarks };
}

function isGood({ outcome }: Cell): boolean {
  return outcome === 'good';
}

function findingsOf(columns: readonly Column[], students: number): string[] {
  const share = (good: number): string => `${good} of ${students}`;
  const questions = columns.filter(({ kind }) => kind === 'Question');
  const least = Math.min(...questions.map(({ good }) => good));
  const hardest = questions.some(({ good }) => good > least)
    ? questions.filter(({ good }) => good === least)
    : [];
  return [
    ...columns
      .filter(({ kind }) => kind === 'Goal')
      .map(({ good, says }) => `${share(good)} met the goal “${says}”`),
    ...hardest.map(({ good, says }) => `Hardest question, with ${share(good)} right: “${says}”`),
  ];
}

const REFUSED = 'refused';

function refusedOf(rows: readonly Row[], columns: readonly Column[]): string[] {
  const isRefused = ({ says }: Cell, i: number): boolean =>
    columns[i].kind === 'Goal' && says.startsWith(REFUSED);
  const names = rows
    .filter(({ cells }) => cells.some(isRefused))
    .map(({ name }) => name || 'somebody without a name');
  return names.length > 0
    ? [`Attempts that broke a rule of the task get no point: ${names.join(', ')}.`]
    : [];
}

/** Names the students whose page showed other verdicts than the table, or may have. */
function doubtsOf<T extends Sender>(marked: readonly T[], items: readonly Item<T>[]): string[] {
  const namesOf = (isMeant: (one: T, item: Item<T>) => boolean | undefined): string =>
    marked
      .filter((one) => items.some((item) => isMeant(one, item)))
      .map(({ name, place }) => name || place)
      .join(', ');
  const disputing = namesOf((one, { isDisputed }) => isDisputed?.(one));
  const unsure = namesOf((one, { cell }) => one.mayDiffer && cell(one).outcome === 'bad');
  return [
    disputing !== '' && `These results claim another verdict: ${disputing}. ${WHY_DISPUTED}`,
    unsure !== '' &&
      `These results miss a point, which the other version of Faultline that made them may have given: ${unsure}.`,
  ].filter((remark) => remark !== false);
}

function remarksOf(rows: readonly Row[], copies: readonly string[]): string[] {
  const twice = [...new Set(copies.map((name) => name || 'somebody without a name'))];
  const again = [...new Set(rows.filter(({ isReplaced }) => isReplaced).map(({ name }) => name))];
  const nameless = rows.filter(({ name }) => name === '').length;
  return [
    again.length > 0 && `More than one result came from ${again.join(', ')}. The latest counts.`,
    twice.length > 0 && `The same link came again from ${twice.join(', ')}. It counts once.`,
    nameless > 0 && `${counted(nameless, 'result has', 'results have')} no name. Each counts as one student.`,
  ].filter((remark) => remark !== false);
}

/** Texts that a spreadsheet would take for a formula, a number, a date or a truth value. */
const NO_TEXT =
  /^[^\p{L}]|^(true|false|wahr|falsch|vrai|faux)$|^(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\p{L}*[\s.,/-]*\d/iu;

/** An apostrophe keeps what a student or teacher has written a text. */
function asText(value: CsvField): CsvField {
  return typeof value === 'string' && NO_TEXT.test(value) ? `'${value}` : value;
}

function csvRows({ title, columns, rows }: ClassTable): CsvField[][] {
  const head = columns.flatMap(({ kind, label, says }) => [
    `${label}: ${says}`,
    ...(kind === 'Task' ? [] : [`${label}, ${kind === 'Goal' ? 'verdict' : 'answer'}`]),
    ...(kind === 'Goal' ? [`${label}, knobs`] : []),
  ]);
  const lines = rows.map(({ name, atSec, isReplaced, points, cells, place }) => {
    const marks = cells.flatMap((cell, i) => {
      const { kind } = columns[i];
      return [
        Number(isGood(cell)),
        ...(kind === 'Task' ? [] : [cell.says]),
        ...(kind === 'Goal' ? [cell.knobs] : []),
      ];
    });
    const rest = [isReplaced ? 'no' : 'yes', points, columns.length, ...marks, title, place];
    return [asText(name), atSec === null ? '' : dateWords(atSec), ...rest.map(asText)];
  });
  return [['Name', 'Date', 'Counts', 'Points', 'Of', ...head, 'Guide', 'Found in'].map(asText), ...lines];
}

/** A row for each result, and an empty line between guides. The mark at the start tells Excel that it is UTF-8. */
export function csvOfTables(tables: readonly ClassTable[]): string {
  return `\ufeff${tables.map((table) => csvText(csvRows(table))).join('\r\n')}`;
}
