/** The one place where a gateway answers a request, and counts the answer. */
import type { Context } from '../../../kernel/index';
import { CAUSES, refusalOf, sentFor, type HttpResponse } from '../../../patterns/edge/index';
import { endOf } from '../../toolkit/http';
import { LOGIN } from '../site';
import { isLogin, type Refusal } from './checks';
import type { Ending, GatewayContext, GatewayState, Exchange } from './state';
import { WORDS } from './words';

/** The card shows so many of the newest endings. */
const ENDINGS_KEPT = 60;

export function refuse(ctx: GatewayContext, state: GatewayState, exchange: Exchange, refusal: Refusal): void {
  const { cause, headers } = refusal;
  const told = cause === 'authFailed' && ctx.params.blamesToken ? 'malformed' : cause;
  ctx.count(`status${CAUSES[told].status}`);
  ctx.explain?.(
    exchange.message.request,
    WORDS[cause][0],
    `{${ctx.id}} returns ${CAUSES[told].status}: ${WORDS[cause][1]}.`,
  );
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
