/**
 * Honest users of a shop, with their browsers. They also visit another site. A browser runs the scripts and sends the
 * cookies that the headers of the shop allow.
 */
import { defineNodeKind, gauge, ref, type Context, type Ended, type Timer } from '../../../kernel/index';
import { headerOf, jsonObjectOf, type HttpResponse } from '../../../patterns/edge/index';
import { fateOf, FORGED_TARGET, FORGERIES } from '../../../patterns/web-defences/index';
import { ASKING } from '../../serving/step-words';
import { httpResponseIn } from '../../serving/http';
import { policy as timeoutPolicy } from '../../serving/policies/timeout/index';
import {
  beginAsking,
  callUsers,
  endAsking,
  goOn,
  think,
  userParams,
  type Users,
} from '../../serving/traits/users';
import { ACCOUNTS } from '../accounts';
import { attackMetrics, countStopped, noteHarm, type Harm } from '../attacks';
import { CALL, timeoutParam, useTimeout } from '../calling';
import { WEB_USERS } from '../kinds';
import { formRequest, type ShownComment, type WebMessages } from '../messages';
import { honestRequest } from './habits';

const params = {
  to: ref({ title: 'Shop', help: 'The node that gets the requests.' }),
  visits: ref({
    title: 'Other site',
    help: 'A site that the users read while they are logged in. May be empty.',
  }),
  ...userParams,
  timeoutMs: timeoutParam(1200),
};

type UsersContext = Context<typeof params, WebMessages>;

export type WebUsersState = Users & {
  sent: number;
  /** The attribute with which the shop has last set the cookie. */
  sameSite: string;
  durable: {
    harm: Harm;
    /** When the comment was posted whose script ran last. */
    scriptPostedAtUs: number;
    /** Requests that were refused, and the reason that the last one was given. */
    refused: number;
    reason: string;
  };
};

/** With every so many requests a user also opens the other site. */
const VISIT_EVERY = 3;

function start(ctx: UsersContext, durable: WebUsersState['durable']): WebUsersState {
  const state = { users: 0, heldBack: [], waiting: 0, sent: 0, sameSite: 'Lax', durable };
  onParams(ctx, state);
  return state;
}

function onParams(ctx: UsersContext, state: WebUsersState): void {
  useTimeout(ctx);
  callUsers(ctx, state);
}

function onTimer(ctx: UsersContext, state: WebUsersState, timer: Timer): void {
  const user = Number(timer.data);
  if (ctx.trafficFactor === 0) {
    think(ctx, state, user);
    return;
  }
  const { to, visits } = ctx.params;
  const question = { ...honestRequest(state.sent++), client: user + 1 };
  ctx.call(to, 'http', question, { policies: CALL, request: beginAsking(ctx, state), data: user });
  if (visits !== '' && state.sent % VISIT_EVERY === 0)
    ctx.call(
      visits,
      'http',
      { ...formRequest('GET', '/', null), client: user + 1 },
      { policies: CALL, data: 'visit' },
    );
}

function onOutcome(ctx: UsersContext, state: WebUsersState, end: Ended<WebMessages>): void {
  const response = httpResponseIn(end.answer);
  if (end.data === 'visit' && response) openOtherSite(ctx, state, response);
  if (typeof end.data !== 'number') return;
  if (response) openShopPage(ctx, state, response);
  if (end.status === 'rejected' && response) {
    const detail = jsonObjectOf(response.body)?.detail;
    state.durable.refused++;
    state.durable.reason = typeof detail === 'string' ? detail : '';
    ctx.stateChanged();
  }
  endAsking(ctx, state, end);
  goOn(ctx, state, end.data);
}

function openShopPage(ctx: UsersContext, state: WebUsersState, response: HttpResponse): void {
  state.sameSite = /SameSite=(\w+)/.exec(headerOf(response, 'Set-Cookie') ?? '')?.[1] ?? state.sameSite;
  const comments = jsonObjectOf(response.body)?.comments;
  if (!Array.isArray(comments)) return;
  for (const { html, postedAtUs } of comments as ShownComment[]) {
    const fate = fateOf(html, headerOf(response, 'Content-Security-Policy'));
    if (fate === 'blocked') countStopped(ctx, 'script', 'csp');
    if (fate !== 'runs') continue;
    ctx.count('script.through');
    ctx.log(`a browser runs the comment ${html}`, { detail: true });
    state.durable.scriptPostedAtUs = postedAtUs;
    noteHarm(ctx, state.durable.harm, 'script');
  }
}

/** [WD6] The user sees nothing of the request that a page of the other site causes. */
function openOtherSite(ctx: UsersContext, state: WebUsersState, { body }: HttpResponse): void {
  const forgery = FORGERIES.find(({ page }) => page === body);
  if (!forgery) return;
  const hasCookie = forgery.cookies.some((one) => one === state.sameSite);
  const request = formRequest(forgery.method, FORGED_TARGET, hasCookie ? ACCOUNTS[0].name : null);
  ctx.call(
    ctx.params.to,
    'http',
    { ...request, client: 1, attack: 'forgery' },
    { policies: CALL, data: 'forged' },
  );
}

export const kind = defineNodeKind({
  kind: WEB_USERS,
  title: 'Users with browsers',
  glyph: 'clients',
  policies: [timeoutPolicy],
  isSource: true,
  params,
  metrics: {
    inFlight: gauge('requests', 'requests that wait for an answer', 'less', 'memory'),
  },
  runMetrics: attackMetrics,
  boot: (ctx) => start(ctx, { harm: {}, scriptPostedAtUs: 0, refused: 0, reason: '' }),
  restart: (ctx, durable) => start(ctx, durable as WebUsersState['durable']),
  onMessage: () => undefined,
  onTimer,
  onOutcome,
  onParams,
  face: ({ waiting, durable }) => ({
    headline: {
      value: { metric: 'requests.arrived', stat: 'rate' },
      unit: '/s',
      help: 'requests per second',
    },
    chip: durable.harm.script === undefined ? undefined : { text: 'scripts ran', tone: 'bad' },
    meters: [{ label: 'in flight', text: String(waiting) }],
  }),
  inspect: ({ waiting, sameSite, durable }) => ({
    inFlight: waiting,
    sameSite,
    foreignScriptsRun: durable.harm.script ?? 0,
    lastRefusal: durable.reason,
  }),
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
  roots: ['think'],
  steps: { events: ASKING },
});
