import { namesIn, type Context, type Message, type Shared } from '../../../kernel/index';
import type { AccessVerdict } from '../../../patterns/access/index';
import type { CacheState } from '../../../patterns/cache/index';
import type { Cause, HttpResponse, Order } from '../../../patterns/edge/index';
import type { Limiters } from '../../../patterns/rate-limiting/index';
import type { RetryBudget } from '../../../patterns/retrying/index';
import type { HttpQuestion } from '../../toolkit/http';
import type { AuditRecord, EdgeMessages, Keys } from '../messages';
import type { gatewayParams } from './params';

export type GatewayContext = Context<typeof gatewayParams, EdgeMessages>;
export type GatewayParams = GatewayContext['params'];

/** A request on its way through the gateway. Each step makes a new record. */
export type Exchange = Shared & {
  readonly message: Message;
  readonly request: HttpQuestion;
  /** The order in force when it arrived, and the number of stages that it has passed. */
  readonly order: Order;
  readonly passed: number;
  /** Empty until a token has proven it. */
  readonly user: string;
  /** The node or group for its path; empty for none. */
  readonly service: string;
  /** The number of its newest call to the service, from 1, and the wait before that call. */
  readonly attempt: number;
  readonly waitedUs: number;
  /** Other reads wait for its answer under this key; empty for none. */
  readonly key: string;
};

/** A changed copy of an exchange. Each request needs several, and a spread takes many times as long. */
export function updateExchange(
  exchange: Exchange,
  changes: Partial<Pick<Exchange, 'passed' | 'user' | 'attempt' | 'waitedUs' | 'key'>>,
): Exchange {
  const { message, request, order, service } = exchange;
  return {
    $shared: true,
    message,
    request,
    order,
    service,
    passed: changes.passed ?? exchange.passed,
    user: changes.user ?? exchange.user,
    attempt: changes.attempt ?? exchange.attempt,
    waitedUs: changes.waitedUs ?? exchange.waitedUs,
    key: changes.key ?? exchange.key,
  };
}

/** How a request has ended: by the answer of a service, its own error, or a cause of the gateway. */
export type Ending = 'served' | 'serviceError' | Cause;

/** A stored response. Its age counts from `madeAtUs`. */
export type Copy = Shared & {
  readonly target: string;
  readonly response: HttpResponse;
  readonly madeAtUs: number;
  readonly freshUntilUs: number;
};

export type GatewayState = {
  /** Records that the audit log has not confirmed, the oldest first. */
  durable: { stream: string; made: number; records: AuditRecord[] };
  isAuditing: boolean;
  byAddress: Limiters;
  byUser: Limiters;
  /** What the auth service has reported, and when it was asked; null before its first answer. */
  keys: (Keys & Shared & { readonly askedAtUs: number }) | null;
  /** Its clock when it last checked a token. */
  checkedAtUs: number;
  decisions: CacheState<AccessVerdict>;
  /** Its last decision was a kept one, or none, because the policy engine was silent. */
  without: '' | 'cached decisions' | 'fails open';
  answers: CacheState<Copy>;
  /** Reads that wait for the call of an equal one. */
  flights: Map<string, Exchange[]>;
  budget: RetryBudget;
  /** The newest endings, for its card. */
  lately: Ending[];
  /** The failure that the card names. Another replaces it only when over twice as common, or the two would take turns. */
  mainFailure: Ending | null;
  /** The number of responses by route, then by status. */
  statuses: Map<string, Map<number, number>>;
};

/** The keys of the policies for calls to helpers. They have spaces, so no route has such a name. */
export const HELPERS = { auth: 'auth service', policy: 'policy engine', audit: 'audit log' };

export function namesOf(list: string): string[] {
  return namesIn({ many: true }, list);
}
