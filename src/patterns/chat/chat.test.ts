// @quick
import { expect, it } from 'vitest';
import { backoffUs } from '../retrying/index';
import { reconnectAtUs } from './reconnect';
import { append, canRead, createRoomLog, createTimeline, eventOf, isEarly, isRepeat } from './index';
import { gatheredNotices, PAGE, restAfter, show, singleNotices, takeRoom, type RoomMessage } from './index';

function lineOf(number: number, more: Partial<RoomMessage> = {}): RoomMessage {
  return {
    $shared: true,
    number,
    by: 'a',
    sender: 'ann',
    serial: number,
    text: number,
    writtenAtUs: 0,
    ...more,
  };
}

it('[CH1] [CH2] [CH3] a new server goes on where the old one stopped, and the old one is refused', () => {
  const log = createRoomLog();
  const old = takeRoom(log);
  expect(append(log, old.epoch, lineOf(1), true)).toBe(true);
  const next = takeRoom(log);
  expect(next).toEqual({ epoch: 2, last: 1, serials: new Map([['ann', 1]]) });
  expect([1, 2, 0].map((serial) => isRepeat(next, lineOf(2, { serial })))).toEqual([true, false, false]);
  append(log, next.epoch, lineOf(2), true);
  const late = lineOf(2, { text: 9 });
  expect([append(log, old.epoch, late, true), log.messages.get(2)?.text]).toEqual([false, 2]);
  expect([append(log, old.epoch, late, false), log.messages.get(2)?.text]).toEqual([true, 9]);
});

it('[CH4] the rest comes a page at a time', () => {
  const log = createRoomLog();
  for (let number = 1; number <= PAGE + 3; number++) append(log, 0, lineOf(number), true);
  expect(restAfter(log, 0)).toHaveLength(PAGE);
  expect(restAfter(log, PAGE + 1).map(({ number }) => number)).toEqual([PAGE + 2, PAGE + 3]);
});

it.each([
  [false, [1, 2]],
  [true, [2, 1]],
])('[CH5] [CH6] [CH7] a device shows each message once; sorted by the clock: %s', (byClock, order) => {
  const timeline = createTimeline();
  const lines = [lineOf(1, { writtenAtUs: 5 }), lineOf(2), lineOf(2)];
  const taken = lines.map((line) => show(timeline, { line, atUs: 0, isFetched: false }, byClock));
  expect(taken).toEqual([true, true, false]);
  expect(timeline.shown.map(({ line }) => line.number)).toEqual(order);
  expect([3, 4].map((number) => isEarly(timeline, lineOf(number)))).toEqual([false, true]);
});

it('[CH8] only a tolerant reader survives an added field, and none a renamed one', () => {
  const events = (['v1', 'v2', 'v2Renamed'] as const).map((schema) => eventOf(schema, 1, lineOf(1)));
  expect(events.map((event) => canRead(event, true))).toEqual([true, true, false]);
  expect(events.map((event) => canRead(event, false))).toEqual([true, false, false]);
});

it('[CH9] [CH10] single notices grow with the square of a room, and gathered ones with the room', () => {
  expect([0, 1, 99, 100].map((before) => singleNotices(before, before + 1, 100))).toEqual([0, 2, 198, 0]);
  expect([singleNotices(0, 100, 100), singleNotices(0, 250, 100)]).toEqual([9900, 2 * 9900 + 50 * 49]);
  expect([0, 60, 100, 130].map((before) => gatheredNotices(before, 130, 100))).toEqual([130, 130, 30, 0]);
});

it.each([0, 1, 999, 30_000_000])('a reconnect waits the full jitter of a retry, up to %i µs', (capUs) => {
  for (let step = 0; step < 100; step++) {
    const random = (): number => step / 100;
    const jitterUs = backoffUs({ backoff: 'fullJitter', baseUs: capUs, capUs }, 1, 0, random);
    expect(reconnectAtUs(7, false, 0, capUs, random)).toBe(7 + jitterUs);
  }
});
