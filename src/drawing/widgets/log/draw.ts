/** Draws the `log` widget: numbered entries, in rows or as a list. */
import type { WidgetRenderer, WidgetData } from '../renderers';
import { labelledValueText } from '../text';
import type { Entry, List, Rows } from './cell';
import { drawList } from './list';
import { drawRows } from './rows';

const STATES: Readonly<Record<Entry['state'], string>> = {
  settled: '',
  fresh: 'new',
  tentative: 'tentative',
  due: 'not arrived yet',
  late: 'arrived late',
  harm: 'affected',
  gap: 'missing',
  good: 'succeeded',
  waits: 'pending',
};
/** Screen readers get this many of a log's newest entries. */
const MAX_DESCRIBED_ENTRIES = 6;

const joined = (words: readonly (string | undefined)[], by = ', '): string => words.filter(Boolean).join(by);
const firstWording = (words?: string): string | undefined => words?.split('|')[0];

function describeEntries(entries: readonly Entry[]): string[] {
  return entries
    .filter(({ isFollowed }, i) => isFollowed === true || i >= entries.length - MAX_DESCRIBED_ENTRIES)
    .map(({ at, text, end, token, state, isOverwritten }) =>
      joined([
        token === undefined ? '' : `token ${token}`,
        firstWording(text) ?? String(at),
        end,
        isOverwritten ? 'overwritten' : STATES[state],
      ]),
    );
}

function describeList({
  name = 'A list',
  above,
  off,
  below,
  said,
  entries,
  empty,
  total = 0,
}: List): string[] {
  const title = off && entries.length === 0 ? '' : name;
  const words = [
    firstWording(above?.text),
    title,
    entries.length === 0 ? empty : '',
    total > entries.length ? `${total} in all` : '',
    off?.name,
    firstWording(below?.text),
  ];
  return [joined([...words, said && labelledValueText(said)], '; '), ...describeEntries(entries)];
}

function describeRows({ rows }: Rows): string[] {
  const heads = rows.map(({ name = 'A log', off, said, acks, note, loops }) =>
    joined([
      name,
      off?.[0],
      firstWording(loops?.left?.text),
      firstWording(loops?.right?.text),
      said && labelledValueText(said),
      acks && `a write needs acks from ${acks.needed} of ${acks.size} replicas, ${acks.reached} reachable`,
      note?.words[0],
    ]),
  );
  return [joined(heads, '; '), ...rows.flatMap(({ entries }) => describeEntries(entries))];
}

export const drawer: WidgetRenderer<WidgetData<'log'>> = {
  widthNeeds: ({ form }) => (form === 'row' ? { least: 280, grows: 3 } : { least: 170, grows: 1 }),
  draw: (log, place) => (log.form === 'row' ? drawRows(log, place) : drawList(log, place)),
  describe: (log) => (log.form === 'row' ? describeRows(log) : describeList(log)),
  headSide: (log) => {
    if (log.form === 'list' || log.group === undefined) return undefined;
    return log.rows.some(({ name }) => name) ? 'top' : 'left';
  },
};
