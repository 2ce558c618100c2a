/**
 * An auth service: issues a signed token for a password, validates tokens for gateways, and revokes them. Logins and
 * validations share its workers. Its key and its revocations are on disk.
 */
import * as base64url from 'jose/base64url';
import { counter, defineNode, int, onOff, real, US_PER_S } from '../../../kernel/index';
import type { Context } from '../../../kernel/index';
import { jsonObjectOf, jsonResponse, problemResponse, type HttpResponse } from '../../../patterns/edge/index';
import {
  ALL_CHECKS,
  detectReuse,
  redeemRefreshToken,
  rotateRefreshToken,
  signToken,
  verifyToken,
} from '../../../patterns/tokens/index';
import { endOf } from '../../toolkit/http';
import { createStation } from '../../toolkit/station';
import { stationParams } from '../../toolkit/params/station';
import { serviceUs, workerPool } from '../../toolkit/traits/worker-pool';
import { AUTH_SERVICE } from '../kinds';
import type { AuthMessages } from '../messages';
import { AUDIENCE, ISSUER, passwordOf, userName } from '../site';
import type { AuthState, Task } from './state';

const params = {
  ...stationParams,
  serviceTimeMs: { ...stationParams.serviceTimeMs, title: 'Token check time' },
  loginMs: real({
    title: 'Login time',
    help: 'Mean time to hash a password. It is deliberately long, so that guessing is slow.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 100,
    logScale: true,
  }),
  tokenSec: int({
    title: 'Token lifetime',
    help: 'How long a new token is valid. A short one needs frequent renewals; a long one helps a thief.',
    unit: 's',
    min: 2,
    max: 86_400,
    default: 3600,
    logScale: true,
  }),
  refreshTokens: onOff({
    title: 'Refresh tokens',
    help: 'A login also returns a revocable refresh token. Clients exchange it for new access tokens, without the password.',
    default: false,
  }),
  rotation: onOff({
    title: 'Refresh token rotation',
    help: 'Each renewal replaces the refresh token. If an old one is used again, the new one is revoked too.',
    default: false,
    when: { param: 'refreshTokens', is: [true] },
  }),
};

export type AuthContext = Context<typeof params, AuthMessages>;

const KEY_BYTES = 32;
const NAME = /^[a-z0-9]{1,12}$/;

function drawKey(ctx: AuthContext): string {
  return base64url.encode(Uint8Array.from({ length: KEY_BYTES }, () => ctx.below('key', 256)));
}

function durationUs(ctx: AuthContext, task: Task): number {
  const hashesPassword = task.type === 'http' && jsonObjectOf(task.body.body)?.grant_type !== 'refresh_token';
  return serviceUs(ctx, hashesPassword ? ctx.params.loginMs : ctx.params.serviceTimeMs);
}

function answer(ctx: AuthContext, state: AuthState, message: Task): void {
  const { key, revoked } = state.durable;
  state.usedAtUs = ctx.clockUs();
  if (message.type === 'http') {
    const response = logIn(ctx, state, message.body.body);
    ctx.explain?.(
      message.request,
      'login',
      `{${ctx.id}} ${response.status < 400 ? 'accepts the credentials, and issues a token' : 'does not accept the credentials'}.`,
    );
    ctx.reply(message, endOf(response), response);
  } else if (message.type === 'keys') ctx.reply(message, 'completed', { key, revoked: new Map(revoked) });
  else {
    const verifier = { key, revoked, issuer: ISSUER, audience: AUDIENCE, leewayUs: 0, checks: ALL_CHECKS };
    ctx.count('checks');
    const found = verifyToken(message.body.token, verifier, ctx.clockUs());
    ctx.explain?.(
      message.request,
      'token check',
      `{${ctx.id}} tells {${message.from}} that the token is ${typeof found === 'string' ? 'not ' : ''}valid.`,
    );
    ctx.reply(message, 'completed', { found });
  }
}

/** [TK7] [TK8] @returns the user who gets a new access token, or null */
function redeem(ctx: AuthContext, { durable }: AuthState, token: string, scope: unknown): string | null {
  const { grants } = durable;
  if (!ctx.params.rotation) return redeemRefreshToken(grants, token);
  const robbed = detectReuse(grants, token);
  if (robbed !== null) {
    revokeGrant(ctx, durable, robbed);
    ctx.count('reuses');
  }
  const user = redeemRefreshToken(grants, token);
  const grant = grants.get(user ?? '');
  const isForApi = scope !== 'mail' && scope !== 'test';
  if (user !== null && grant && isForApi) grants.set(user, rotateRefreshToken(grant, drawKey(ctx)));
  return user;
}

function logIn(ctx: AuthContext, state: AuthState, body: string): HttpResponse {
  const { user, password, scope, grant_type: grantType, refresh_token: token } = jsonObjectOf(body) ?? {};
  if (grantType === 'refresh_token') {
    const owner =
      ctx.params.refreshTokens && typeof token === 'string' ? redeem(ctx, state, token, scope) : null;
    ctx.count(owner === null ? 'refreshesRejected' : 'refreshes');
    return owner === null
      ? problemResponse(400, 'The refresh token is invalid or revoked.')
      : issue(ctx, state, owner, scope);
  }
  ctx.count('logins');
  if (typeof user !== 'string' || !NAME.test(user) || password !== passwordOf(user))
    return problemResponse(400, 'The user or the password is wrong.');
  return issue(ctx, state, user, scope);
}

function refreshTokenOf(ctx: AuthContext, { grants }: AuthState['durable'], user: string): string {
  const known = grants.get(user);
  if (known?.revokedAtUs === null) return known.token;
  const token = `${user}.${drawKey(ctx)}`;
  grants.set(user, { token, issuedAtUs: ctx.nowUs, revokedAtUs: null });
  return token;
}

/** The same key also signs for a mail service and for a test system. Only the claims tell these tokens apart. */
function issue(ctx: AuthContext, { durable }: AuthState, user: string, scope: unknown): HttpResponse {
  const claims = {
    iss: scope === 'test' ? 'test' : ISSUER,
    aud: scope === 'mail' ? 'mail' : AUDIENCE,
    sub: user,
    exp: Math.ceil(ctx.clockUs() / US_PER_S) + ctx.params.tokenSec,
    jti: String(++durable.issued),
  };
  const content = {
    access_token: signToken(claims, durable.key),
    token_type: 'Bearer',
    ...(ctx.params.refreshTokens && { refresh_token: refreshTokenOf(ctx, durable, user) }),
  };
  return jsonResponse(200, { ...content, expires_in: ctx.params.tokenSec }, { 'Cache-Control': 'no-store' });
}

function revokeGrant(ctx: AuthContext, { grants }: AuthState['durable'], user: string): void {
  const grant = grants.get(user);
  if (grant) grant.revokedAtUs ??= ctx.nowUs;
}

function revoke(ctx: AuthContext, { durable }: AuthState, text: string): string | null {
  const user = text === '' ? userName(0) : text;
  if (!NAME.test(user)) return 'A user name has up to 12 lower-case letters and digits.';
  durable.revoked.set(user, durable.issued);
  revokeGrant(ctx, durable, user);
  ctx.log(`revokes the tokens of ${user}`);
  return null;
}

export const kind = defineNode({
  kind: AUTH_SERVICE,
  title: 'Auth service',
  params,
  metrics: {
    logins: counter('logins', 'passwords checked'),
    checks: counter('tokens', 'tokens checked for gateways'),
    refreshes: counter('tokens', 'access tokens issued for a refresh token'),
    refreshesRejected: counter('requests', 'refresh tokens rejected'),
    reuses: counter('tokens', 'refresh tokens revoked because an old one was reused'),
  },
  traits: [workerPool(['http', 'introspect', 'keys'], answer, { durationUs })],
  disk: (ctx: AuthContext) => ({ key: drawKey(ctx), issued: 0, revoked: new Map(), grants: new Map() }),
  state: (_ctx: AuthContext, durable): AuthState => ({ durable, station: createStation(), usedAtUs: 0 }),
  expects: { received: { http: 'target', introspect: 'token' } },
  actions: {
    revoke: {
      title: 'Revoke ann’s tokens',
      help: 'Invalidates all tokens issued to ann so far. She can log in again. On the command line a name may follow.',
      takesText: true,
      titleFor: (user) => `Revoke ${user}’s tokens`,
      run: revoke,
    },
    revokeRefresh: {
      title: 'Revoke ann’s refresh token',
      help: 'Her next renewal needs the password. Her access token stays valid until it expires.',
      offered: ({ refreshTokens }) => refreshTokens,
      refuse: ({ durable }) =>
        durable.grants.get(userName(0))?.revokedAtUs === null ? null : 'ann has no valid refresh token.',
      run: (ctx, { durable }) => {
        revokeGrant(ctx, durable, userName(0));
        return null;
      },
    },
  },
});
