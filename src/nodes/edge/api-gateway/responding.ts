/** The one place where a gateway answers a request, and counts the answer. */
import type { Context } from '../../../kernel/index';
import { CAUSES, refusalOf, sentFor, type Cause, type HttpResponse } from '../../../patterns/edge/index';
import { endOf } from '../../toolkit/http';
import { LOGIN } from '../site';
import { isLogin, type Refusal } from './checks';
import type { Ending, GatewayContext, GatewayState, Exchange } from './state';
import { WORDS } from './words';

/** The card shows so many of the newest endings. */
const ENDINGS_KEPT = 60;

/** The causes that the gateway decides itself. With the others it passes on the failure of a call. */
const REASONS: Readonly<Partial<Record<Cause, string>>> = {
  noToken: '{me} required a token, and got none',
  malformed: '{me} found the token malformed',
  otherAlgorithm: '{me} did not accept the algorithm of the token',
  badSignature: '{me} could not verify the signature of the token',
  otherIssuer: '{me} did not accept the issuer of the token',
  otherAudience: '{me} did not accept the audience of the token',
  notYetValid: '{me} found the token not valid yet',
  expired: '{me} found the token expired',
  revoked: '{me} found the token revoked',
  notOwner: '{me} denied access to the path of another user',
  noRight: '{me} denied access to the role of the user',
  unknownDevice: '{me} required a managed device for changes',
  highRisk: '{me} denied access for a high risk score',
  noRoute: '{me} had no route for the path',
  wrongMethod: '{me} did not allow the method on that path',
  tooLarge: 'the body exceeded the size limit at {me}',
  addressOverLimit: 'the rate limit per IP address at {me} was exceeded',
  userOverLimit: 'the rate limit per user at {me} was exceeded',
  authFailed: '{me} could not check tokens without the auth service',
  policyFailed: '{me} failed closed without a decision from the policy engine',
};

export function refuse(ctx: GatewayContext, state: GatewayState, exchange: Exchange, refusal: Refusal): void {
  const { cause, headers } = refusal;
  const told = cause === 'authFailed' && ctx.params.blamesToken ? 'malformed' : cause;
  ctx.count(`status${CAUSES[told].status}`);
  ctx.explain?.(
    exchange.message.request,
    WORDS[cause][0],
    `{${ctx.id}} returns ${CAUSES[told].status}: ${WORDS[cause][1]}.`,
  );
  const reason = REASONS[cause];
  if (reason) ctx.giveReason(exchange.message.request, cause, reason);
  respond(ctx, state, exchange, refusalOf(told, headers), cause);
}

function recordEnding(state: GatewayState, ending: Ending): void {
  if (state.lately.push(ending) > ENDINGS_KEPT) state.lately.shift();
  if (ending === 'served' || ending === state.mainFailure) return;
  const countOf = (one: Ending | null): number => state.lately.filter((other) => other === one).length;
  if (countOf(ending) > 2 * countOf(state.mainFailure)) state.mainFailure = ending;
}

export function respond(
  ctx: GatewayContext,
  state: GatewayState,
  { message, request, service }: Exchange,
  response: HttpResponse,
  ending: Ending = response.status < 500 ? 'served' : 'serviceError',
): void {
  ctx.count(ending);
  recordEnding(state, ending);
  const route = isLogin(ctx.params, request) ? LOGIN : service;
  const counts = state.statuses.get(route) ?? new Map<number, number>();
  state.statuses.set(route, counts.set(response.status, (counts.get(response.status) ?? 0) + 1));
  // Requests of every type get a response.
  const plain: Pick<Context, 'reply'> = ctx;
  plain.reply(message, endOf(response), sentFor(request, response));
}
