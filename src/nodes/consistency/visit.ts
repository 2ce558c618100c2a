/** The user whom the cards follow: two operations on one key, whose order the model is about. */
import { diskOf } from '../../kernel/index';
import { includes, isNewer, promises } from '../../patterns/consistency/index';
import { findOperation } from '../display/details/asked-operation';
import type { Watched } from '../display/details/contract';
import { areConnected } from '../display/details/reach';
import { heldUs, sentOf } from '../display/details/sent';
import { enforcementOf, type Enforcement } from './enforcement';
import { ROAMING_CLIENT } from './kinds';
import type { ConsistencyMessages } from './messages';
import type { Findings, LoggedOperation } from './roaming-client/told';

export interface Visit {
  client: string;
  first: LoggedOperation;
  then: LoggedOperation;
  /** The read has an older value than the first operation. */
  isHarmed: boolean;
  /** The time for which the replica held the second operation back. */
  waitedUs: number;
  /** The value of the first operation reached the replica during that time. */
  waitedForFirst: boolean;
  /** The token of the second operation covers the value of the first. */
  isInToken: boolean;
  /** The two operations are of the kinds that show the model best. */
  isTypical: boolean;
}

type Pair = Omit<Visit, 'waitedUs' | 'waitedForFirst'>;

/** The session guarantee that orders two operations, by their kinds. */
const GUARANTEE_OF = {
  write: { read: 'readYourWrites', write: 'monotonicWrites' },
  read: { read: 'monotonicReads', write: 'writesFollowReads' },
} as const;

/** A visit is followed for so many real seconds, and is at most so many times as old. */
const HELD = { sec: 3, times: 3 };
/** The first visit after a fault is followed for so many real seconds, which is less than it takes to look past. */
const FIRST_SEC = 7.5;

/** The kinds of the two operations that set a model apart from the weaker ones. */
function typicalKinds({ model, hasToken }: Enforcement): LoggedOperation['kind'][] {
  if (model === 'monotonicReads') return ['read', 'read'];
  if (hasToken && model === 'monotonicWrites') return ['write', 'write'];
  return hasToken && (model === 'causal' || model === 'writesFollowReads')
    ? ['read', 'write']
    : ['write', 'read'];
}

/** The operations since a time, each with an earlier one on its key: of its session, or of any if linearizable. */
function pairsOf(client: string, { told }: Findings, enforcement: Enforcement, fromUs: number): Pair[] {
  const [{ model, hasToken }, [firstKind, thenKind]] = [enforcement, typicalKinds(enforcement)];
  const link = model === 'linearizable' ? 'beforeOfKey' : 'beforeOfSession';
  const pairs: Pair[] = [];
  for (let i = told.length - 1; i >= 0 && told.items[i].toldUs >= fromUs; i--) {
    const then = told.items[i];
    const before: LoggedOperation[] = [];
    for (let k = then[link]; k >= 0 && before.length < 8; k = told.items[k][link]) before.push(told.items[k]);
    const same = before.filter(
      ({ key, place, toldUs }) => key === then.key && place !== null && toldUs <= then.askedUs,
    );
    const wanted = then.kind === thenKind ? firstKind : 'write';
    const first =
      same.find(({ kind }) => kind === wanted) ?? same.find(({ session }) => session === then.session);
    if (!first) continue;
    const isTypical = first.kind === firstKind && then.kind === thenKind;
    const isHarmed = isNewer(first.place, then.place);
    const isInToken =
      hasToken &&
      promises(model, GUARANTEE_OF[first.kind][then.kind]) &&
      first.place !== null &&
      includes(then.had, first.place);
    if (then.kind === 'read' || (isTypical && isInToken))
      pairs.unshift({ client, first, then, isHarmed, isInToken, isTypical });
  }
  return pairs;
}

function withWaits(seen: Watched, pairs: readonly Pair[]): Visit[] {
  const requests = new Map(sentOf(seen).map((sent) => [sent.message.request, sent]));
  const replicatedUs = new Map<string, number>();
  for (const { message, reply } of sentOf(seen).toReversed()) {
    if (message.type !== 'pull' || reply?.arrivedUs === undefined) continue;
    const answer = reply.message.body as Partial<ConsistencyMessages['pull']['answer']> | null;
    for (const { value } of answer?.writes ?? [])
      replicatedUs.set(`${message.from} ${value}`, reply.arrivedUs);
  }
  return pairs.map((pair) => {
    const { arrivedUs = Infinity, reply } = requests.get(pair.then.request) ?? {};
    const waitedUs = Math.max(0, (reply?.message.sentAtUs ?? 0) - arrivedUs);
    const cameUs = replicatedUs.get(`${pair.then.replica} ${String(pair.first.value)}`) ?? 0;
    return { ...pair, waitedUs, waitedForFirst: pair.isInToken && waitedUs > 0 && cameUs > arrivedUs };
  });
}

/** One who missed their own write, or else had to wait for it, or else any; for the part `wait`, who waited longest. */
export function followedVisit(seen: Watched): Visit | undefined {
  const [{ world, nowUs }, { model, isUnavailable, readsFromPrimary }] = [seen, enforcementOf(seen)];
  const stepUs = heldUs(seen, HELD.sec);
  const stepOf = ({ then }: Visit): number => Math.floor(then.toldUs / stepUs);
  const recent = world.nodes.flatMap((node) => {
    const findings = diskOf(node, ROAMING_CLIENT)?.findings;
    const fromUs = nowUs - HELD.times * stepUs;
    return findings ? withWaits(seen, pairsOf(node.id, findings, enforcementOf(seen, node), fromUs)) : [];
  });
  // A good visit to a replica that is out of reach now says nothing about the present.
  const possible = recent.filter(
    ({ client, first, then, isHarmed }) =>
      isHarmed || [first, then].every(({ replica }) => areConnected(world, client, replica)),
  );
  // At the primary one visit is as good as another, so none from before the last input is needed.
  const current = possible.filter(
    ({ then, isTypical }) => readsFromPrimary && isTypical && then.askedUs > (seen.troubleUs ?? 0),
  );
  const all = [current, possible].find(({ length }) => length > 0) ?? recent;
  const own = all.filter(({ isTypical }) => isTypical);
  const moved = own.filter(({ first, then }) => first.replica !== then.replica);
  const waited = moved.filter(({ waitedForFirst }) => waitedForFirst);
  const asked = recent.find(({ then }) => then.request === seen.followed);
  const isOwn = world.nodes.some((node) => findOperation(diskOf(node, ROAMING_CLIENT), seen.followed));
  if (seen.asked !== undefined || isOwn || isUnavailable) return asked;
  // The copy from one replica to the other can be drawn only between neighbours.
  const placeOf = (id: string): number => world.nodes.findIndex((node) => node.id === id);
  const areNeighbours = ({ first, then }: Visit): boolean =>
    Math.abs(placeOf(first.replica) - placeOf(then.replica)) === 1;
  if (seen.shows.includes('wait') && waited.length > 0)
    return (waited.some(areNeighbours) ? waited.filter(areNeighbours) : waited).reduce((a, b) =>
      b.waitedUs > a.waitedUs ? b : a,
    );
  const isFirstKey = ({ then }: Visit): boolean => then.key === 0;
  const some = [
    all.filter(({ isHarmed, isTypical }) => isHarmed && (isTypical || model === 'causal')),
    own.filter(({ first, then }) => first.session !== then.session && first.value === then.value),
    waited.filter((one) => isFirstKey(one) && one.first.value === one.then.value),
    waited.filter(isFirstKey),
    // The lesson's fix follows the same key as its failure.
    moved.filter((one) => model === 'readYourWrites' && one.waitedUs > 0 && isFirstKey(one)),
    waited,
    moved.filter(({ waitedUs }) => waitedUs > 0),
    moved,
    own.filter(({ first, then }) => first.value === then.value),
    own,
    all,
  ]
    .flatMap((ones) => [ones.filter(isFirstKey), ones])
    .flatMap((ones) => [ones.filter(areNeighbours), ones])
    .find(({ length }) => length > 0);
  // A break and its fix drift apart with every wait, so the first case after the trouble is the most alike in both.
  const first = some?.find(({ then }) => then.toldUs > (seen.troubleUs ?? Infinity));
  if (first && nowUs - (seen.troubleUs ?? 0) < heldUs(seen, FIRST_SEC)) return first;
  return some?.find((one) => stepOf(one) === stepOf(some[some.length - 1]));
}
