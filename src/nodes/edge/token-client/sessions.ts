/** How users get their tokens, send requests with them, and lose them. */
import { isGood, US_PER_S, type Ended, type Status } from '../../../kernel/index';
import { headerOf, jsonObjectOf, segmentsOf, type HttpRequest } from '../../../patterns/edge/index';
import { explainResponse, noteExchange } from '../../toolkit/exchanges';
import { endOf, httpResponseIn, type HttpMessages } from '../../toolkit/http';
import { bearerOf, ownerOf, THIEF_ADDRESS, userName } from '../site';
import { loginOf, TOKEN } from './requests';
import { NO_REQUEST, type ClientContext, type ClientState, type Errand, type Session } from './state';

type Login = {
  readonly user: number;
  readonly scope?: 'mail' | 'test';
  readonly refreshToken: string;
  readonly isThief?: true;
};
/** The data of a call. */
type Sent = { readonly request: HttpRequest } & ({ readonly errand: Errand } | Login);

/** A token is renewed when this part of its life is over. */
const RENEW_AT = 0.75;
/** So many of the thief's earlier tokens are kept, to be drawn. */
const EARLIER_KEPT = 4;

function sessionOf({ sessions }: ClientState, user: number): Session {
  const known = sessions.get(user);
  if (known) return known;
  const session = {
    token: '',
    refreshToken: '',
    renewAtUs: 0,
    endsAtUs: 0,
    isLoggingIn: false,
    isLoggedOut: false,
    waiting: [],
  };
  sessions.set(user, session);
  return session;
}

/** Begins a logical request. When it needs the user's token and there is none, it waits for a login. */
export function ask(
  ctx: ClientContext,
  state: ClientState,
  what: Omit<Errand, '$shared' | 'number' | 'sinceUs'>,
): void {
  const number = what.by === 'thief' ? NO_REQUEST : ctx.beginRequest();
  const errand: Errand = { $shared: true, number, sinceUs: ctx.nowUs, ...what };
  const { user, request, label } = errand;
  if (label !== '') noteExchange(state.exchanges, label, { atUs: ctx.nowUs, request, response: 'under way' });
  if (bearerOf(request) !== TOKEN) {
    send(ctx, errand, request);
    return;
  }
  const session = sessionOf(state, user);
  if (ctx.nowUs >= session.renewAtUs && !session.isLoggingIn) {
    session.isLoggingIn = true;
    logIn(ctx, { user, refreshToken: session.refreshToken });
  }
  if (ctx.nowUs < session.endsAtUs) send(ctx, errand, withToken(request, session.token));
  else {
    ctx.explain?.(
      errand.number,
      'login',
      `{${ctx.id}} has no valid token, so the request waits for a login.`,
    );
    session.waiting.push(errand);
  }
}

function withToken(request: HttpRequest, token: string): HttpRequest {
  const fields = Object.entries(request.headers).map(
    ([name, value]) => [name, value.replace(TOKEN, token)] as const,
  );
  return { ...request, headers: Object.fromEntries(fields) };
}

function send(ctx: ClientContext, errand: Errand, request: HttpRequest): void {
  const isThief = errand.by === 'thief';
  const isManaged = isThief ? ctx.params.thiefHasDevice : errand.by !== 'phone';
  const question = { ...request, client: isThief ? THIEF_ADDRESS : errand.user, isManaged };
  const data: Sent = { request, errand };
  ctx.call(ctx.params.to, 'http', question, { policies: 'request', request: errand.number, data });
}

function logIn(ctx: ClientContext, login: Login): void {
  const request = loginOf(userName(login.user), login.scope, login.refreshToken);
  const data: Sent = { request, ...login };
  const isManaged = !login.isThief || ctx.params.thiefHasDevice;
  if (login.refreshToken === '') ctx.count('logins');
  if (login.refreshToken === '' && login.scope === undefined) ctx.count('prompts');
  ctx.call(
    ctx.params.to,
    'http',
    { ...request, client: login.isThief ? THIEF_ADDRESS : login.user, isManaged },
    { policies: 'request', data },
  );
}

/** A thief who also has the refresh token renews the access token as its owner would. */
export function renewStolenToken(ctx: ClientContext, { theft }: ClientState): void {
  if (!theft?.refreshToken || theft.isLoggingIn || ctx.nowUs < theft.renewAtUs) return;
  theft.isLoggingIn = true;
  logIn(ctx, { user: ctx.params.firstUser, refreshToken: theft.refreshToken, isThief: true });
}

export function onOutcome(ctx: ClientContext, state: ClientState, end: Ended<HttpMessages>): void {
  const sent = end.data as Sent;
  const { request } = sent;
  const response = httpResponseIn(end.answer);
  const errand = 'errand' in sent ? sent.errand : null;
  const label = errand?.label || `${request.method} /${segmentsOf(request)[0]}`;
  const atUs = errand?.sinceUs ?? end.startedAtUs;
  noteExchange(state.exchanges, label, { atUs, request, response: response ?? 'no answer' });
  const status = response ? endOf(response) : end.status;
  if (!('errand' in sent)) {
    onLogin(ctx, state, sent, end, status);
    return;
  }
  const { by, user, sinceUs, number } = sent.errand;
  if (number !== NO_REQUEST) {
    explainResponse(ctx, number, request, response);
    ctx.endRequest(status, sinceUs, by === 'thief');
  }
  if (by === 'thief' && state.theft) state.theft.isRefused = !isGood(status);
  if (by === 'thief') ctx.count(isGood(status) ? 'stolenAnswers' : 'stolenRejected');
  if (by !== 'usual' || response === null) return;
  if (response.status === 401 && headerOf(response, 'WWW-Authenticate') !== null)
    dropToken(ctx, sessionOf(state, user), bearerOf(request));
  if (!isGood(status)) return;
  state.sinceForeignPage++;
  if ([userName(user), ''].includes(ownerOf(response))) return;
  ctx.explain?.(
    number,
    'wrong user',
    `The response has the data of ${ownerOf(response)}, not of ${userName(user)}.`,
  );
  state.sinceForeignPage = 0;
  ctx.count('foreignPages');
}

/** 401 says that the token is bad, so the client believes it. */
function dropToken(ctx: ClientContext, session: Session, refused: string | null): void {
  if (session.token !== refused) return;
  Object.assign(session, { token: '', renewAtUs: 0, endsAtUs: 0, isLoggedOut: true });
  ctx.count('droppedTokens');
}

function onLogin(
  ctx: ClientContext,
  state: ClientState,
  login: Login,
  end: Ended<HttpMessages>,
  status: Status,
): void {
  const response = httpResponseIn(end.answer);
  const {
    access_token: token,
    expires_in: lifeSec,
    refresh_token: refreshToken,
  } = jsonObjectOf(response?.body ?? '') ?? {};
  const hasToken = typeof token === 'string' && typeof lifeSec === 'number';
  if (login.scope !== undefined) {
    if (hasToken) state.spares[login.scope] = token;
    return;
  }
  const after = (part: number): number => end.startedAtUs + part * Number(lifeSec) * US_PER_S;
  const isGrantInvalid = login.refreshToken !== '' && response?.status === 400;
  if (login.isThief) {
    const { theft } = state;
    if (!theft) return;
    const earlier = [...theft.earlier, theft.token].slice(-EARLIER_KEPT);
    theft.isLoggingIn = false;
    if (hasToken) Object.assign(theft, { token, earlier, renewAtUs: after(RENEW_AT) });
    if (typeof refreshToken === 'string') theft.refreshToken = refreshToken;
    if (isGrantInvalid) theft.refreshToken = '';
    return;
  }
  const session = sessionOf(state, login.user);
  if (isGrantInvalid) {
    session.refreshToken = '';
    logIn(ctx, { user: login.user, refreshToken: '' });
    return;
  }
  if (typeof refreshToken === 'string') session.refreshToken = refreshToken;
  session.isLoggingIn = false;
  if (hasToken) {
    if (ctx.params.site === 'office' && login.user === ctx.params.firstUser) renewSpares(ctx, state, session);
    Object.assign(session, { token, renewAtUs: after(RENEW_AT), endsAtUs: after(1), isLoggedOut: false });
  }
  for (const errand of session.waiting.splice(0)) {
    const { label, sinceUs: atUs, request } = errand;
    if (hasToken) send(ctx, errand, withToken(request, token));
    else {
      if (label !== '') noteExchange(state.exchanges, label, { atUs, request, response: 'no answer' });
      ctx.explain?.(errand.number, 'no token', `The login fails, so {${ctx.id}} cannot send the request.`);
      ctx.endRequest(isGood(status) ? 'failed' : status, atUs);
    }
  }
}

/** The first user of an office also logs in to the mail service and the test system, and keeps her old tokens. */
function renewSpares(ctx: ClientContext, { spares }: ClientState, { token, refreshToken }: Session): void {
  if (token !== '') {
    spares.expired = spares.previous;
    spares.previous = token;
  }
  for (const scope of ['mail', 'test'] as const)
    logIn(ctx, { user: ctx.params.firstUser, scope, refreshToken });
}
