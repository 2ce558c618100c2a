/** The detail view of a gateway: its checks in their order, and how far the requests of each sender get. */
import { stateOf, US_PER_S } from '../../../kernel/index';
import { CAUSES, isSafe, type Cause, type HttpResponse } from '../../../patterns/edge/index';
import { httpRequestIn, httpResponseIn, type HttpQuestion } from '../../toolkit/http';
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Seen, type Watched } from '../../display/details/contract';
import type { Gate, GateLane, Gates } from '../../display/details/gates';
import type { Strip } from '../../display/details/widgets';
import { NO_NUMBER } from '../../display/details/log';
import { areConnected } from '../../display/details/reach';
import { outcomesSinceUs, sentOf } from '../../display/details/sent';
import { isOverloaded } from '../auth-service/state';
import { forgeryTest } from '../forged';
import { API_GATEWAY, AUTH_SERVICE } from '../kinds';
import { bearerOf, claimedUserOf, THIEF_ADDRESS } from '../site';
import { isLogin } from './checks';
import { checksOf, type Check } from './gates';
import type { GatewayParams, GatewayState } from './state';
import { WORDS } from './words';

type Gateway = Seen<GatewayState, GatewayParams>;

/** The requests of one sender that have ended alike. */
type Fate = {
  from: string;
  role: 'user' | 'thief' | 'forger';
  status: number;
  cause?: Cause;
  requests: (HttpQuestion | null)[];
};

/** Lanes count the answers of so many real seconds. */
const COUNTED_SEC = 3;
const LANES = 4;
const ALL_CAUSES = Object.keys(CAUSES) as Cause[];

function causeOf({ status, body }: HttpResponse): Cause | undefined {
  return ALL_CAUSES.find((one) => CAUSES[one].status === status && body.includes(CAUSES[one].detail));
}

/** The commonest first. Logins pass no check of a token, and are left out. */
function fatesOf(seen: Gateway, sinceUs: number): Fate[] {
  const [{ node, params, world }, fates] = [seen, new Map<string, Fate>()];
  const isForged = forgeryTest(world);
  // A thief has one token, so only his newest request says whether it still works.
  const newest = new Map<string, { call: number; fate: Fate }>();
  for (const { message, reply } of sentOf(seen)) {
    if (message.to !== node.id || message.role !== 'request' || !reply) continue;
    const { to, call, body, sentAtUs } = reply.message;
    const [request, response] = [httpRequestIn(message), httpResponseIn(body)];
    if (sentAtUs < sinceUs || !response || (request && isLogin(params, request))) continue;
    // The lane of a sender that is cut off would look as if its requests still arrived.
    if (!areConnected(world, to, node.id)) continue;
    const token = request && bearerOf(request);
    const as = token && isForged(token) ? 'forger' : request?.client === THIEF_ADDRESS ? 'thief' : 'user';
    const [status, cause] = [response.status < 400 ? 200 : response.status, causeOf(response)];
    const key = `${to} ${as} ${cause ?? String(status)}`;
    const fate = fates.get(key) ?? { from: to, role: as, status, cause, requests: [] };
    fate.requests.push(request);
    fates.set(key, fate);
    if (as === 'thief' && status < 500 && call > (newest.get(to)?.call ?? -1)) newest.set(to, { call, fate });
  }
  return [...fates.values()]
    .filter((one) => one.role !== 'thief' || one.status >= 500 || newest.get(one.from)?.fate === one)
    .sort((a, b) => b.requests.length - a.requests.length);
}

/** For each node its commonest fate, and a second one: of an enemy, or of users with whom it goes the other way. */
function chosen(fates: readonly Fate[], { world }: Gateway): Fate[] {
  const senders = world.nodes
    .map(({ id }) => fates.filter(({ from }) => from === id))
    .filter((own) => own.length > 0);
  const others = senders.flatMap(([first, ...rest]) => {
    const isOther = ({ role, status }: Fate): boolean =>
      role !== 'user' ||
      first.role === 'thief' ||
      (first.role === 'user' && (status === 200) !== (first.status === 200));
    // The rare fates of a flood are about equally common, so they would take turns.
    const candidates = first.role === 'forger' ? rest.toSorted((a, b) => a.status - b.status) : rest;
    return candidates.find(isOther) ?? [];
  });
  const kept = [...senders.map(([first]) => first), ...others].slice(0, LANES);
  return senders.flatMap((own) =>
    own
      .filter((one) => kept.includes(one))
      .sort((a, b) => a.status - b.status || b.role.localeCompare(a.role)),
  );
}

function carriedBy(fate: Fate): string | undefined {
  const [user, other] = usersOf(fate);
  if (fate.role === 'forger') return `forged: “${user}”`;
  if (other) return 'own tokens';
  if (/\d/.test(user)) return 'own token';
  return user === '' ? undefined : `${user}’s token`;
}

function usersOf({ requests }: Fate): string[] {
  return [...new Set(requests.slice(-20).map((one) => (one ? claimedUserOf(one) : '')))];
}

/** From the longest wording to the shortest. */
function endsOf(fate: Fate, fates: readonly Fate[], auth: string, isStopped: boolean): string[] {
  const { role, status, cause } = fate;
  const [user, other] = usersOf(fate);
  if (cause === 'authFailed' && role === 'forger') return [`floods ${auth} with tokens to check`, 'floods'];
  if (cause === 'authFailed')
    return [`rejected: ${auth} cannot check the token`, 'cannot be checked', 'rejected'];
  if (!cause && status !== 200) return [`error ${status}`, 'error'];
  if (!cause) return role === 'thief' ? [`gets the data of ${user}`, 'served'] : ['served'];
  const forger = fates.find((one) => one.role === 'forger' && usersOf(one).includes(user));
  const isUsedUp = cause === 'userOverLimit' && role === 'user' && forger && !other;
  const [why] = WORDS[cause];
  if (!isStopped && status >= 500) return [`failed: ${why}`, why, String(status)];
  const long = isUsedUp
    ? `rejected: ${forger.from} has used up ${user}’s rate limit`
    : `${role === 'user' ? 'rejected' : 'stopped'}: ${why}`;
  return [long, ...(isUsedUp ? [`used up by ${forger.from}`] : []), why, String(status)];
}

/** How much of its sender's traffic a lane is, where the sender has several. */
function shareOf(fate: Fate, fates: readonly Fate[]): string | undefined {
  const own = fates.filter(({ from }) => from === fate.from);
  if (own.length < 2 || own.some(({ role }) => role !== fate.role)) return undefined;
  return own.every(({ requests }) => requests.length <= fate.requests.length) ? '(most)' : '(some)';
}

function laneOf(fate: Fate, fates: readonly Fate[], checks: readonly Check[], auth: string): GateLane {
  const { from, role, status, cause, requests } = fate;
  const stop = checks.findIndex(({ causes }) => cause && causes.includes(cause));
  const device = checks.findIndex(({ causes }) => causes.includes('unknownDevice'));
  const onlyReads = role === 'thief' && device >= 0 && requests.every((one) => one && isSafe(one.method));
  const [[user, other], share] = [usersOf(fate), shareOf(fate, fates)];
  // A part of a crowd that is one person has that name.
  const isCrowd = fates.some((one) => one.from === from && usersOf(one).some((name) => name !== user));
  const isOne = role === 'user' && share === '(some)' && user !== '' && !other && isCrowd;
  const placeOf = (one: Cause): number => checks.findIndex(({ causes }) => causes.includes(one));
  const isSpoofing =
    role === 'forger' && placeOf('userOverLimit') >= 0 && placeOf('userOverLimit') < placeOf('badSignature');
  return {
    who: role === 'thief' ? 'thief' : isOne ? user : isSpoofing ? `${from} as ${user}` : from,
    small: isOne ? undefined : share,
    carries: carriedBy(fate),
    isHarmful: role !== 'user',
    passed: stop < 0 ? checks.length : stop,
    ...(onlyReads && { skips: [device], exception: 'only reads' }),
    ends: endsOf(fate, fates, auth, stop >= 0),
    hasFailed: stop < 0 ? status !== 200 : status >= 500,
  };
}

/** Where each token costs a call, the order of the checks is the defence. */
function orderOf(params: GatewayParams): Strip | undefined {
  if (!asksAuth(params)) return undefined;
  const checks = checksOf(params, false).filter(({ isOff }) => !isOff);
  const first = checks.slice(
    0,
    checks.findIndex(({ causes }) => causes.includes('authFailed')),
  );
  const has = (cause: Cause): boolean => first.some(({ causes }) => causes.includes(cause));
  if (has('userOverLimit'))
    return {
      is: 'costs',
      says: [
        'The per-user limit comes before the token check: anybody can spoof a user',
        'Not verified yet: anybody can claim a user’s name',
        'User not verified yet',
      ],
    };
  return has('addressOverLimit')
    ? { is: 'on', says: ['The cheap per-IP limit comes first', 'IP limit first'] }
    : {
        is: 'off',
        says: [
          'No rate limit before the token check: every request costs a call',
          'Every request costs a token check',
          'Auth first',
        ],
      };
}

const asksAuth = ({ tokens }: GatewayParams): boolean => tokens !== 'verifies' && tokens !== 'none';

/** The gates have the middle three fifths of a wide card. */
function callsOf(
  { params, named }: Watched<GatewayParams>,
  checks: readonly Check[],
  i: number,
): Gate['calls'] {
  if (!asksAuth(params) || !checks[i].causes.includes('authFailed')) return undefined;
  return {
    at: 0.2 + (0.6 * (i + 0.5)) / checks.length,
    isFlood: named(params.auth).some((auth) => {
      const state = stateOf(auth, AUTH_SERVICE);
      return state ? isOverloaded(state, Number(auth.params.queueCapacity)) : false;
    }),
  };
}

/** The calls of the token check, which begin at its gate. */
function arrows(seen: Watched<GatewayParams>): Arrow[] {
  const { node, params, rate } = seen;
  const state = stateOf(node, API_GATEWAY);
  const calls =
    state && asksAuth(params) ? gates({ ...seen, state }).gates.find((one) => one.calls)?.calls : undefined;
  if (!calls) return [];
  const perSec = Math.round(rate(`${params.auth}.requests.arrived`));
  const counts = `${calls.isFlood ? 'a flood: ' : ''}${perSec} token checks/s|${perSec}/s`;
  if (perSec === 0 && !(rate('requests.arrived') > 0)) return [];
  return [
    {
      from: node.id,
      to: params.auth,
      text: perSec > 0 ? counts : 'token checks|checks',
      sentUs: seen.nowUs,
      look: calls.isFlood ? 'wrong' : 'asks',
      isHeavy: calls.isFlood,
      across: calls.at,
    },
  ];
}

function gates(seen: Gateway): Gates {
  const { params, state, nowUs } = seen;
  const sinceUs = outcomesSinceUs(seen, COUNTED_SEC);
  const { risk, checksRoles } = seen.named(params.policy).at(0)?.params ?? {};
  const riskGate = risk === 'ignored' ? { isOff: true } : risk === 'alerts' ? { hint: 'set by hand' } : {};
  const all = checksOf(params, state.without === 'fails open').map((check): Check =>
    check.causes.includes('highRisk')
      ? { ...check, ...riskGate }
      : check.causes.includes('noRight') && checksRoles === false
        ? { ...check, isOff: true }
        : check,
  );
  const wayOf = ({ from, role, cause, status }: Fate): string =>
    [from, role, all.find(({ causes }) => cause && causes.includes(cause))?.name ?? status].join();
  // Of the requests of a sender that end at one gate, the commonest stand for all.
  const ways = fatesOf(seen, sinceUs).filter(
    (one, i, found) => found.findIndex((first) => wayOf(first) === wayOf(one)) === i,
  );
  const fates = chosen(ways, seen);
  const checks = all.filter(
    ({ isMinor, causes }) => !isMinor || fates.some(({ cause }) => cause && causes.includes(cause)),
  );
  return {
    is: 'gates',
    gates: checks.map(({ name, hint, isOff }, i) => ({ name, hint, isOff, calls: callsOf(seen, checks, i) })),
    lanes: fates.map((fate) => ({
      ...laneOf(fate, fates, checks, params.auth),
      perSec: (fate.requests.length * US_PER_S) / Math.max(1, nowUs - sinceUs),
    })),
  };
}

export const detail = defineDetail<GatewayState, GatewayParams>({
  kind: API_GATEWAY,
  head: ({ state, params }) => ({
    setting: state.without || (asksAuth(params) ? '' : 'checks each request, from left to right'),
    said: NO_NUMBER,
    strip: orderOf(params),
  }),
  parts: { gates },
  arrows,
});
