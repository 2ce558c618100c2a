/** Draws the `log` widget: numbered entries, in rows or as a list. */
import type { Drawer, Named } from '../drawers';
import { labelledValueWords } from '../type';
import type { Entry, List, Rows } from './cell';
import { drawList } from './list';
import { drawRows } from './rows';

const STATES: Readonly<Record<Entry['state'], string>> = {
  settled: '',
  fresh: 'new',
  tentative: 'not yet certain',
  due: 'not here yet',
  late: 'came late',
  harm: 'harmed',
  gap: 'missing',
  good: 'went well',
  waits: 'waits',
};
/** Screen readers get this many of a log's newest entries. */
const SAID_ENTRIES = 6;

const joined = (words: readonly (string | undefined)[], by = ', '): string => words.filter(Boolean).join(by);
const longest = (words?: string): string | undefined => words?.split('|')[0];

function sayEntries(entries: readonly Entry[]): string[] {
  return entries
    .filter(({ isFollowed }, i) => isFollowed === true || i >= entries.length - SAID_ENTRIES)
    .map(({ at, text, end, token, state }) =>
      joined([token === undefined ? '' : `token ${token}`, longest(text) ?? String(at), end, STATES[state]]),
    );
}

function sayList({ name = 'A list', above, off, below, said, entries, empty }: List): string[] {
  const title = off && entries.length === 0 ? '' : name;
  const words = [
    longest(above?.text),
    title,
    entries.length === 0 ? empty : '',
    off?.name,
    longest(below?.text),
  ];
  return [joined([...words, said && labelledValueWords(said)], '; '), ...sayEntries(entries)];
}

function sayRows({ rows }: Rows): string[] {
  const heads = rows.map(({ name = 'A log', off, said, note, loops }) =>
    joined([
      name,
      off?.[0],
      longest(loops?.left?.text),
      longest(loops?.right?.text),
      said && labelledValueWords(said),
      note?.words[0],
    ]),
  );
  return [joined(heads, '; '), ...rows.flatMap(({ entries }) => sayEntries(entries))];
}

export const drawer: Drawer<Named<'log'>> = {
  wants: ({ form }) => (form === 'row' ? { least: 280, grows: 3 } : { least: 170, grows: 1 }),
  draw: (log, place) => (log.form === 'row' ? drawRows(log, place) : drawList(log, place)),
  say: (log) => (log.form === 'row' ? sayRows(log) : sayList(log)),
  headSide: (log) => {
    if (log.form === 'list' || log.group === undefined) return undefined;
    return log.rows.some(({ name }) => name) ? 'top' : 'left';
  },
};
