/**
 * Reads the trace data of the sequence diagram, which the worker packs into flat arrays with a row for each *flight* (a
 * message between two nodes) and each *point* (an event on one node). Pure.
 */
import { withArticle } from '../../../scenario/text/wording';
import { MESSAGE_STYLE } from '../../../protocol/messages';
import {
  FATE,
  FLIGHT,
  FLIGHT_STRIDE,
  POINT,
  POINT_KIND,
  POINT_STRIDE,
  TONES,
  type SpaceTimeData,
} from '../../../protocol/space-time';
import type { EntryName, Mark, Tone } from '../../../protocol/messages';

/** An event on a lifeline that the user can select and seek to. */
export interface LifelineEvent {
  event: number;
  atUs: number;
  /** The index of its node in `Opened.nodes`; −1 for none. */
  node: number;
  text: string;
  tone: Tone;
  /** The row of its message; −1 for none. */
  row: number;
  /** Identifies the trace entry within its event, which can have several. */
  entry: EntryName;
}

export function flightCount({ flights }: SpaceTimeData): number {
  return flights.length / FLIGHT_STRIDE;
}

/** A field of a message. */
export function flightAt({ flights }: SpaceTimeData, row: number, field: keyof typeof FLIGHT): number {
  return flights[row * FLIGHT_STRIDE + FLIGHT[field]] ?? NaN;
}

export function pointAt({ points }: SpaceTimeData, row: number, field: keyof typeof POINT): number {
  return points[row * POINT_STRIDE + POINT[field]] ?? NaN;
}

/** The first row whose field is not below a value. The rows must be sorted by this field. */
function firstRow(rows: Float64Array, stride: number, value: number): number {
  let low = 0;
  let high = rows.length / stride;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((rows[middle * stride] ?? NaN) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The longest flight time of a message in the data. Messages in flight count up to the current time. */
export function longestFlightUs(data: SpaceTimeData): number {
  let longest = 0;
  for (let row = 0; row < flightCount(data); row++) {
    const end = Math.min(flightAt(data, row, 'endUs'), data.nowUs);
    longest = Math.max(longest, end - flightAt(data, row, 'sentUs'));
  }
  return longest;
}

/** The rows of messages that may be visible between two times. The second number is the row after the last one. */
export function flightsIn(
  { flights }: SpaceTimeData,
  fromUs: number,
  toUs: number,
  longestUs: number,
): [number, number] {
  return [firstRow(flights, FLIGHT_STRIDE, fromUs - longestUs), firstRow(flights, FLIGHT_STRIDE, toUs + 1)];
}

/** Rows of points between two times. */
export function pointsIn({ points }: SpaceTimeData, fromUs: number, toUs: number): [number, number] {
  return [firstRow(points, POINT_STRIDE, fromUs), firstRow(points, POINT_STRIDE, toUs + 1)];
}

/** The names of all message types in alphabetical order. */
export function typesIn(data: SpaceTimeData): string[] {
  const types = new Set<number>();
  for (let row = 0; row < flightCount(data); row++) types.add(flightAt(data, row, 'type'));
  return [...types].map((type) => data.texts[type] ?? '').sort();
}

/** A message in words: `read of request 412`. */
export function describeFlight(data: SpaceTimeData, row: number): string {
  const about = data.texts[flightAt(data, row, 'about')] ?? '';
  const request = flightAt(data, row, 'request');
  return request > 0 ? `${about} of request ${request}` : about;
}

function flightTone(data: SpaceTimeData, row: number): Tone {
  if (flightAt(data, row, 'fate') === FATE.lost) return 'bad';
  const style = flightAt(data, row, 'look');
  return style === MESSAGE_STYLE.failure ? 'bad' : style === MESSAGE_STYLE.refusal ? 'warn' : 'calm';
}

/** The events at which a message was sent and ended, as far as they are known. */
export function eventsOfFlight(
  data: SpaceTimeData,
  row: number,
  nodes: readonly { id: string }[],
): { sent: LifelineEvent | null; ended: LifelineEvent | null } {
  const [from, to] = [flightAt(data, row, 'from'), flightAt(data, row, 'to')];
  const [a, b] = [nodes[from]?.id ?? '', nodes[to]?.id ?? ''];
  const description = describeFlight(data, row);
  const tone = flightTone(data, row);
  const sendEvent = flightAt(data, row, 'sendEvent');
  const endEvent = flightAt(data, row, 'endEvent');
  const lost = flightAt(data, row, 'fate') === FATE.lost;
  const sent = `${a} sends ${b} ${withArticle(description)}`;
  const ended = lost
    ? `the ${description} from ${a} to ${b} is lost`
    : `${b} receives ${withArticle(description)} from ${a}`;
  const sentUs = flightAt(data, row, 'sentUs');
  // A message that is lost at once ends in the event that sent it. Its line is drawn a little longer.
  const endUs = lost && endEvent === sendEvent ? sentUs : flightAt(data, row, 'endUs');
  const eventAt = (event: number, isSent: boolean): LifelineEvent | null => {
    if (event < 0) return null;
    const [node, text, atUs] = isSent ? [from, sent, sentUs] : [to, ended, endUs];
    const [link, number] = [flightAt(data, row, 'link'), flightAt(data, row, 'number')];
    return { event, atUs, node, text, tone, row, entry: { link, number, sent: isSent } };
  };
  return { sent: eventAt(sendEvent, true), ended: eventAt(endEvent, false) };
}

/** The tone of a point. */
export function toneAt(data: SpaceTimeData, row: number): Tone {
  return TONES[pointAt(data, row, 'tone')] ?? 'calm';
}

export function eventOfPoint(data: SpaceTimeData, row: number): LifelineEvent {
  return {
    event: pointAt(data, row, 'event'),
    atUs: pointAt(data, row, 'atUs'),
    node: pointAt(data, row, 'node'),
    text: data.texts[pointAt(data, row, 'text')] ?? '',
    tone: toneAt(data, row),
    row: -1,
    entry: { later: pointAt(data, row, 'later') },
  };
}

/** The hidden parts of the diagram. */
export interface Filter {
  /** The names of the hidden message types. */
  types: ReadonlySet<string>;
  /** The indices of the hidden nodes. */
  nodes: ReadonlySet<number>;
  /** Consecutive local events on one lifeline are drawn as one. */
  collapsed: boolean;
}

export function isFlightVisible(data: SpaceTimeData, row: number, filter: Filter): boolean {
  if (filter.nodes.has(flightAt(data, row, 'from')) || filter.nodes.has(flightAt(data, row, 'to')))
    return false;
  return filter.types.size === 0 || !filter.types.has(data.texts[flightAt(data, row, 'type')] ?? '');
}

/** All selectable events between two times, in the order in which they happened. */
export function eventsIn(
  data: SpaceTimeData,
  span: { fromUs: number; toUs: number },
  filter: Filter,
  nodes: readonly { id: string }[],
): LifelineEvent[] {
  const events: LifelineEvent[] = [];
  const addIfInRange = (item: LifelineEvent | null): void => {
    if (item && item.atUs >= span.fromUs && item.atUs <= span.toUs) events.push(item);
  };
  const [first, last] = flightsIn(data, span.fromUs, span.toUs, longestFlightUs(data));
  for (let row = first; row < last; row++) {
    if (!isFlightVisible(data, row, filter)) continue;
    const { sent, ended } = eventsOfFlight(data, row, nodes);
    addIfInRange(sent);
    addIfInRange(ended);
  }
  const [from, to] = pointsIn(data, span.fromUs, span.toUs);
  for (let row = from; row < to; row++) {
    const local = pointAt(data, row, 'kind') === POINT_KIND.local;
    if (local && filter.collapsed) continue;
    const item = eventOfPoint(data, row);
    if (!filter.nodes.has(item.node)) events.push(item);
  }
  return events.sort((a, b) => a.event - b.event || a.node - b.node);
}

/**
 * The event to which an arrow key moves. The up and down keys stay on the current lifeline. The left and right keys
 * go to the event with the nearest time on the next visible lifeline.
 */
export function adjacentEvent(
  events: readonly LifelineEvent[],
  current: LifelineEvent | null,
  direction: 'up' | 'down' | 'left' | 'right' | 'first' | 'last',
  lanes: readonly number[],
): LifelineEvent | null {
  if (direction === 'first') return events[0] ?? null;
  if (direction === 'last' || !current) return events[events.length - 1] ?? null;
  if (direction === 'up' || direction === 'down') {
    const own = events.filter(({ node }) => node === current.node);
    const after = (item: LifelineEvent): boolean => item.event > current.event;
    const before = (item: LifelineEvent): boolean => item.event < current.event;
    return (direction === 'down' ? own.find(after) : own.findLast(before)) ?? null;
  }
  const lane = lanes[lanes.indexOf(current.node) + (direction === 'right' ? 1 : -1)];
  const others = events.filter(({ node }) => node === lane);
  return others.reduce<LifelineEvent | null>((best, item) => {
    const nearer = !best || Math.abs(item.atUs - current.atUs) < Math.abs(best.atUs - current.atUs);
    return nearer ? item : best;
  }, null);
}

/** Consecutive local events on a lifeline. */
export interface LocalRun {
  node: number;
  fromUs: number;
  toUs: number;
  count: number;
  /** The row of its last event. */
  row: number;
}

/**
 * The sequences of local events. A sequence ends where a message leaves or reaches the lifeline, and at every other
 * point.
 */
export function localRuns(
  data: SpaceTimeData,
  first: number,
  last: number,
  hasMessageBetween: HasMessageBetween,
): LocalRun[] {
  const runByNode = new Map<number, LocalRun>();
  const runs: LocalRun[] = [];
  for (let row = first; row < last; row++) {
    const node = pointAt(data, row, 'node');
    const atUs = pointAt(data, row, 'atUs');
    if (pointAt(data, row, 'kind') !== POINT_KIND.local) {
      runByNode.delete(node);
      continue;
    }
    const run = runByNode.get(node);
    if (run && !hasMessageBetween(node, run.toUs, atUs)) {
      run.toUs = atUs;
      run.count++;
      run.row = row;
      continue;
    }
    const newRun = { node, fromUs: atUs, toUs: atUs, count: 1, row };
    runByNode.set(node, newRun);
    runs.push(newRun);
  }
  return runs;
}

/** Tells whether a message leaves or reaches a lifeline after one time and up to another. */
export type HasMessageBetween = (node: number, fromUs: number, toUs: number) => boolean;

/** Finds the times at which messages leave or reach lifelines. */
export function indexMessageTimes(
  data: SpaceTimeData,
  first: number,
  last: number,
  nodes: number,
): HasMessageBetween {
  const times: number[][] = Array.from({ length: nodes }, () => []);
  for (let row = first; row < last; row++) {
    times[flightAt(data, row, 'from')]?.push(flightAt(data, row, 'sentUs'));
    if (flightAt(data, row, 'fate') === FATE.arrived)
      times[flightAt(data, row, 'to')]?.push(flightAt(data, row, 'endUs'));
  }
  for (const own of times) own.sort((a, b) => a - b);
  return (node, fromUs, toUs) => {
    const own = times[node] ?? [];
    let low = 0;
    let high = own.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((own[middle] ?? 0) <= fromUs) low = middle + 1;
      else high = middle;
    }
    return (own[low] ?? Infinity) <= toUs;
  };
}

/** A time range in which a node was down or paused. */
export interface DowntimeSpan {
  state: 'down' | 'paused';
  fromUs: number;
  /** The end; Infinity while the state lasts. */
  toUs: number;
}

/** The time ranges in which a node was down or paused, from the marks (notable events) of the current branch. */
export function downtimeSpansOf(marks: readonly Mark[], node: string, present: boolean): DowntimeSpan[] {
  const spans: DowntimeSpan[] = [];
  let current: DowntimeSpan | null = present ? null : { state: 'down', fromUs: -Infinity, toUs: Infinity };
  if (current) spans.push(current);
  for (const { life, node: at, atUs } of marks) {
    if (life === undefined || at !== node) continue;
    // A node that is down cannot be paused.
    if (current?.state === 'down' && (life === 'pauses' || life === 'resumes')) continue;
    if (current) current.toUs = atUs;
    current = null;
    if (life !== 'ends' && life !== 'pauses') continue;
    current = { state: life === 'ends' ? 'down' : 'paused', fromUs: atUs, toUs: Infinity };
    spans.push(current);
  }
  return spans;
}

/** A time range in which a node was not in its initial state. */
export interface StateSpan {
  /** 1 for the first such state of the run, 2 for the second, and so on. */
  rank: number;
  fromUs: number;
  toUs: number;
}

/**
 * The time ranges of a node's own states, from the marks of the branch. The states of its other machines are left out.
 */
export function stateSpansOf(marks: readonly Mark[], node: string): StateSpan[] {
  const spans: StateSpan[] = [];
  const ranks = new Map<string, number>();
  let current: StateSpan | null = null;
  for (const { node: at, moved, life, atUs } of marks) {
    if (at !== node) continue;
    const ends = life === 'ends';
    if (!ends && moved?.machine !== '') continue;
    if (current) current.toUs = atUs;
    current = null;
    if (ends || !moved) continue;
    const { from, to } = moved.change;
    if (ranks.size === 0) ranks.set(from, 0);
    const rank = ranks.get(to) ?? ranks.size;
    ranks.set(to, rank);
    if (rank === 0) continue;
    current = { rank, fromUs: atUs, toUs: Infinity };
    spans.push(current);
  }
  return spans;
}
