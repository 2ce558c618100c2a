/** The inside of a gateway: its checks in their order, and how far the requests of each sender get. */
import type { Message } from '../../../kernel/message';
import { US_PER_S } from '../../../kernel/time';
import { CAUSES, isSafe, type Cause, type HttpResponse } from '../../../patterns/edge/index';
import { httpRequestIn, httpResponseIn, type HttpQuestion } from '../../serving/http';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { GateLane, Gates } from '../../serving/insides/gates';
import { entriesOf } from '../../serving/insides/own-entries';
import { forgeryTest } from '../forged';
import { API_GATEWAY } from '../kinds';
import { bearerOf, claimedUserOf } from '../site';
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
function fatesOf({ node, params, recent, world }: Gateway, sinceUs: number): Fate[] {
  const [asked, fates] = [new Map<string, HttpQuestion | null>(), new Map<string, Fate>()];
  const isForged = forgeryTest(world);
  for (const { kind, subject, atUs } of entriesOf(node, recent)) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const message = subject as Message;
    const { role, from, to, call, body } = message;
    if (kind === 'deliver' && role === 'request')
      asked.set(`${from} ${String(call)}`, httpRequestIn(message));
    if (kind !== 'send' || role !== 'reply' || atUs < sinceUs) continue;
    const [request, response] = [asked.get(`${to} ${String(call)}`), httpResponseIn(body)];
    if (request === undefined || !response || (request && isLogin(params, request))) continue;
    const token = request && bearerOf(request);
    const as = token && isForged(token) ? 'forger' : request?.isManaged === false ? 'thief' : 'user';
    const [status, cause] = [response.status < 400 ? 200 : response.status, causeOf(response)];
    const key = `${to} ${as} ${cause ?? String(status)}`;
    const fate = fates.get(key) ?? { from: to, role: as, status, cause, requests: [] };
    fate.requests.push(request);
    fates.set(key, fate);
  }
  return [...fates.values()].sort((a, b) => b.requests.length - a.requests.length);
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
    return rest.find(isOther) ?? [];
  });
  const kept = [...senders.map(([first]) => first), ...others].slice(0, LANES);
  return senders.flatMap((own) =>
    own.filter((one) => kept.includes(one)).sort((a, b) => a.status - b.status),
  );
}

function carriedBy({ role, requests }: Fate): string | undefined {
  const users = new Set(requests.slice(-20).map((one) => (one ? claimedUserOf(one) : '')));
  const [user] = users;
  if (role === 'forger') return `forged: “${user}”`;
  if (users.size > 1) return 'own tokens';
  if (/\d/.test(user)) return 'own token';
  return user === '' ? undefined : `${user}’s token`;
}

function laneOf(fate: Fate, checks: readonly Check[], seconds: number): GateLane {
  const { from, role, status, cause, requests } = fate;
  const stop = checks.findIndex(({ causes }) => cause && causes.includes(cause));
  const device = checks.findIndex(({ causes }) => causes.includes('unknownDevice'));
  const onlyReads = role === 'thief' && device >= 0 && requests.every((one) => one && isSafe(one.method));
  const why =
    cause === 'authFailed'
      ? 'cannot be checked'
      : cause
        ? WORDS[cause][0]
        : status === 200
          ? 'served'
          : 'error';
  const perSec = requests.length / seconds;
  return {
    who: role === 'thief' ? 'thief' : from,
    small: `${perSec < 1 ? perSec.toFixed(1) : String(Math.round(perSec))}/s`,
    carries: carriedBy(fate),
    isHarmful: role !== 'user',
    passed: stop < 0 ? checks.length : stop,
    ...(onlyReads && { skips: [device], exception: 'only reads' }),
    ends: [`${why} (${String(status)})`, why, `(${String(status)})`],
    hasFailed: stop < 0 ? status !== 200 : status >= 500,
  };
}

function gates(seen: Gateway): Gates {
  const { params, state, nowUs, secondUs, recent } = seen;
  const sinceUs = Math.max(nowUs - COUNTED_SEC * secondUs, recent().at(0)?.atUs ?? 0);
  const fates = chosen(fatesOf(seen, sinceUs), seen);
  const checks = checksOf(params, state.without === 'fails open').filter(
    ({ isMinor, causes }) => !isMinor || fates.some(({ cause }) => cause && causes.includes(cause)),
  );
  return {
    is: 'gates',
    gates: checks.map(({ name, hint, isOff }) => ({ name, hint, isOff })),
    lanes: fates.map((fate) => laneOf(fate, checks, Math.max(1, nowUs - sinceUs) / US_PER_S)),
  };
}

export const inside = defineInside<GatewayState, GatewayParams>({
  kind: API_GATEWAY,
  head: ({ state, rate }) => ({
    setting: state.without || 'checks each request, from left to right',
    said: { value: Math.round(rate('requests.arrived')), says: 'requests/s' },
  }),
  parts: { gates },
});
