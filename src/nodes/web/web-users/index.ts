/**
 * Honest users of a shop, with their browsers. They also visit another site. A browser runs the scripts and sends the
 * cookies that the headers of the shop allow.
 */
import { defineNode, ref, type Context, type Ended, type SentRequest } from '../../../kernel/index';
import { headerOf, jsonObjectOf, type HttpRequest, type HttpResponse } from '../../../patterns/edge/index';
import { fateOf, FORGED_TARGET, FORGERIES } from '../../../patterns/web-defences/index';
import { httpResponseIn } from '../../toolkit/http';
import {
  beginAsking,
  endAsking,
  MANUAL_USER,
  noUsers,
  think,
  userParams,
  users,
} from '../../toolkit/traits/users';
import { timeout } from '../../toolkit/traits/timeout';
import { explainResponse } from '../../toolkit/exchanges';
import { requestAction } from '../../toolkit/request-action';
import { ACCOUNTS } from '../accounts';
import { attackMetrics, countStopped, noteDamage } from '../attacks';
import { CALL, timeoutParam } from '../calling';
import { WEB_USERS } from '../kinds';
import { CSRF_HEADER, formRequest, userOf, type CommentView, type WebMessages } from '../messages';
import { honestRequest, NAMED_REQUESTS } from './habits';
import type { WebUsersState } from './state';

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

/** With every so many requests a user also opens the other site. */
const VISIT_EVERY = 3;

type Asked = {
  readonly user: number;
  readonly id: number;
  readonly sinceUs: number;
  readonly request: HttpRequest;
};

function send(ctx: UsersContext, { csrfTokens }: WebUsersState, asked: Asked): void {
  const { target, headers } = asked.request;
  const token = target === '/pay' && csrfTokens.get(userOf(asked.request) ?? '');
  const request = token ? { ...asked.request, headers: { ...headers, [CSRF_HEADER]: token } } : asked.request;
  const options = { policies: CALL, request: asked.id, data: { ...asked, request } };
  ctx.call(ctx.params.to, 'http', { ...request, client: asked.user + 1 }, options);
}

/** [WD8] @returns whether a payment has only lacked the token, and can be submitted again */
function takeCsrfToken({ csrfTokens }: WebUsersState, request: HttpRequest, response: HttpResponse): boolean {
  const [token, user] = [headerOf(response, CSRF_HEADER), userOf(request)];
  if (!token || user === null) return false;
  const isRejected = request.target === '/pay' && response.status === 403;
  if (isRejected || !csrfTokens.has(user)) csrfTokens.set(user, token);
  return isRejected && headerOf(request, CSRF_HEADER) === null;
}

function ask(ctx: UsersContext, state: WebUsersState, user: number): void {
  const { visits } = ctx.params;
  send(ctx, state, {
    user,
    id: beginAsking(ctx, state),
    sinceUs: ctx.nowUs,
    request: honestRequest(state.sent++),
  });
  if (visits !== '' && state.sent % VISIT_EVERY === 0)
    ctx.call(
      visits,
      'http',
      { ...formRequest('GET', '/', null), client: user + 1 },
      { policies: CALL, data: 'visit' },
    );
}

function sendByHand(ctx: UsersContext, state: WebUsersState, { operation = 'browse' }: SentRequest): null {
  const request = honestRequest(NAMED_REQUESTS[operation]);
  send(ctx, state, { user: MANUAL_USER, id: beginAsking(ctx, state), sinceUs: ctx.nowUs, request });
  return null;
}

function onOutcome(ctx: UsersContext, state: WebUsersState, end: Ended<WebMessages>): void {
  const response = httpResponseIn(end.answer);
  if (end.data === 'visit' && response) openOtherSite(ctx, state, response);
  if (typeof end.data === 'string') return;
  const asked = end.data as Asked;
  explainResponse(ctx, asked.id, asked.request, response);
  if (response && takeCsrfToken(state, asked.request, response)) {
    send(ctx, state, asked);
    return;
  }
  if (response) openShopPage(ctx, state, response);
  if (end.status === 'rejected' && response) {
    const detail = jsonObjectOf(response.body)?.detail;
    state.durable.refused++;
    state.durable.reason = typeof detail === 'string' ? detail : '';
    ctx.stateChanged();
  }
  endAsking(ctx, state, { status: end.status, startedAtUs: asked.sinceUs });
  think(ctx, state, asked.user);
}

function openShopPage(ctx: UsersContext, state: WebUsersState, response: HttpResponse): void {
  state.sameSite = /SameSite=(\w+)/.exec(headerOf(response, 'Set-Cookie') ?? '')?.[1] ?? state.sameSite;
  const comments = jsonObjectOf(response.body)?.comments;
  if (!Array.isArray(comments)) return;
  for (const { html, postedAtUs } of comments as CommentView[]) {
    const fate = fateOf(html, headerOf(response, 'Content-Security-Policy'));
    if (fate === 'blocked') countStopped(ctx, 'script', 'csp');
    if (fate !== 'runs') continue;
    ctx.count('script.through');
    ctx.log(`a browser runs the comment ${html}`, { detail: true });
    state.durable.scriptPostedAtUs = postedAtUs;
    noteDamage(ctx, state.durable.harm, 'script');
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

export const kind = defineNode({
  kind: WEB_USERS,
  title: 'Users with browsers',
  params,
  runMetrics: attackMetrics,
  traits: [timeout(CALL), users(ask)],
  disk: () => ({ harm: {}, scriptPostedAtUs: 0, refused: 0, reason: '' }),
  state: (_ctx: UsersContext, durable): WebUsersState => ({
    ...noUsers(),
    sent: 0,
    sameSite: 'Lax',
    csrfTokens: new Map(),
    durable,
  }),
  onOutcome,
  actions: { request: requestAction(sendByHand, () => ({ operations: Object.keys(NAMED_REQUESTS) })) },
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
});
