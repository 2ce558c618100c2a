/** The logs in a still picture, drawn by the instrument *log*. Pure. */
import type { Clash, Election, ReplicatedLog, ShownEntry } from '../../../nodes/serving/shown';
import { widthOf } from '../../../ui/text-width';
import { cellOf, type Entry, type Rows } from '../../diagram/instruments/log/cell';
import { drawRows } from '../../diagram/instruments/log/rows';
import { box, text, type Mark } from '../../diagram/instruments/marks';
import { bodyMarks, SPLIT, WALL } from '../../diagram/still/condition';
import {
  flattened,
  sentenceMarks,
  splitOf,
  through,
  type Sight,
  type ViewStill,
} from '../../diagram/still/part';
import { epochWord } from '../ring/still';
import { withHoles } from './clash';
import { leaderOf, logsOf, sayLog, shownLog, STATE_WORDS, type NodeLog } from './logs';
import { verdictOf } from './verdict';

const PAD = 14;
const PITCH = 44;
const WALL_ROOM = 24;
/** So many entries before the end of the shortest log, or before a clash, can be in sight. */
const BEFORE = 8;
const AFTER_CLASH = 2;
const STATES: Readonly<Record<ShownEntry['state'], Entry['state']>> = {
  settled: 'settled',
  tentative: 'tentative',
  due: 'due',
  gap: 'gap',
  rival: 'harm',
};

/** The logs from a little before what matters: a clash, or else the end of the shortest. */
function gather(sight: Sight) {
  const ask = (from: number | null, count: number) =>
    logsOf(sight.pictures<ReplicatedLog>('replicated-log', { from, count }));
  const clashes = sight
    .pictures<Clash>('clash', null)
    .flatMap(({ id, picture }) => (picture ? { ...picture, id } : []));
  const ends = ask(null, 1).map(({ lastIndex }) => lastIndex);
  const [clash] = clashes;
  const kept = clash?.at ?? Math.min(...ends);
  const [first, last] = [Math.max(1, kept - BEFORE), clash ? kept + AFTER_CLASH : Math.max(0, ...ends)];
  const indices = Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
  return { logs: ask(first, indices.length + BEFORE), clashes, kept, indices };
}

/** The meaning of the colours and outlines. */
function keyMarks(
  entries: readonly ShownEntry[],
  word: string,
  top: number,
  width: number,
): [Mark[], bottom: number] {
  const terms = [...new Set(entries.flatMap(({ term, state }) => (state === 'settled' ? (term ?? []) : [])))];
  const states = (['tentative', 'gap', 'rival', 'due'] as const).filter((one) =>
    entries.some(({ state }) => state === one),
  );
  const keys = [
    ...terms
      .sort((a, b) => a - b)
      .map((term) => ({ term, state: 'settled' as const, says: `${word} ${term}` })),
    ...states.map((state) => ({ state: STATES[state], says: STATE_WORDS[state] })),
  ];
  let [x, y] = [PAD, top];
  const marks = keys.flatMap((key) => {
    const needs = 18 + widthOf(key.says, { size: 12 });
    if (x + needs > width - PAD) [x, y] = [PAD, y + 18];
    const [swatch, at] = [
      { x, y: y - 6, width: 13, height: 13 },
      { x: x + 18, y },
    ];
    x += needs + 14;
    return [...cellOf(key, swatch).marks, text(key.says, at, { size: 12 })];
  });
  return [marks, y + 18];
}

/** The line between the two sides of a partition. */
function wallMarks(y: number, width: number): Mark[] {
  const type = { size: 12, ink: 'you', isBold: true } as const;
  return [
    text(SPLIT, { x: PAD, y }, type),
    through([PAD + widthOf(SPLIT, type) + 8, y, width - PAD, y], WALL),
  ];
}

export const logsStill: ViewStill = (sight, width) => {
  const { logs, clashes, kept, indices } = gather(sight);
  if (logs.length === 0) return null;
  const [word, [side = []]] = [epochWord(sight), splitOf(sight)];
  const sides = [true, false]
    .map((is) => logs.filter(({ id }) => side.includes(id) === is))
    .filter(({ length }) => length > 0);
  const entriesOf = (log: NodeLog): ShownEntry[] => {
    const leader = logs.find(({ id }) => id === clashes.find((one) => one.id === log.id)?.skipped?.leader);
    // The colours of the terms show how the logs part, so only the place of the clash is marked.
    return withHoles(shownLog(log, indices, logs, word).entries, log, leader).map((entry) =>
      entry.state === 'rival' && clashes.length > 0 && entry.at !== kept
        ? { ...entry, state: 'settled' }
        : entry,
    );
  };
  const drawn = sides.map((some): Rows => {
    const rows = some.map((log) => ({
      name: log.id,
      entries: entriesOf(log).map((entry) => ({
        ...entry,
        state: STATES[entry.state],
        isFollowed: entry.state === 'rival',
      })),
    }));
    return { is: 'log', form: 'row', group: 'logs', rows, keep: [kept, kept - 1] };
  });
  const election =
    sight.pictures<Election>(
      'election',
      logs.map(({ id }) => id),
    )[0]?.picture ?? null;
  const verdict = verdictOf(logs, election, indices, clashes[0]);
  const says = verdict?.text ?? 'Each row is the log of one server.';
  const ink = verdict ? ({ good: 'ok', warn: 'warn', bad: 'bad' } as const)[verdict.tone] : 'ink';
  const [marks, top] = sentenceMarks(says, { x: PAD, y: PAD }, width - 2 * PAD, { ink });
  let y = top + 8;
  for (const [i, rows] of drawn.entries()) {
    if (i > 0) {
      marks.push(...wallMarks(y + WALL_ROOM / 2, width));
      y += WALL_ROOM;
    }
    for (const [k, { name }] of rows.rows.entries()) {
      const face = sight.faces.find(({ id, life }) => id === name && life === 'down');
      if (face)
        marks.push(
          ...bodyMarks({ x: 6, y: y + k * PITCH + 1.5, width: width - 12, height: PITCH - 3 }, 10, face, {}),
        );
    }
    const place = {
      width: width - 2 * PAD,
      height: rows.rows.length * PITCH,
      nowUs: sight.position.us,
      alike: drawn,
    };
    marks.push(...flattened(drawRows(rows, place), { x: PAD, y }));
    y += place.height;
  }
  const [key, height] = keyMarks(logs.flatMap(entriesOf), word, y + 16, width);
  const leader = leaderOf(logs);
  return {
    marks: [
      box({ x: 0, y: 0, width, height }, 14, { fill: 'panel', stroke: 'link', thick: 1 }),
      ...marks,
      ...key,
    ],
    says: [says, ...(leader ? [sayLog(leader, null)] : [])],
  };
};
