/**
 * The balancer's own queue. When the number of requests per server is limited, the other requests wait here for the
 * first free server.
 */
import type { Message } from '../../../kernel/index';
import type { BalancerContext, Fleet } from './fleet';

/** A request that is sent to a server or waits for one. */
export type Request = {
  readonly message: Message;
  /** The group of its route; empty for none. */
  readonly route: string;
  /** Servers that have refused the connection, or whose circuit breaker has refused the request. */
  readonly refusedBy: readonly string[];
  /** The time of its arrival. */
  readonly sinceUs: number;
};

/** Waiting requests from `head` on; null for removed ones before it. */
export type WaitingLine = {
  places: (Request | null)[];
  head: number;
};

export function createLine(): WaitingLine {
  return { places: [], head: 0 };
}

export function lineLength({ places, head }: WaitingLine): number {
  return places.length - head;
}

/**
 * The most requests that a server gets at one time. There is no limit when clients are tied to servers, because a
 * client cannot change to another server.
 */
export function limitOf({ params }: BalancerContext, tiesClients: boolean): number {
  return params.atOnce === 0 || tiesClients ? Infinity : params.atOnce;
}

/** Excludes full servers from the next pick. @returns whether any server was usable before */
export function passOverFull({ candidates, servers }: Fleet, limit: number): boolean {
  const some = candidates.some(({ usable }) => usable);
  if (limit === Infinity) return some;
  for (let i = 0; i < candidates.length; i++)
    if (servers[i].load.length >= limit) candidates[i].usable = false;
  return some;
}

/** Adds a request to the queue, unless the queue is full. @returns whether it waits */
export function waitInLine(ctx: BalancerContext, line: WaitingLine, request: Request): boolean {
  if (lineLength(line) >= ctx.params.queueCapacity) return false;
  line.places.push(request);
  ctx.gauge('queueLength', lineLength(line));
  return true;
}

/** Moves the first request that may go to the head, so that a full route does not hold up the others. */
export function letOvertake({ places, head }: WaitingLine, mayGo: (request: Request) => boolean): void {
  const at = places.findIndex((request) => request !== null && mayGo(request));
  if (at > head) places.splice(head, 0, ...places.splice(at, 1));
}

/**
 * Removes the request that has waited longest. Requests whose caller has given up are dropped.
 * @param mayGo tells whether a server would accept the request now
 * @returns null when no request waits, or the first one must continue to wait
 */
export function nextInLine(
  ctx: BalancerContext,
  line: WaitingLine,
  mayGo: (request: Request) => boolean,
): Request | null {
  while (line.head < line.places.length) {
    const next = line.places[line.head];
    const isLate = next !== null && next.message.deadlineUs > 0 && ctx.nowUs >= next.message.deadlineUs;
    if (next !== null && !isLate && !mayGo(next)) return null;
    line.places[line.head++] = null;
    if (line.head > 64 && line.head * 2 > line.places.length) {
      line.places = line.places.slice(line.head);
      line.head = 0;
    }
    ctx.gauge('queueLength', lineLength(line));
    if (next === null) continue;
    ctx.span('waiting', next.sinceUs, next.message);
    if (!isLate) return next;
    ctx.abandon(next.message, 'dropped');
  }
  return null;
}
