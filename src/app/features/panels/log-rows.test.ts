import { describe, expect, it } from 'vitest';
import type { TraceRow } from '../../../protocol/messages';
import {
  firstRows,
  NO_ROWS,
  PAGE_SIZE,
  coversPosition,
  bufferLabel,
  withKeys,
  withNewer,
  withOlder,
  withoutBuffer,
  flushBuffer,
} from './log-rows';

/** Rows of events, newest first. */
function rows(newest: number, oldest: number): TraceRow[] {
  return Array.from({ length: newest - oldest + 1 }, (_, i) => row(newest - i));
}

function row(event: number): TraceRow {
  const base = { cause: 0, atUs: event, kind: 'timer', node: null, message: null } as const;
  return { ...base, entry: event, later: 0, event, text: `event ${event}`, tone: 'calm' };
}

const eventsOf = (list: readonly TraceRow[]): number[] => list.map(({ event }) => event);

describe('rows of the log', () => {
  it('begin with the newest ones', () => {
    const log = firstRows(rows(9, 5), 9);
    expect(log).toMatchObject({ upToEvent: 9, isComplete: true, buffered: [] });
    expect(firstRows(rows(PAGE_SIZE, 1), PAGE_SIZE).isComplete).toBe(false);
  });

  it('are known up to the event that was asked for, even when none matched', () => {
    expect(firstRows([], 50).upToEvent).toBe(50);
    expect(withNewer(firstRows(rows(9, 5), 9), [], 70, false).upToEvent).toBe(70);
    expect(withNewer(firstRows(rows(9, 5), 9), rows(12, 10), 11, false).upToEvent).toBe(12);
  });

  it('grow at the front while nobody reads', () => {
    const log = withNewer(firstRows(rows(9, 5), 9), rows(11, 10), 11, false);
    expect(eventsOf(log.shown)).toEqual([11, 10, 9, 8, 7, 6, 5]);
  });

  it('wait while somebody reads, and come when asked for', () => {
    let log = withNewer(firstRows(rows(9, 5), 9), rows(11, 10), 11, true);
    log = withNewer(log, rows(13, 12), 13, true);
    expect(eventsOf(log.shown)).toEqual([9, 8, 7, 6, 5]);
    expect(bufferLabel(log)).toBe('4 newer');
    log = flushBuffer(log);
    expect(eventsOf(log.shown)).toEqual([13, 12, 11, 10, 9, 8, 7, 6, 5]);
    expect(bufferLabel(log)).toBe('');
  });

  it('leave no gap unsaid when too many came', () => {
    const log = withNewer(firstRows(rows(9, 5), 9), rows(500, 501 - PAGE_SIZE), 500, true);
    expect(bufferLabel(log)).toBe(`${PAGE_SIZE}+ newer`);
    const shown = flushBuffer(log);
    expect(eventsOf(shown.shown)).toEqual(eventsOf(rows(500, 501 - PAGE_SIZE)));
    expect(shown.isComplete).toBe(false);
  });

  it('do not grow for ever while nobody reads', () => {
    let log = firstRows([], 0);
    for (let event = 1; event < 1000; event++) log = withNewer(log, [row(event)], event, false);
    expect(log.shown.length).toBeLessThan(300);
    expect(log.shown[0]?.event).toBe(999);
    expect(log.isComplete).toBe(false);
  });

  it('grow at the end when older ones come, until there are none', () => {
    const log = withOlder(firstRows(rows(200, 201 - PAGE_SIZE), 200), rows(120, 100));
    expect(log.shown).toHaveLength(PAGE_SIZE + 21);
    expect(log.isComplete).toBe(true);
  });

  it('forget what has waited when the run goes back', () => {
    const log = withoutBuffer(withNewer(firstRows(rows(9, 5), 9), rows(500, 501 - PAGE_SIZE), 500, true));
    expect(log).toMatchObject({ buffered: [], hasGap: false, upToEvent: 9 });
  });

  it('tell of every moment between the oldest and the newest', () => {
    const log = { ...firstRows(rows(90, 11), 95), isComplete: false };
    expect(coversPosition(log, 95)).toBe(true);
    expect(coversPosition(log, 11)).toBe(true);
    expect(coversPosition(log, 96)).toBe(false);
    expect(coversPosition(log, 10)).toBe(false);
    expect(coversPosition({ ...log, isComplete: true }, 10)).toBe(true);
    expect(coversPosition(NO_ROWS, 0)).toBe(false);
  });

  it('keep their keys while others come and go', () => {
    const some = [row(8), row(7), row(7), row(6)];
    const keyOf = (list: readonly TraceRow[]): string[] => withKeys(list).map(({ key }) => key);
    expect(keyOf(some)).toEqual(['8.0', '7.1', '7.0', '6.0']);
    expect(keyOf([row(9), ...some, row(5)]).slice(1, 5)).toEqual(keyOf(some));
  });
});
