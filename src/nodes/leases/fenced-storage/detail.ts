/** The detail view of a storage: its last writes with their tokens, those that were overwritten, and the fence. */
import { diskOf, stateOf, type Message } from '../../../kernel/index';
import type { FencedObject } from '../../../patterns/lease/index';
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Watched } from '../../display/details/contract';
import type { CardDetail, LabelledValue } from '../../display/details/widgets';
import type { LogEntry, LogList } from '../../display/details/log';
import { entriesOf } from '../../display/details/own-entries';
import { trueTimeUs } from '../../display/details/times';
import { FENCED_STORAGE, LEASE_CANDIDATE, LOCK_SERVICE } from '../kinds';
import type { StorageAnswer, StorageRequest } from '../messages';
import { asksSeveralServers, casesFromUs, holdersIn, showsTokens } from '../timeline';
import type { FencedStorageState } from './state';
import type { StorageContext } from './index';

type Storage = Watched<StorageContext['params']>;

type Write = StorageRequest & {
  at: number;
  from: string;
  atUs: number;
  version: number;
  /** The highest token before it. */
  highest: number;
  /** The highest token that the storage had seen, also in reads. */
  fence: number;
  /** The other writer whose write it has replaced unseen. */
  victim?: string;
  /** It adds to the value that its own writer wrote. */
  isOnOwn: boolean;
  /** A request with a higher token came before it. */
  isOld: boolean;
  fate: 'saved' | 'lost' | 'overwrites' | 'refused';
};

const LISTED = 12;
const ENDS = { saved: undefined, lost: 'overwritten', overwrites: 'accepted', refused: 'rejected' };
const STATES = { saved: 'settled', lost: 'gap', overwrites: 'harm', refused: 'waits' } as const;

function objectOf({ node }: Storage): FencedObject | undefined {
  return [...(diskOf(node, FENCED_STORAGE)?.objects.values() ?? [])].at(0);
}

function writesOf({ node, recent }: Storage): Write[] {
  const [all, asked] = [[] as Write[], new Map<string, StorageRequest>()];
  let [newest, highestSent] = [0, 0];
  for (const { kind, subject, atUs } of entriesOf(node, recent)) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const { type, role, from, to, call, body, status } = subject as Message;
    if (role === 'request') highestSent = Math.max(highestSent, (body as StorageRequest | null)?.token ?? 0);
    if (type !== 'write' || body === null) continue;
    if (role === 'request') asked.set(`${from} ${call}`, body as StorageRequest);
    const request = role === 'reply' && asked.get(`${to} ${call}`);
    const [{ version, highest: fence }, isRefused] = [body as StorageAnswer, status === 'rejected'];
    if (!request || (!isRefused && version <= newest)) continue;
    const basedOn = isRefused ? version : (request.basedOn ?? version);
    for (const old of all.slice(-LISTED * LISTED))
      if (old.version > basedOn && old.fate !== 'refused') old.fate = 'lost';
    const highest = Math.max(all.at(-1)?.highest ?? 0, all.at(-1)?.token ?? 0);
    // The rightful holder is not to blame for what it overwrites.
    const isToBlame = basedOn < version - 1 && (request.token ?? -1) < highest;
    const fate = isRefused ? 'refused' : isToBlame ? 'overwrites' : 'saved';
    const [last, isOld] = [all.at(-1), (request.token ?? Infinity) < highestSent];
    const victim = basedOn < version - 1 && last?.from !== to ? last?.from : undefined;
    all.push({
      ...request,
      at: (last?.at ?? version - 1) + 1,
      from: to,
      atUs,
      version,
      highest,
      fence,
      victim,
      isOnOwn: all.slice(-LISTED).some((old) => old.version === basedOn && old.from === to),
      isOld,
      fate,
    });
    newest = version;
  }
  return all;
}

/** The last write that came too late, for some seconds. */
function caseIn(writes: readonly Write[], seen: Storage): Write | undefined {
  return writes.findLast(
    ({ fate, isOld, atUs }) =>
      (isOld || fate === 'overwrites' || fate === 'refused') && atUs > casesFromUs(seen),
  );
}

/** A lab may show the count as money, which tells it from tokens: with a sign, a start, and a step for each write. */
function amount(value: number, { names: { words = {} } }: Storage): string {
  const { currency = '', start = '0', step = '1' } = words as Partial<Record<string, string>>;
  return `${currency}${Number(start) + Number(step) * value}`;
}

const hasLeaders = ({ world }: Storage): boolean => world.nodes.some(({ kind }) => kind === LEASE_CANDIDATE);

/** Tells whether the writer has a lease that has not run out. A lock service that is down still has an expired one. */
function isHolder({ world, nowUs }: Storage, writer: string): boolean {
  return world.nodes.some((node) =>
    [...(diskOf(node, LOCK_SERVICE)?.locks.values() ?? [])].some(
      ({ owner, untilUs }) => owner.split('#')[0] === writer && trueTimeUs(node, untilUs) > nowUs,
    ),
  );
}

function entryOf(
  { at, from, token, value = 0, basedOn = null, fate, victim, isOnOwn }: Write,
  isFollowed: boolean,
  seen: Storage,
): LogEntry {
  // Two leaders take turns: each write is overwritten by the other, and lives on in its own writer's next one.
  const isMutual = victim !== undefined && hasLeaders(seen);
  const short = `${from} → ${amount(value, seen)}`;
  return {
    at,
    text:
      basedOn === null
        ? short
        : `${from}: ${isMutual && isOnOwn ? 'own ' : ''}${amount(value - 1, seen)} + ${seen.names.words?.step ?? '1'} → ${amount(value, seen)}|${short}`,
    end: isMutual ? `overwrites ${victim}` : ENDS[fate],
    token: showsTokens(seen) ? (token ?? undefined) : undefined,
    state: isMutual ? (isHolder(seen, from) ? 'late' : 'harm') : STATES[fate],
    isFollowed,
  };
}

/** What has gone wrong so far, or that no leader writes. */
function troubleOf(seen: Storage, last: Write | undefined): LabelledValue | undefined {
  const { nowUs, secondUs, count } = seen;
  const [lost, refused] = [objectOf(seen)?.lost ?? 0, count('fencedOff', nowUs)];
  if (hasLeaders(seen) && last && last.atUs < nowUs - secondUs) {
    const isLed = holdersIn(seen).some(
      (node) => stateOf(node, LEASE_CANDIDATE)?.leasing.lease.mode === 'holding',
    );
    return { value: '', says: isLed ? 'No write arrives' : 'No leader: nobody writes', stress: 'warns' };
  }
  if (lost > 0)
    return { value: lost, says: `lost ${lost === 1 ? 'update' : 'updates'} so far`, stress: 'hurts' };
  return refused > 0 ? { value: refused, says: 'rejected so far', stress: 'warns' } : undefined;
}

function fenceOf({ params }: Storage, followed: Write | undefined): Pick<LogList, 'off' | 'below'> {
  if (params.ignoresTokens) return { off: { name: 'No fencing', says: 'tokens are not checked' } };
  if (followed?.fate !== 'refused' || typeof followed.token !== 'number')
    return { below: { text: 'Fencing: rejects stale tokens|Fencing', state: 'late' } };
  const { token, fence } = followed;
  return { below: { text: `Has seen token ${fence}: ${token} is stale|Has seen ${fence}`, state: 'good' } };
}

function writes(seen: Storage): LogList {
  const all = writesOf(seen);
  const followed = caseIn(all, seen);
  const upTo = all.filter(({ at }) => at <= (followed?.at ?? Infinity)).slice(-LISTED);
  return {
    is: 'log',
    form: 'list',
    name: showsTokens(seen) ? 'token, and its write' : 'the last writes',
    empty: 'no recent write',
    entries: [...new Set([...upTo, ...all.slice(-1)])].map((one) =>
      entryOf(one, one === followed || (followed !== undefined && one.fate === 'refused'), seen),
    ),
    total: all.at(-1)?.at,
    said: troubleOf(seen, all.at(-1)),
    ...(showsTokens(seen) && fenceOf(seen, followed)),
    ...(asksSeveralServers(seen) && { off: { name: 'No fencing', says: 'there are no tokens' } }),
  };
}

/** Each accepted write adds one, so the number should be that of the writes. */
function head(seen: Storage): Pick<CardDetail, 'said'> {
  const { value = 0, version = 0, lost = 0 } = objectOf(seen) ?? {};
  if (lost === 0) return { said: { value: amount(value, seen), says: 'balance' } };
  // Two writers that overwrite each other lose more updates than the number lacks.
  const says = value + lost === version ? `should be ${amount(version, seen)}` : 'is wrong';
  return {
    said: { value: amount(value, seen), says, stress: 'hurts' },
  };
}

/** The height of a writer's lane in the card of all writers. Leaders have a strip below theirs. */
function laneOf(writer: string, seen: Storage): number {
  const ids = holdersIn(seen).map(({ id }) => id);
  return ((ids.indexOf(writer) + 0.45) * (hasLeaders(seen) ? 0.8 : 0.95)) / Math.max(1, ids.length);
}

function arrowOf({ from, token, value = 0, fence, isOld, fate }: Write, seen: Storage): Arrow {
  const hasToken = typeof token === 'number' && showsTokens(seen);
  const sum = amount(value, seen);
  const text = hasToken
    ? `${from}: ${sum}, token ${token}|token ${token}|${token}`
    : `${from} writes ${sum}|${from} writes|${from}`;
  const sent = { from, to: seen.node.id, text, at: laneOf(from, seen) };
  if (fate === 'refused')
    return {
      ...sent,
      look: 'refused',
      fate: 'turned-back',
      note: `had seen token ${fence}|seen: ${fence}`,
    };
  if (hasLeaders(seen))
    return isHolder(seen, from)
      ? { ...sent, look: 'asks', note: 'with the lease' }
      : { ...sent, look: 'wrong', note: 'without a lease|no lease' };
  return isOld || fate === 'overwrites'
    ? { ...sent, look: 'wrong', note: 'stale, but accepted|stale' }
    : { ...sent, look: 'asks' };
}

/** The writes that came too late, after the one before them; or else each writer's last write while it is new. */
function arrows(seen: Storage): Arrow[] {
  const all = writesOf(seen);
  const followed = caseIn(all, seen);
  const lastOfEach = (some: readonly Write[]): Write[] =>
    [...new Map(some.map((one) => [one.from, one])).values()].sort((a, b) => (a.from < b.from ? -1 : 1));
  if (!followed || hasLeaders(seen)) {
    const fresh = all.filter(({ atUs }) => atUs > seen.nowUs - seen.secondUs);
    return (hasLeaders(seen) ? lastOfEach(fresh) : fresh.slice(-1)).map((one) => arrowOf(one, seen));
  }
  const late = lastOfEach(all.filter((one) => caseIn([one], seen)));
  const before =
    late.length > 1 ? [] : all.filter(({ at, from }) => at === followed.at - 1 && from !== followed.from);
  return [...before, ...late].map((one, i) => ({
    ...arrowOf(one, seen),
    ...(before.length > 0 && { order: i + 1 }),
  }));
}

/** Among leaders no single write is followed. */
function follows(seen: Storage): string | undefined {
  const one = hasLeaders(seen) ? undefined : caseIn(writesOf(seen), seen);
  return one && `${one.from} writes ${amount(one.value ?? 0, seen)} with token ${String(one.token)}`;
}

export const detail = defineDetail<FencedStorageState, Storage['params']>({
  kind: FENCED_STORAGE,
  head,
  lasting: { writes },
  follows,
  period: (seen) =>
    writesOf(seen)
      .map(({ atUs }) => ({ fromUs: atUs, untilUs: atUs }))
      .at(-1),
  arrows,
});
