/** Implements "run until": advances a session until a time is reached, an event occurs, or a metric crosses a value. */
import type { CallTimer } from '../../kernel/events';
import type { StateChange } from '../../kernel/contract';
import type { Message } from '../../kernel/message';
import { entryAt, type Recorder, type TraceEntry } from '../../kernel/trace';
import type { SignalFigure } from '../../scenario/signal-figures';
import { PLAIN_GRID, type SignalScope } from '../../scenario/signals';
import type { ChartSpec } from '../../scenario/types';
import { chartData } from '../metrics/charts';
import { placeOf } from '../metrics/metrics-of';
import { signalsNow } from '../metrics/signals';
import type { Session } from '../session';
import { describe } from '../words';

/**
 * The types of event that the user can wait for: a state transition, a lost message, a rejected request, a call that
 * times out, a node that stops or starts, an input.
 */
export type Awaited = 'mode' | 'loss' | 'refusal' | 'timeout' | 'life' | 'input';

/** The condition that ends the run. */
export type Until =
  | { kind: 'time'; us: number }
  | { kind: 'event'; what: Awaited }
  /** A node's state machine enters the state `mode`. `machine` is null for any of the node's machines. */
  | { kind: 'mode'; node: string; machine: string | null; mode: string }
  | { kind: 'message'; node: string }
  /** See `Session.stepMeaningful`. With a `node`, messages to that node count too. */
  | { kind: 'meaningful'; node: string | null }
  /** An invariant is violated; any invariant when `invariant` is null. */
  | { kind: 'broken'; invariant: string | null }
  /** A gauge is above a value, now or after an event. */
  | { kind: 'gauge'; gauge: string; above: number }
  /** A line of a chart passes a value, in the unit of the metric. It is checked every half second. */
  | { kind: 'metric'; chart: ChartSpec; line: string; above: boolean; value: number }
  /** A signal of the last whole second passes a value. */
  | { kind: 'signal'; figure: SignalFigure; scope: SignalScope; above: boolean; value: number };

/** `going`: not finished yet. `there`: the condition was met. `missed`: it was not met within the time limit. */
export type Progress =
  | { state: 'going' }
  /** `says` describes the event or reading that met the condition. It may be empty. */
  | { state: 'there'; says: string }
  | { state: 'missed' };

/** The interval at which charts are checked. A rate is that of the time since the last check. */
const LOOK_EVERY_US = 500_000;

/** Number of steps between two checks of the clock. */
const STEPS = 1_000;

const GOING: Progress = { state: 'going' };
const MISSED: Progress = { state: 'missed' };

/** A resumable task that advances a session until a condition is met. */
export interface Journey {
  /** Continues for about this many milliseconds. */
  goOn(budgetMs: number, clockMs: () => number): Progress;
}

/** Creates the task, which starts at the session's playhead. @param limitUs the simulated time at which it gives up */
export function setOut(session: Session, until: Until, limitUs: number): Journey {
  if (until.kind === 'time') return toTime(session, until.us);
  if (until.kind === 'meaningful') return toMeaningful(session, until.node, limitUs);
  if (until.kind === 'metric' || until.kind === 'signal') return toReading(session, until, limitUs);
  if (until.kind === 'gauge') return toGauge(session, until, limitUs);
  return toEvent(session, until, limitUs);
}

function toTime(session: Session, us: number): Journey {
  if (session.playheadUs > us) session.seek(us);
  return {
    goOn: (budgetMs) => (session.advance(us, budgetMs) ? { state: 'there', says: '' } : GOING),
  };
}

function toMeaningful(session: Session, node: string | null, limitUs: number): Journey {
  return {
    goOn: (budgetMs, clockMs) => {
      const startMs = clockMs();
      do {
        if (session.stepMeaningful(node, STEPS)) return { state: 'there', says: '' };
        if (session.playheadUs >= limitUs || session.sim.nextUs() === Infinity) return MISSED;
      } while (clockMs() - startMs < budgetMs);
      return GOING;
    },
  };
}

function toGauge(session: Session, { gauge, above }: Until & { kind: 'gauge' }, limitUs: number): Journey {
  const { index } = placeOf(session.model, gauge);
  const isAbove = (): boolean => session.sim.world.metrics.gauges[index] > above;
  return {
    goOn: () => {
      if (isAbove()) return { state: 'there', says: '' };
      return session.stepUntil(isAbove, limitUs) === 'silent' ? MISSED : GOING;
    },
  };
}

type EventUntil = Exclude<Until, { kind: 'time' | 'metric' | 'signal' | 'gauge' | 'meaningful' }>;

function toEvent(session: Session, until: EventUntil, limitUs: number): Journey {
  const { recorder } = session;
  let found: TraceEntry | null = null;
  const stops = (): boolean => {
    found = recorder
      ? newEntry(recorder, session.sim.world.events, (entry) => isAwaited(session, until, entry))
      : null;
    return found !== null;
  };
  return {
    goOn: (budgetMs, clockMs) => {
      const startMs = clockMs();
      do {
        const end = session.stepUntil(stops, limitUs);
        if (end === 'stopped') {
          return { state: 'there', says: found ? (describe(session.model, found)?.text ?? '') : '' };
        }
        if (end === 'silent') return MISSED;
      } while (clockMs() - startMs < budgetMs);
      return GOING;
    },
  };
}

/** The first trace entry of the latest event that matches `wanted`, or null. */
function newEntry(
  recorder: Recorder,
  event: number,
  wanted: (entry: TraceEntry) => boolean,
): TraceEntry | null {
  let found: TraceEntry | null = null;
  for (let i = recorder.written - 1; i >= recorder.first; i--) {
    if (recorder.events[i % recorder.size] !== event) break;
    const entry = entryAt(recorder, i - recorder.first);
    if (wanted(entry)) found = entry;
  }
  return found;
}

function isAwaited(session: Session, until: EventUntil, entry: TraceEntry): boolean {
  const { kind, subject } = entry;
  const node =
    entry.node >= 0 && kind !== 'drop' && kind !== 'send' ? session.model.nodes[entry.node].id : '';
  switch (until.kind) {
    case 'event':
      return isOfKind(until.what, entry);
    case 'message':
      return kind === 'deliver' && node === until.node;
    case 'broken':
      return (
        kind === 'invariant' &&
        (until.invariant === null || (subject as { id: string }).id === until.invariant)
      );
    case 'mode': {
      if (kind !== 'mode' || node !== until.node) return false;
      const { machine, change } = subject as { machine: string; change: StateChange };
      const right = until.machine === null || machine === until.machine;
      return right && change.to === until.mode && change.from !== change.to;
    }
  }
}

function isOfKind(what: Awaited, { kind, subject }: TraceEntry): boolean {
  switch (what) {
    case 'mode': {
      if (kind !== 'mode') return false;
      const { from, to } = (subject as { change: StateChange }).change;
      return from !== to;
    }
    case 'loss':
      return kind === 'drop';
    case 'refusal':
      return kind === 'send' && (subject as Message).status === 'rejected';
    case 'timeout':
      return kind === 'call' && (subject as CallTimer).purpose === 'giveUp';
    case 'life':
      return kind === 'node';
    case 'input':
      return kind === 'input';
  }
}

type ReadingUntil = Until & { kind: 'metric' | 'signal' };

function readingOf(session: Session, until: ReadingUntil): number {
  const { model, sim, playheadUs } = session;
  if (until.kind === 'signal') {
    const now = signalsNow(session, until.scope, PLAIN_GRID);
    return now.toUs <= playheadUs ? now[until.figure.signal] : NaN;
  }
  const fromUs = Math.max(0, playheadUs - LOOK_EVERY_US);
  const data = chartData(model, sim.world.metrics, until.chart, fromUs, playheadUs, Infinity);
  return data.lines.find(({ label }) => label === until.line)?.points.at(-1) ?? NaN;
}

function readingWords(until: ReadingUntil, reading: number): string {
  const words = (chart: string, label: string, value: number, unit: string): string =>
    `${chart}, ${label}: ${Number(value.toPrecision(4))} ${unit}`.trim();
  if (until.kind === 'metric') return words(until.chart.title, until.line, reading, until.chart.unit);
  const { chart, label, unit } = until.figure;
  return unit === '' ? words(chart, label, 100 * reading, '%') : words(chart, label, reading, unit);
}

function toReading(session: Session, until: ReadingUntil, limitUs: number): Journey {
  const nextLookUs = (): number =>
    Math.min(limitUs, (Math.floor(session.playheadUs / LOOK_EVERY_US) + 1) * LOOK_EVERY_US);
  let lookUs = nextLookUs();
  return {
    goOn: (budgetMs, clockMs) => {
      const startMs = clockMs();
      do {
        if (!session.advance(lookUs, budgetMs)) return GOING;
        const reading = readingOf(session, until);
        if (until.above ? reading > until.value : reading < until.value)
          return { state: 'there', says: readingWords(until, reading) };
        if (lookUs >= limitUs) return MISSED;
        lookUs = nextLookUs();
      } while (clockMs() - startMs < budgetMs);
      return GOING;
    },
  };
}
