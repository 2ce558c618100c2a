/** What a gateway says about its answers: on its card, in the narration, and as metrics. */
import { counter, escapeBraces, gauge, withHarm, type MetricSpec } from '../../../kernel/index';
import type { NodeSummary, KindNarration, Wait, WaitContext, Tone, FaultContext } from '../../display/index';
import { CAUSES, reasonOf, type Cause } from '../../../patterns/edge/index';
import { counted, listed, abridged, runningCount } from '../../wording/phrases';
import type { MatrixCell, MatrixPicture } from '../../display/view';
import { LOGIN } from '../site';
import {
  namesOf,
  type Ending,
  type Exchange,
  type GatewayContext,
  type GatewayParams,
  type GatewayState,
} from './state';
import { waitForAbsent } from '../../display/waits';

/** For each cause a few words for the card, and the reason that follows *answers 401*. */
export const WORDS: Readonly<Record<Cause, readonly [chip: string, reason: string]>> = {
  noToken: ['no token', 'the request has no token'],
  malformed: ['bad token', 'the token is malformed'],
  otherAlgorithm: ['unsigned', 'the token uses the wrong algorithm'],
  badSignature: ['forged token', 'the signature does not match the token'],
  otherIssuer: ['wrong issuer', 'the token is from another issuer'],
  otherAudience: ['wrong audience', 'the token is for another service'],
  notYetValid: ['not yet valid', 'by its clock the token is not valid yet'],
  expired: ['expired', 'by its clock the token has expired'],
  revoked: ['revoked', 'it has learnt that the token is revoked'],
  notOwner: ['not the owner', 'the path belongs to another user'],
  noRight: ['forbidden', 'the role of the user does not allow it'],
  unknownDevice: ['unknown device', 'changes need a managed device'],
  highRisk: ['high risk', 'the token is valid, but the user’s risk score is high'],
  noRoute: ['no route', 'no service has the path'],
  wrongMethod: ['wrong method', 'the path does not allow the method'],
  tooLarge: ['too large', 'the body is too large'],
  addressOverLimit: ['IP limit', 'one IP address exceeds its rate limit'],
  userOverLimit: ['user limit', 'too many requests carry the name of one user'],
  noConnection: ['no server', 'no server accepts the connection'],
  badAnswer: ['no response', 'the service closes requests without a response'],
  authFailed: ['no token check', 'the auth service is overloaded or unreachable'],
  policyFailed: ['no decision', 'it fails closed without a decision from the policy engine'],
  unavailable: ['no server', 'the service has no healthy server with spare capacity'],
  breakerOpen: ['breaker open', 'its circuit breaker has stopped the calls to the service'],
  tooLate: ['timeout', 'the call times out'],
};

const ALL_CAUSES = Object.keys(CAUSES) as Cause[];
const OWN_STATUSES = [...new Set(ALL_CAUSES.map((cause) => CAUSES[cause].status))];

export const gatewayMetrics: Readonly<Record<string, MetricSpec>> = {
  served: counter('requests', 'upstream responses passed on, excluding errors', 'more'),
  serviceError: counter('requests', 'upstream errors passed on, such as 500', 'less'),
  forwarded: counter('requests', 'calls to services'),
  retries: counter('requests', 'upstream retries', 'less'),
  shared: counter('requests', 'reads served from the cache or coalesced with one in flight'),
  oldDecisions: withHarm(counter('requests', 'requests decided by a cached decision', 'less'), {
    to: 'users',
    one: 'request got a cached decision',
    many: 'requests got a cached decision',
  }),
  undecided: withHarm(counter('requests', 'requests that passed without a decision', 'less'), {
    to: 'users',
    one: 'request passed without a decision',
    many: 'requests passed without a decision',
    rank: -1,
  }),
  unrecorded: withHarm(counter('requests', 'requests whose audit record was lost', 'less'), {
    to: 'data',
    one: 'request has no audit record',
    many: 'requests have no audit record',
  }),
  records: withHarm(gauge('records', 'records buffered for the audit log', 'less', 'disk'), {
    to: 'data',
    one: 'audit record is not in the audit log yet',
    many: 'audit records are not in the audit log yet',
    rank: 1,
  }),
  ...Object.fromEntries(
    ALL_CAUSES.map((cause) => [cause, counter('requests', `rejected because ${WORDS[cause][1]}`, 'less')]),
  ),
  ...Object.fromEntries(
    OWN_STATUSES.map((status) => [
      `status${status}`,
      counter('requests', `responses with status ${status} that the gateway generated`, 'less'),
    ]),
  ),
};

function statusOf(cause: Cause, { blamesToken }: GatewayParams): string {
  return String(cause === 'authFailed' && blamesToken ? 401 : CAUSES[cause].status);
}

/** The most frequent of some things; undefined when none has occurred. */
function commonest<T>(things: readonly T[], count: (thing: T) => number): T | undefined {
  return things.filter((one) => count(one) > 0).sort((a, b) => count(b) - count(a))[0];
}

/** So many records wait only when the audit log does not take them. */
const MANY_RECORDS = 25;
const SLOTS_DRAWN = 12;

function chipOf(
  { lately, mainFailure, without, durable }: GatewayState,
  params: GatewayParams,
): NodeSummary['chip'] {
  if (without !== '') return { text: without, tone: without === 'fails open' ? 'bad' : 'warn' };
  const failures = lately.filter((one) => one !== 'served');
  const worst = failures.find((one) => one === mainFailure) ?? failures.at(-1);
  if (worst === 'serviceError') return { text: '500 · upstream', tone: 'bad' };
  if (worst !== undefined) return { text: `${statusOf(worst, params)} · ${WORDS[worst][0]}`, tone: 'bad' };
  if (durable.records.length < MANY_RECORDS) return { text: 'checks requests', tone: 'muted' };
  return { text: counted(durable.records.length, 'record queued', 'records queued'), tone: 'warn' };
}

export function summary(state: GatewayState, params: GatewayParams): NodeSummary {
  const toneOf = (ending: Ending): Tone => (ending === 'served' ? 'calm' : 'bad');
  return {
    headline: {
      value: { metric: 'served', stat: 'rate' },
      unit: 'ok/s',
      help: 'successful requests per second, including logins',
    },
    chip: chipOf(state, params),
    meters: [
      { label: 'rejected', text: { metric: 'requests.rejected', stat: 'rate' }, unit: '/s' },
      { label: 'errors', text: { metric: 'requests.failed', stat: 'rate' }, unit: '/s' },
    ],
    slots: { label: 'latest responses', tones: state.lately.slice(-SLOTS_DRAWN).map(toneOf), hidden: 0 },
  };
}

/** Of more causes than these, no single one tells what happens. */
const FEW_CAUSES = 4;

function explains({
  state,
  params,
  count,
  it,
  isGone,
}: FaultContext<GatewayState, GatewayParams>): string | null {
  if (state === null) return null;
  if (count('undecided') > 0) return '{me} fails open: without a decision, every user may do everything';
  // A failed token check hits everybody, so it tells more than the refusals of a flood.
  const cause = count('authFailed') > 0 ? 'authFailed' : commonest(ALL_CAUSES, count);
  if (cause === undefined) {
    if (count('serviceError') > 0) return '{me} passes on the 500 of the service';
    return count('oldDecisions') > 0
      ? `{me} uses cached decisions, for ${params.decisionMs / 1000} s at most`
      : null;
  }
  const causes = ALL_CAUSES.filter((one) => count(one) > 0);
  if (causes.length > FEW_CAUSES && cause !== 'authFailed') {
    const statuses = new Set(causes.map((one) => statusOf(one, params)));
    return `{me} returns ${abridged(`${listed([...statuses])}, for ${counted(causes.length, 'different reason')}`, 'errors for several reasons')}`;
  }
  const answers = `{me} returns ${statusOf(cause, params)}`;
  if (cause === 'authFailed' && params.blamesToken)
    return `${answers} when it cannot check a token, so clients discard valid tokens`;
  if (cause === 'authFailed' && isGone && it === params.auth)
    return `${answers}: it cannot check tokens without {it}`;
  if (cause === 'policyFailed' && isGone && it === params.policy)
    return `${answers}: its cached decisions have expired, and only {it} makes new ones`;
  return `${answers}: ${WORDS[cause][1]}`;
}

function whyWaiting(context: WaitContext<GatewayState, GatewayParams>): Wait | null {
  const { me, params, lately } = context;
  const needed = [
    lately('authFailed') > 0 ? params.auth : '',
    lately('policyFailed') > 0 ? params.policy : '',
  ];
  const says = `{${me.id}} fails closed: it rejects requests without`;
  return waitForAbsent(context, needed, { reason: 'failsClosed', of: 'requests', says });
}

export const narration: KindNarration<GatewayState, GatewayParams> = {
  whyWaiting,
  explains,
  // Under load some records are always on their way, so only a fault of the audit log makes them news.
  atRisk: ({ state, params, it }) =>
    state && it !== '' && it === params.audit && state.durable.records.length > 0
      ? `{me} buffers ${runningCount(state.durable.records.length, 'audit record')} for {it}`
      : null,
};

const SHORT_REASONS: Readonly<Partial<Record<number, string>>> = {
  401: 'unauthorized',
  403: 'forbidden',
  404: 'no route',
  405: 'method',
  413: 'too large',
  429: 'rate limit',
  500: 'server error',
  502: 'no response',
  503: 'unavailable',
  504: 'timeout',
};

/** Routes by the statuses that have occurred. */
export function drawStatuses({ statuses }: GatewayState, params: GatewayParams): MatrixPicture {
  const seen = [...new Set([200, ...[...statuses.values()].flatMap((counts) => [...counts.keys()])])];
  seen.sort((a, b) => a - b);
  const routes = namesOf(params.routes);
  const cellOf = (count: number | undefined, status: number): MatrixCell | null =>
    count === undefined ? null : { text: String(count), tone: status < 400 ? 'calm' : 'bad' };
  return {
    title: 'Responses so far',
    columns: seen.map((status) => ({
      title: String(status),
      help: SHORT_REASONS[status] ?? reasonOf(status),
    })),
    rows: [...new Set([...routes, ...[...statuses.keys()].sort().reverse()])].map((route) => ({
      title: routes.includes(route) || route === LOGIN ? `/${route}` : 'other paths',
      cells: seen.map((status) => cellOf(statuses.get(route)?.get(status), status)),
    })),
  };
}

/** The start of a sentence about a request that has passed all stages. */
export function describeAdmitted({ id }: GatewayContext, { request, user }: Exchange): string {
  return `{${id}} admits ${escapeBraces(`${request.method} ${request.target}${user && ` from ${user}`}`)}`;
}
