/** A small shop with a search, comments, orders, payments and a login. Each of its defences can be switched off. */
import { counter, defineNode, isGood, US_PER_S, type CallEnd, type Message } from '../../../kernel/index';
import { isSafe, problemResponse, sentFor, type HttpResponse } from '../../../patterns/edge/index';
import { createLimiters, useSettings, type LimiterSettings } from '../../../patterns/rate-limiting/index';
import { POLICIES } from '../../../patterns/web-defences/index';
import { endOf, httpRequestIn } from '../../toolkit/http';
import { timeout } from '../../toolkit/traits/timeout';
import { attackMetrics } from '../attacks';
import { CALL } from '../calling';
import { WEB_APP } from '../kinds';
import { CSRF_HEADER, userOf, type WebQuestion } from '../messages';
import { refusalOf, responseOf } from './pages';
import { webAppParams } from './params';
import type { WebAppContext, WebAppState } from './state';

function loginLimit({ params }: WebAppContext): LimiterSettings {
  const limit = params.wrongPerMinute;
  return {
    $shared: true,
    algorithm: 'slidingLog',
    limit,
    periodUs: 60 * US_PER_S,
    burst: 1,
    floorsRefill: false,
  };
}

function csrfTokenOf(ctx: WebAppContext, { csrfTokens }: WebAppState, user: string): string {
  const token =
    csrfTokens.get(user) ?? Array.from({ length: 32 }, () => ctx.below('csrf', 16).toString(16)).join('');
  csrfTokens.set(user, token);
  return token;
}

/** Two defences are the browser's work. The shop asks for them in its headers. */
function respond(ctx: WebAppContext, state: WebAppState, message: Message, response: HttpResponse): void {
  const policy = POLICIES[ctx.params.csp];
  const request = message.body as WebQuestion;
  const user = userOf(request);
  const headers = {
    ...response.headers,
    ...(policy !== null && { 'Content-Security-Policy': policy }),
    // The cookie chooses the page, and a cookie keeps no cache from sharing it.
    'Cache-Control': 'private',
    ...(user !== null && {
      'Set-Cookie': `session=${user}; Secure; HttpOnly; SameSite=${ctx.params.sameSite}`,
      ...(ctx.params.csrfTokens && { [CSRF_HEADER]: csrfTokenOf(ctx, state, user) }),
    }),
  };
  ctx.reply(message, endOf(response), sentFor(request, { ...response, headers }));
}

function onMessage(ctx: WebAppContext, state: WebAppState, message: Message): void {
  if (message.role === 'note') return;
  const request = httpRequestIn(message);
  if (!request) {
    ctx.reply(message, 'failed');
    return;
  }
  const refusal = refusalOf(ctx, state, request);
  if (refusal) respond(ctx, state, message, refusal);
  else {
    const options = { policies: CALL, serving: message, data: message };
    ctx.call(ctx.params.database, isSafe(request.method) ? 'read' : 'write', { key: 0, value: 0 }, options);
  }
}

function onOutcome(ctx: WebAppContext, state: WebAppState, { data, status }: CallEnd): void {
  const message = data as Message;
  const response = isGood(status)
    ? responseOf(ctx, state, message.body as WebQuestion)
    : problemResponse(503, 'The database does not answer.');
  respond(ctx, state, message, response);
}

export const kind = defineNode({
  kind: WEB_APP,
  title: 'Web application',
  params: webAppParams,
  metrics: {
    'honest.validation': counter('requests', 'legitimate inputs rejected', 'less'),
    'honest.loginLimit': counter('requests', 'legitimate logins rejected', 'less'),
    'honest.csrfToken': counter('requests', 'legitimate payments with an outdated CSRF token', 'less'),
  },
  runMetrics: attackMetrics,
  traits: [timeout(CALL)],
  disk: () => ({ newComments: [], harm: {} }),
  state: (ctx: WebAppContext, durable): WebAppState => ({
    logins: createLimiters(loginLimit(ctx)),
    csrfTokens: new Map(),
    durable,
  }),
  onMessage,
  onOutcome,
  onParams: (ctx, { logins }) => {
    useSettings(logins, loginLimit(ctx));
  },
  unaffectedBy: { skew: 'compares no clocks', slow: 'leaves the work to its database' },
});
