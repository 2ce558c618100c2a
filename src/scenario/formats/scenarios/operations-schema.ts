/** The form of the settings of a service's calls, and of its operations. */
import * as v from 'valibot';
import { between, idText } from '../checking';

const MOST = { names: 200, ways: 100, steps: 50, calls: 50, rows: 101 };

const yesNo = v.optional(v.boolean('must be true or false'));
const ms = between(0, 600_000);
const whole = (most: number) => v.optional(v.pipe(between(1, most), v.integer('must be a whole number')));

const listOf = <T extends v.GenericSchema>(item: T, most: number, least = 1) =>
  v.pipe(
    v.array(item, 'must be a list'),
    v.minLength(least, 'must not be empty'),
    v.maxLength(most, `must hold at most ${most} entries`),
  );

const byName = <T extends v.GenericSchema>(item: T) =>
  v.optional(
    v.pipe(v.record(idText, item), v.maxEntries(MOST.names, `must hold at most ${MOST.names} names`)),
  );

const table = v.pipe(
  listOf(v.strictTuple([between(0, 1), ms], 'must be a share and a time'), MOST.rows),
  v.check(
    (rows) =>
      rows.at(-1)?.[0] === 1 &&
      rows.slice(1).every(([share, time], i) => share > rows[i][0] && time >= rows[i][1]),
    'must rise to the share 1, as in [[0, 5], [0.9, 20], [1, 80]]',
  ),
);
const time = v.optional(
  v.union([ms, table], 'must be milliseconds, or a table such as [[0, 5], [0.9, 20], [1, 80]]'),
);

const settings = {
  timeoutMs: v.optional(ms),
  attempts: whole(10),
  optional: yesNo,
  share: v.optional(between(0, 1)),
  connections: whole(100_000),
};

const call = v.strictObject({
  to: idText,
  operation: v.optional(idText),
  travelMs: time,
  waits: yesNo,
  ...settings,
});
const step = v.strictObject({
  workMs: time,
  calls: v.optional(listOf(call, MOST.calls, 0)),
  atOnce: whole(MOST.calls),
});
const way = v.strictObject({
  share: v.optional(between(0.000001, 1_000_000)),
  fails: yesNo,
  steps: listOf(step, MOST.steps),
});

export const serviceTables = {
  callSettings: byName(v.strictObject({ ...settings, sideBySide: yesNo })),
  operations: byName(listOf(way, MOST.ways)),
  routing: byName(v.strictObject({ only: v.optional(listOf(idText, MOST.calls)), share: settings.share })),
};
