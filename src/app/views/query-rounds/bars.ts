/** Lays out SQL queries as bars on the time axis of their request. Pure. */
import type { QueryLog, RoundLog } from '../../../nodes/graphql/view';

export interface Bar {
  fromUs: number;
  toUs: number;
  /** Queries that run at the same time have different lanes. */
  lane: number;
  isAnswered: boolean;
}

/** @param endUs the end of the axis, where a query without a response ends */
export function barsOf({ sent }: RoundLog, endUs: number): Bar[] {
  const freeFromUs: number[] = [];
  return sent.map(({ fromUs, toUs }) => {
    const freeLane = freeFromUs.findIndex((us) => us <= fromUs);
    const lane = freeLane < 0 ? freeFromUs.length : freeLane;
    freeFromUs[lane] = toUs ?? Infinity;
    return { fromUs, toUs: toUs ?? endUs, lane, isAnswered: toUs !== null };
  });
}

/** The end of the axis: the request's duration or, while it is pending, the time of its latest event. */
export function axisEndUs({ tookUs, rounds }: QueryLog): number {
  const times = rounds.flatMap(({ fromUs, sent }) => [fromUs, ...sent.map((one) => one.toUs ?? one.fromUs)]);
  return Math.max(1, tookUs ?? Math.max(...times));
}

export function queriesInRound({ statements }: RoundLog): number {
  return statements.reduce((sum, { count }) => sum + count, 0);
}

/** The SQL queries of all rounds that have begun. */
export function totalQueries(rounds: readonly RoundLog[]): number {
  return rounds.reduce((sum, round) => sum + queriesInRound(round), 0);
}

export function formatQueryCount(count: number): string {
  return `${count} SQL ${count === 1 ? 'query' : 'queries'}`;
}
