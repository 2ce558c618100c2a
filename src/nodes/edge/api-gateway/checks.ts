/** The stages of a gateway. Each lets a request pass, refuses it, or asks another node first. */
import { escapeBraces, murmur3, US_PER_S } from '../../../kernel/index';
import {
  bodyBytesOf,
  isOwnPath,
  READING,
  segmentsOf,
  type Cause,
  type HttpHeaders,
  type HttpRequest,
  type Stage,
} from '../../../patterns/edge/index';
import { permissionOf, type Access } from '../../../patterns/access/index';
import { admitKey, headersOf, type Limiters } from '../../../patterns/rate-limiting/index';
import { verifyToken, type Claims, type TokenProblem } from '../../../patterns/tokens/index';
import { AUDIENCE, bearerOf, claimedUserOf, ISSUER, LOGIN } from '../site';
import {
  HELPERS,
  namesOf,
  type GatewayContext,
  type GatewayParams,
  type GatewayState,
  type Exchange,
} from './state';

export type Refusal = { readonly cause: Cause; readonly headers?: HttpHeaders };

/** `user` is what authentication has found. */
export type Verdict = 'passes' | { readonly user: string } | Refusal;

type Result = Verdict | 'waits';

type Check = (ctx: GatewayContext, state: GatewayState, exchange: Exchange) => Result;

export function isLogin({ tokens }: GatewayParams, request: HttpRequest): boolean {
  return tokens !== 'none' && segmentsOf(request)[0] === LOGIN;
}

function rateLimit(ctx: GatewayContext, limiters: Limiters, key: number, cause: Cause): Result {
  const decision = admitKey(limiters, key, ctx.clockUs());
  if (decision.allowed) return 'passes';
  const fields = Object.entries(headersOf(decision, limiters.settings, ctx.params.limitFields));
  return { cause, headers: Object.fromEntries(fields.map(([name, value]) => [name, String(value)])) };
}

/**
 * Each user has a token bucket. Before authentication the name is only a claim, so a forger can drain another user's bucket.
 * @shown applies the per-user limit to {exchange.request.method} {exchange.request.target}
 * @value user, verifiedUser, claimedUserOf: {$ === '' ? 'empty' : $}
 * @decides return rateLimit
 * @value rateLimit: {$.cause ?? $}
 */
// prettier-ignore
function limitByUser(
  ctx: GatewayContext, gateway: GatewayState, exchange: Exchange,
): Result {
  if (!ctx.params.userLimit) return 'passes';
  // Empty until the authentication stage has verified the token.
  const { user: verifiedUser, request } = exchange;
  const user =
    verifiedUser === '' ? claimedUserOf(request) : verifiedUser;
  // Anonymous requests are left to the per-IP limit.
  if (user === '') return 'passes';
  // The buckets are kept by a hash of the name.
  return rateLimit(ctx, gateway.byUser, murmur3(user), 'userOverLimit');
}

export function resultOf(found: Claims | TokenProblem): Verdict {
  return typeof found === 'string' ? { cause: found } : { user: found.sub };
}

const authenticate: Check = (ctx, state, exchange) => {
  const { params } = ctx;
  const { keys } = state;
  if (params.tokens === 'none' || isLogin(params, exchange.request)) return 'passes';
  const token = bearerOf(exchange.request);
  if (token === null) return { cause: 'noToken' };
  if (params.tokens === 'asks') {
    const options = { policies: HELPERS.auth, serving: exchange.message, data: exchange };
    ctx.explain?.(
      exchange.message.request,
      'authenticate',
      `{${ctx.id}} asks {${params.auth}} whether the token is valid.`,
    );
    ctx.call(params.auth, 'introspect', { token }, options);
    return 'waits';
  }
  if (keys === null) return { cause: 'authFailed' };
  const checks = {
    algorithm: params.checksAlgorithm,
    signature: params.checksSignature,
    issuer: params.checksIssuer,
    audience: params.checksAudience,
    expiry: params.checksExpiry,
  };
  const leewayUs = params.leewaySec * US_PER_S;
  const verifier = { ...keys, issuer: ISSUER, audience: AUDIENCE, leewayUs, checks };
  state.checkedAtUs = ctx.clockUs();
  return resultOf(verifyToken(token, verifier, state.checkedAtUs));
};

export function accessOf({ request, user }: Exchange): Access {
  return { user, permission: permissionOf(request), isManaged: request.isManaged === true };
}

const authorise: Check = (ctx, _state, exchange) => {
  const { params } = ctx;
  const { request, user, service, message } = exchange;
  if (isLogin(params, request)) return 'passes';
  if (params.policy === '') {
    const isForeign = namesOf(params.personal).includes(service) && !isOwnPath(request, user);
    return isForeign ? { cause: 'notOwner' } : 'passes';
  }
  const options = { policies: HELPERS.policy, serving: message, data: exchange };
  ctx.explain?.(
    message.request,
    'authorise',
    `{${ctx.id}} ${user && `has accepted the token of ${escapeBraces(user)}, and `}asks {${params.policy}} whether the request is allowed.`,
  );
  ctx.call(params.policy, 'authorise', accessOf(exchange), options);
  return 'waits';
};

const route: Check = ({ params }, _state, { request, service }) => {
  if (service === '') return { cause: 'noRoute' };
  const only = isLogin(params, request)
    ? ['POST']
    : namesOf(params.readOnly).includes(service)
      ? READING
      : null;
  if (only === null || only.includes(request.method)) return 'passes';
  return { cause: 'wrongMethod', headers: { Allow: only.join(', ') } };
};

export const CHECKS: Readonly<Record<Stage, Check>> = {
  'per-IP limit': (ctx, { byAddress }, { request }) =>
    ctx.params.addressLimit ? rateLimit(ctx, byAddress, request.client, 'addressOverLimit') : 'passes',
  size: ({ params }, _state, { request }) =>
    bodyBytesOf(request) > params.largestBody ? { cause: 'tooLarge' } : 'passes',
  authenticate,
  'per-user limit': limitByUser,
  authorise,
  route,
};
