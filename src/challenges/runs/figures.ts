/** Reads the figure of a target from a finished run. */
import type { ModelNode } from '../../kernel/model';
import { US_PER_S } from '../../kernel/shared/time';
import type { TraceSource } from '../../run/history/past';
import { measure } from '../../run/metrics/measure';
import { hasMetric } from '../../run/metrics/metrics-of';
import type { Session } from '../../run/session';
import type { RunView } from '../../scenario/lab/types';
import type { Handled } from './handled';
import { STORES } from './rules';
import { WARM_UP_SEC, type Target } from '../shared/types';

export interface Finished extends Pick<Session, 'model' | 'sim' | 'playheadUs'> {
  view: RunView;
  /** To play the run again. */
  traced: () => TraceSource;
  /** Null when no target follows single requests. */
  handled: Handled | null;
}
export type Span = readonly [fromSec: number, toSec: number];

export const BAD_ENDS = ['failed', 'rejected', 'timedOut', 'dropped'];
const ENDS = ['completed', ...BAD_ENDS];
const percent = (part: number, all: number): number => (100 * part) / Math.max(1, all);

export const spanOf = ({ view }: Finished, { between }: Target): Span =>
  between ?? [WARM_UP_SEC, view.untilSec];

/** 0 for a counter that the design lacks. */
export const countIn = ({ model, view }: Finished, name: string, span: Span): number =>
  hasMetric(model, name) ? view.count(name, ...span) : 0;

export const sourcesOf = ({ model }: Finished, at: string | undefined): ModelNode[] =>
  model.nodes.filter(({ id, group, kind }) => kind.isSource && [id, group, undefined].includes(at));

/** Null where there is nothing to measure. */
export function valueOf(run: Finished, target: Target, span: Span): number | null {
  const { of, at, metric = '', over } = target;
  const followed = run.handled?.percent(target, span) ?? null;
  if (followed !== null) return followed;
  const count = (name: string): number => countIn(run, name, span);
  const sources = sourcesOf(run, at);
  const sum = (name: string): number => sources.reduce((all, { id }) => all + count(`${id}.${name}`), 0);
  if (of === 'count') return over ? percent(count(metric), count(over)) : count(metric);
  if (of === 'stale') return percent(count('staleReads'), count('reads'));
  if (of === 'p95') {
    const names = at ? sources.map(({ id }) => `${id}.responseTimeMs`) : ['responseTimeMs'];
    const ms = measure(run, of, names, span[0] * US_PER_S, Math.min(run.playheadUs, span[1] * US_PER_S));
    return Number.isFinite(ms) ? ms : null;
  }
  const ended = ENDS.reduce((all, end) => all + sum(`requests.${end}`), 0);
  return percent(sum('requests.completed') - (of === 'answered' ? sum('requests.degraded') : 0), ended);
}

export function meets({ atLeast = -Infinity, atMost = Infinity }: Target, value: number | null): boolean {
  return value !== null && value >= atLeast && value <= atMost;
}

/** The second in which a missed target begins to be missed. That can be before the time in which it is measured. */
export function wrongAtSec(run: Finished, target: Target): number {
  const [from, to] = spanOf(run, target);
  const isSum = target.of === 'count' && !target.over;
  const isWrong = (sec: number): boolean =>
    !meets(target, valueOf(run, target, [isSum ? from : sec, sec + 1]));
  let sec = from;
  while (sec < to && !isWrong(sec)) sec++;
  if (sec >= to) return from;
  if (sec === from && !isSum) while (sec >= 1 && isWrong(sec - 1)) sec--;
  return sec;
}

/** Some requests are on their way at each end of the run, so nine in ten are enough. */
const STORED_SHARE = 0.9;

/** How a run has broken the rule `stored`, or null. */
export function unstored({ model, view }: Finished): string | null {
  const count = (name: string): number => (hasMetric(model, name) ? view.count(name) : 0);
  const written = model.nodes.reduce(
    (all, { id, kind: { kind } }) => all + (kind in STORES ? count(`${id}.${STORES[kind]}`) : 0),
    0,
  );
  const [confirmed, answers] = [count('writesAcknowledged'), count('goodputPerSec')];
  const withData = count('reads') + confirmed;
  if (withData < STORED_SHARE * answers) return `Only ${withData} of ${answers} responses came from a store.`;
  return written + 1 < STORED_SHARE * confirmed
    ? `Only ${written} of ${confirmed} acknowledged writes reached a store.`
    : null;
}
