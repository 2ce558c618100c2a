/** The inside of a storage: its last writes with their tokens, those that were overwritten, and the fence. */
import { diskOf, type Message } from '../../../kernel/index';
import type { FencedObject } from '../../../patterns/lease/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Inside, Said, Wire } from '../../serving/insides/instruments';
import type { LogEntry, LogList } from '../../serving/insides/log';
import { entriesOf } from '../../serving/insides/own-entries';
import { FENCED_STORAGE, LEASE_CANDIDATE } from '../kinds';
import type { StorageAnswer, StorageRequest } from '../messages';
import { CASE_SEC, showsTokens } from '../timeline';
import type { FencedStorageState } from './state';

type Storage = Watched<{ ignoresTokens: boolean }>;

type Write = StorageRequest & {
  at: number;
  from: string;
  atUs: number;
  version: number;
  /** The highest token before it. */
  highest: number;
  fate: 'saved' | 'lost' | 'overwrites' | 'refused';
};

const LISTED = 12;
const ENDS = { saved: undefined, lost: 'overwritten', overwrites: 'accepted', refused: 'refused' };
const STATES = { saved: 'settled', lost: 'gap', overwrites: 'harm', refused: 'late' } as const;

function objectOf({ node }: Storage): FencedObject | undefined {
  return [...(diskOf(node, FENCED_STORAGE)?.objects.values() ?? [])].at(0);
}

function writesOf({ node, recent }: Storage): Write[] {
  const [all, asked] = [[] as Write[], new Map<string, StorageRequest>()];
  let newest = 0;
  for (const { kind, subject, atUs } of entriesOf(node, recent)) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const { type, role, from, to, call, body, status } = subject as Message;
    if (type !== 'write' || body === null) continue;
    if (role === 'request') asked.set(`${from} ${call}`, body as StorageRequest);
    const request = role === 'reply' && asked.get(`${to} ${call}`);
    const [{ version }, isRefused] = [body as StorageAnswer, status === 'rejected'];
    if (!request || (!isRefused && version <= newest)) continue;
    const basedOn = isRefused ? version : (request.basedOn ?? version);
    for (const old of all.slice(-LISTED * LISTED))
      if (old.version > basedOn && old.fate !== 'refused') old.fate = 'lost';
    const highest = Math.max(all.at(-1)?.highest ?? 0, all.at(-1)?.token ?? 0);
    // The rightful holder is not to blame for what it overwrites.
    const isToBlame = basedOn < version - 1 && (request.token ?? -1) < highest;
    const fate = isRefused ? 'refused' : isToBlame ? 'overwrites' : 'saved';
    all.push({ ...request, at: (all.at(-1)?.at ?? version - 1) + 1, from: to, atUs, version, highest, fate });
    newest = version;
  }
  return all;
}

/** The last write that came too late, for some seconds. */
function caseIn(writes: readonly Write[], { nowUs, secondUs }: Storage): Write | undefined {
  return writes.findLast(
    ({ fate, atUs }) => (fate === 'overwrites' || fate === 'refused') && atUs > nowUs - CASE_SEC * secondUs,
  );
}

/** A lab may show the count as money, which tells it from tokens: with a sign, a start, and a step for each write. */
function amount(value: number, { names: { words = {} } }: Storage): string {
  const { currency = '', start = '0', step = '1' } = words as Partial<Record<string, string>>;
  return `${currency}${Number(start) + Number(step) * value}`;
}

function entryOf(
  { at, from, token, value = 0, basedOn = null, fate }: Write,
  isFollowed: boolean,
  seen: Storage,
): LogEntry {
  const short = `${from} → ${amount(value, seen)}`;
  return {
    at,
    text:
      basedOn === null
        ? short
        : `${from}: ${amount(value - 1, seen)} + ${seen.names.words?.step ?? '1'} → ${amount(value, seen)}|${short}`,
    end: ENDS[fate],
    token: showsTokens(seen) ? (token ?? undefined) : undefined,
    state: STATES[fate],
    isFollowed,
  };
}

/** What has gone wrong so far, or that no leader writes. */
function troubleOf(seen: Storage, last: Write | undefined): Said | undefined {
  const { nowUs, secondUs, world, count } = seen;
  const [lost, refused] = [objectOf(seen)?.lost ?? 0, count('fencedOff', nowUs)];
  const hasLeaders = world.nodes.some(({ kind }) => kind === LEASE_CANDIDATE);
  if (hasLeaders && last && last.atUs < nowUs - secondUs)
    return { value: '', says: 'No leader: nobody writes', stress: 'hurts' };
  if (lost > 0) return { value: lost, says: 'writes overwritten', stress: 'hurts' };
  return refused > 0 ? { value: refused, says: 'refused: work to do again', stress: 'warns' } : undefined;
}

function fenceOf({ params }: Storage, followed: Write | undefined): Pick<LogList, 'off' | 'below'> {
  if (params.ignoresTokens) return { off: { name: 'No fence', says: 'tokens are not checked' } };
  const { token = null, highest = 0, fate } = followed ?? {};
  const isOlder = fate === 'refused' && token !== null && token < highest;
  const text = isOlder ? `Fence: token ${token} is older than ${highest}` : 'Fence: it refuses old tokens';
  return { below: { text: `${text}|Fence`, state: 'late' } };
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
    said: troubleOf(seen, all.at(-1)),
    ...(showsTokens(seen) && fenceOf(seen, followed)),
  };
}

/** Each accepted write adds one, so the number should be that of the writes. */
function head(seen: Storage): Pick<Inside, 'said'> {
  const { value = 0, version = 0, lost = 0 } = objectOf(seen) ?? {};
  if (lost === 0) return { said: { value: amount(value, seen), says: 'balance' } };
  // Two writers that overwrite each other lose more updates than the number lacks.
  const says = value + lost === version ? `should be ${amount(version, seen)}` : 'is wrong';
  return {
    said: { value: amount(value, seen), says, stress: 'hurts' },
  };
}

/** The write that came too late, or else each writer's last write while it is new. */
function wires(_sampled: readonly Wire[], seen: Storage): Wire[] {
  const all = writesOf(seen);
  const followed = caseIn(all, seen);
  const isStale = ({ token, highest }: Write): boolean => typeof token === 'number' && token < highest;
  const recent = all.filter(({ atUs }) => atUs > seen.nowUs - seen.secondUs / 2);
  const culprit = followed ?? recent.findLast(isStale);
  const shown = culprit ? [culprit] : recent;
  return [...new Map(shown.map((one) => [one.from, one])).values()].map(({ from, token, at }) => {
    const text = typeof token === 'number' && showsTokens(seen) ? `token ${token}` : `${from} writes`;
    return {
      from,
      to: seen.node.id,
      pieces: [{ id: at, text, look: culprit ? 'wrong' : 'asks' }],
    };
  });
}

export const inside = defineInside<FencedStorageState, Storage['params']>({
  kind: FENCED_STORAGE,
  head,
  lasting: { writes },
  wires,
});
