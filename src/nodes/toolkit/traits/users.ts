/**
 * Users who think, send a request, and wait for the answer before they think again. They are only numbers, without a
 * history.
 */
import { gauge, int, real } from '../../../kernel/index';
import type { CallEnd, Context, ParamsOf, WithParams } from '../../../kernel/index';
import type { DisplayedTrait } from '../../display/index';
import { shapeParam, timeUs } from '../params/distribution';
import { ASKING } from '../../wording/step-words';

export const userParams = {
  users: int({
    title: 'Users',
    help: 'Number of users. Each sends a request, waits for the response, pauses, and sends the next one.',
    unit: '',
    min: 0,
    max: 10_000,
    default: 30,
    high: 'a run cannot show more than ten thousand users.',
    logScale: true,
  }),
  thinkTimeMs: real({
    title: 'Think time',
    help: 'Mean pause of a user between a response and the next request.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 1200,
    logScale: true,
  }),
  thinkShape: shapeParam('Think time distribution', 'exponential'),
};

type UsersContext = Pick<
  Context,
  'trafficFactor' | 'sample' | 'setTimer' | 'gauge' | 'beginRequest' | 'endRequest'
> &
  WithParams;

/** The trait gives these parameters to its kind. */
const paramsOf = ({ params }: UsersContext) => params as ParamsOf<typeof userParams>;

export type Users = {
  /** Number of users who think or wait for an answer. */
  users: number;
  /** Users who pause because the traffic is stopped, or because there are too many. */
  heldBack: number[];
  /** Number of users who wait for an answer. */
  waiting: number;
};

/** The user of a request that is sent by hand, who sends no further one. Its number is above that of any other. */
export const MANUAL_USER = 1_000_000;

/** More users fill the memory. */
const MAX_USERS = 100_000;

type Thinking = Omit<Users, 'waiting'>;

export const noUsers = (): Users => ({ users: 0, heldBack: [], waiting: 0 });

/** The node is a source of traffic. `ask` sends the request of a user who has finished thinking. */
export function users<C extends UsersContext, S extends Users>(
  ask: (ctx: C, state: S, user: number) => void,
): DisplayedTrait<C, S> {
  return {
    isSource: true,
    params: userParams,
    groups: { Traffic: Object.keys(userParams) },
    metrics: { inFlight: gauge('requests', 'requests in flight', 'less', 'memory') },
    roots: ['think'],
    events: { think: ASKING.think },
    onStart: callUsers,
    onParams: callUsers,
    timers: {
      think: (ctx, state, { data }) => {
        if (!holdBackSurplus(ctx, state, Number(data))) ask(ctx, state, Number(data));
      },
    },
  };
}

/**
 * The users of a closed loop under a traffic factor. A spike adds users, because shorter pauses add little load while
 * users mostly wait for answers. `pace`, at most 1, divides the think time and so makes up for the rounding.
 */
export function scaleUsers(
  usual: number,
  factor: number,
  limit = MAX_USERS,
): { count: number; pace: number } {
  const exact = usual * factor;
  const count = factor === 0 ? 0 : Math.min(limit, Math.max(usual, Math.ceil(exact)));
  return { count, pace: factor > 1 ? Math.min(1, exact / count) : factor };
}

function wantedUsers(ctx: UsersContext): number {
  return scaleUsers(paramsOf(ctx).users, ctx.trafficFactor).count;
}

/** Adjusts the number of users: at the start, and after a change of parameters or of the traffic factor. */
export function callUsers(ctx: UsersContext, state: Thinking): void {
  const wanted = wantedUsers(ctx);
  const called = state.heldBack.filter((user) => user < wanted);
  for (let user = state.users + state.heldBack.length; user < wanted; user++) called.push(user);
  state.heldBack = state.heldBack.filter((user) => user >= wanted);
  state.users += called.length;
  for (const user of called) think(ctx, state, user);
}

/** Holds a user back if it is not wanted now, and tells whether it did. */
export function holdBackSurplus(ctx: UsersContext, state: Thinking, user: number): boolean {
  if (user < wantedUsers(ctx)) return false;
  state.users--;
  state.heldBack.push(user);
  return true;
}

/** A user thinks until the timer `think` fires, unless it is held back. */
export function think(ctx: UsersContext, state: Thinking, user: number): void {
  if (user === MANUAL_USER || holdBackSurplus(ctx, state, user)) return;
  const { users: usual, thinkTimeMs, thinkShape } = paramsOf(ctx);
  const { pace } = scaleUsers(usual, ctx.trafficFactor);
  ctx.setTimer('think', ctx.sample('think', timeUs(thinkTimeMs / pace, thinkShape, 1)), user);
}

/** A user sends a request. @returns the number of the request */
export function beginAsking(ctx: UsersContext, state: Users): number {
  ctx.gauge('inFlight', ++state.waiting);
  return ctx.beginRequest();
}

/** A request has ended, with success or failure. */
export function endAsking(
  ctx: UsersContext,
  state: Users,
  { status, startedAtUs }: Pick<CallEnd, 'status' | 'startedAtUs'>,
): void {
  ctx.endRequest(status, startedAtUs);
  ctx.gauge('inFlight', --state.waiting);
}
