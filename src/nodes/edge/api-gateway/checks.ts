/** The stages of a gateway. Each lets a request pass, refuses it, or asks another node first. */
import { murmur3, US_PER_S } from '../../../kernel/index';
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
  type Passage,
} from './state';

export type Refusal = { readonly cause: Cause; readonly headers?: HttpHeaders };

/** `user` is what authentication has found. */
export type Result = 'passes' | 'waits' | { readonly user: string } | Refusal;

type Check = (ctx: GatewayContext, state: GatewayState, passage: Passage) => Result;

export function isLogin({ tokens }: GatewayParams, request: HttpRequest): boolean {
  return tokens !== 'none' && segmentsOf(request)[0] === LOGIN;
}

function limit(ctx: GatewayContext, limiters: Limiters, key: number, cause: Cause): Result {
  const decision = admitKey(limiters, key, ctx.clockUs());
  if (decision.allowed) return 'passes';
  const fields = Object.entries(headersOf(decision, limiters.settings, ctx.params.limitFields));
  return { cause, headers: Object.fromEntries(fields.map(([name, value]) => [name, String(value)])) };
}

const limitByUser: Check = (ctx, { byUser }, { request, user }) => {
  if (!ctx.params.userLimit) return 'passes';
  const name = user === '' ? claimedUserOf(request) : user;
  return name === '' ? 'passes' : limit(ctx, byUser, murmur3(name), 'userOverLimit');
};

export function resultOf(found: Claims | TokenProblem): Result {
  return typeof found === 'string' ? { cause: found } : { user: found.sub };
}

const authenticate: Check = (ctx, state, passage) => {
  const { params } = ctx;
  const { keys } = state;
  if (params.tokens === 'none' || isLogin(params, passage.request)) return 'passes';
  const token = bearerOf(passage.request);
  if (token === null) return { cause: 'noToken' };
  if (params.tokens === 'asks') {
    const options = { policies: HELPERS.auth, serving: passage.message, data: passage };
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

export function accessOf({ request, user }: Passage): Access {
  return { user, permission: permissionOf(request), isManaged: request.isManaged === true };
}

const authorise: Check = (ctx, _state, passage) => {
  const { params } = ctx;
  const { request, user, service, message } = passage;
  if (isLogin(params, request)) return 'passes';
  if (params.policy === '') {
    const isForeign = namesOf(params.personal).includes(service) && !isOwnPath(request, user);
    return isForeign ? { cause: 'notOwner' } : 'passes';
  }
  const options = { policies: HELPERS.policy, serving: message, data: passage };
  ctx.call(params.policy, 'authorise', accessOf(passage), options);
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
    ctx.params.addressLimit ? limit(ctx, byAddress, request.client, 'addressOverLimit') : 'passes',
  size: ({ params }, _state, { request }) =>
    bodyBytesOf(request) > params.largestBody ? { cause: 'tooLarge' } : 'passes',
  authenticate,
  'per-user limit': limitByUser,
  authorise,
  route,
};
