import { expect, it } from 'vitest';
import type { SummaryView } from '../../protocol/messages';
import { afterNumber } from '../text/format';
import {
  fitsGlyph,
  fitsStatus,
  stuckRequestCount,
  slotsPlacement,
  formatReading,
  statusOf,
  tooltipOf,
} from './card-text';

const server: SummaryView = {
  id: 's1',
  life: 'up',
  died: '',
  sinceUs: 0,
  paused: false,
  slow: 1,
  isolated: false,
  headline: { value: 12, unit: 'requests/s', help: 'answers per second' },
  chip: { text: 'has the lock', tone: 'good' },
  meters: [],
  slots: { label: 'queue 3 of 12', tones: [], hidden: 0 },
  note: '',
};
const clients = (throughput: number, inFlight: number, waitingMs = 3_000): SummaryView => ({
  ...server,
  signals: { throughput, fallback: 0, errors: 0, windowUs: 1_000_000, inFlight, waitingMs },
});

it('drops the icon of a card before its name is cut off', () => {
  // "accounts" is 70 px wide and the icon 24. The edges take 6 px, or 28 px and the clients' numbers 92 more.
  const fits = (level: 'name' | 'line', width: number) => fitsGlyph({ id: 'accounts', level, width }, true);
  expect([fits('name', 99), fits('name', 100)]).toEqual([false, true]);
  expect([fits('line', 213), fits('line', 214)]).toEqual([false, true]);
});

it('writes percentages without decimals, and small rates with one', () => {
  expect([formatReading(3.37, '% hits'), formatReading(3.37, 'reads/s'), formatReading(NaN, '%')]).toEqual([
    '3',
    '3.4',
    '–',
  ]);
});

it('writes 0 % only for nothing', () => {
  expect([0, 0.2, 0.6].map((value) => formatReading(value, '%'))).toEqual(['0', '<1', '1']);
});

it('tells of overdue requests when they are many', () => {
  expect([clients(7, 20), clients(1, 2), clients(40, 4), clients(7, 20, 400)].map(stuckRequestCount)).toEqual(
    [20, 0, 0, 0],
  );
});

it('shows the role of clients that compete for one, unless they have a fault', () => {
  const holder = { ...clients(5, 0), leads: true };
  const summaries = [clients(5, 0), holder, { ...holder, paused: true }];
  expect(summaries.map((summary) => statusOf(summary, '')[0])).toEqual([
    'last 1 s',
    'has the lock',
    'paused',
  ]);
});

it('moves the squares below the number before it leaves them out', () => {
  const places = [296, 232, 150].map((width) => slotsPlacement({ id: 's1', level: 'full', width }, server));
  expect(places).toEqual(['beside', 'below', null]);
});

it('leaves a state that does not fit to the tip', () => {
  const state = 'refuses when full';
  expect([264, 176].map((width) => fitsStatus({ id: 's1', level: 'line', width }, server, state))).toEqual([
    true,
    false,
  ]);
  expect(tooltipOf('Service', server, state)).toBe(
    'Service: refuses when full. Its metric: answers per second.',
  );
});

it.each([
  ['1', 'restarts', 'restart'],
  ['1', 'tries', 'try'],
  ['1', 'lost updates', 'lost update'],
  ['1', 'requests/s', 'request/s'],
  ['1', 'keys out of order', 'key out of order'],
  ['1', 'in progress', 'in progress'],
  ['1', 'lost in this failure', 'lost in this failure'],
  ['1', 'ms inside', 'ms inside'],
  ['1', '% of all answers', '% of all answers'],
  ['1.5', 'restarts', 'restarts'],
])('after %s “%s” is “%s”', (reading, words, shown) => {
  expect(afterNumber(reading, words)).toBe(shown);
});
