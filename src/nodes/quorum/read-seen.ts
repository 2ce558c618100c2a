/** The read that the cards follow, with the write before it and the replicas that took part in each. */
import { diskOf, isGood, logItem, type SeenNode, type Sent } from '../../kernel/index';
import type { Version } from '../../patterns/quorum/index';
import type { Names, Watched } from '../serving/details/contract';
import { valueWords } from '../serving/details/screen';
import { QUORUM_NODE, STORE_CLIENT } from './kinds';
import type { QuorumMessages } from './messages';

/** A request of a client for the key, with its answer. */
interface Answered {
  type: 'read' | 'write';
  client: string;
  /** The node that the client asked. */
  server: string;
  hasFailed: boolean;
  /** The value that was written, or the newest that was read. */
  value: number | undefined;
  askedUs: number;
  toldUs: number;
  /** The replicas that had answered when the client was told. */
  replicas: readonly string[];
}

export interface SeenRead {
  read: Answered;
  /** The last write that was confirmed before the read began. */
  write: Answered | undefined;
  isStale: boolean;
}

type Message = Sent<QuorumMessages>;

/** The key that the cards show. */
export const KEY = 0;
/** A read is followed for so many real seconds, and is at most so many times as old. */
const HELD = { sec: 1.5, times: 6 };

/** A value in the lab's words. Its word `unset` is what the key stands for before its first write. */
export function wordsFor(names: Names, value?: number): string {
  return value === undefined ? (names.words?.unset ?? 'nothing') : valueWords(names, value);
}

export function newestOn(node: SeenNode): Version | undefined {
  return newestOf(diskOf(node, QUORUM_NODE)?.store.get(KEY) ?? []);
}

function newestOf(versions: readonly Version[]): Version | undefined {
  return versions.toSorted((a, b) => a.stampUs - b.stampUs).at(-1);
}

/** The values that have been sent to the watched node, and have arrived. */
export function valuesReceived({ recent, node }: Watched): number[] {
  return recent().flatMap(({ kind, subject }) => {
    const message = subject as Message;
    if (kind !== 'deliver' || message.to !== node.id || message.role === 'reply') return [];
    return message.type === 'put' || message.type === 'repair'
      ? message.body.versions.map(({ value }) => value)
      : [];
  });
}

/** Tells whether a client's request has reached the watched node since that last started. */
export function hasReceived({ recent, node }: Watched, request: number): boolean {
  return recent().some(({ kind, subject, atUs }) => {
    const message = subject as Message;
    return (
      kind === 'deliver' && atUs >= node.sinceUs && message.to === node.id && message.request === request
    );
  });
}

function answeredOf({ recent, world }: Watched): Answered[] {
  const open = new Map<number, { askedUs: number; value?: number; replicas: string[] }>();
  const holders = world.nodes.filter((node) => newestOn(node)).map(({ id }) => id);
  const found: Answered[] = [];
  for (const { kind, subject, atUs } of recent()) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const message = subject as Message;
    const [asked, isFine] = [open.get(message.request), message.status !== null && isGood(message.status)];
    if (message.type === 'get' || message.type === 'put') {
      if (kind === 'deliver' && isFine) asked?.replicas.push(message.from);
    } else if (kind === 'send' && (message.type === 'read' || message.type === 'write')) {
      const { type, from, to: client } = message;
      if (message.role === 'request' && message.body.key === KEY)
        open.set(message.request, { askedUs: atUs, value: message.body.value, replicas: [] });
      if (message.role !== 'reply' || !asked) continue;
      const value = type === 'write' ? asked.value : newestOf(message.body?.versions ?? [])?.value;
      // A coordinator with a copy of its own takes part without a message.
      const isOwn = holders.includes(from) || asked.replicas.length === 0;
      const replicas = [...(isOwn ? [from] : []), ...asked.replicas].sort();
      const { askedUs } = asked;
      found.push({ type, client, server: from, hasFailed: !isFine, value, askedUs, toldUs: atUs, replicas });
    }
  }
  return found;
}

/** Tells whether a client has given up on a request, and has had no reply to any since it sent that. */
export function isUnanswered({ recent }: Watched, client: SeenNode): boolean {
  const history = diskOf(client, STORE_CLIENT)?.history;
  const last = history && logItem(history, history.length - 1);
  if (!last || last.outcome === 'ok') return false;
  const reply = recent().findLast(
    ({ kind, subject }) => kind === 'deliver' && (subject as Message).to === client.id,
  );
  return (reply?.atUs ?? 0) < last.invokedUs;
}

/** A stale read, or else any; for the part `refusal` one that failed. It is one of the watched client, or else of the first. */
export function followedRead(seen: Watched): SeenRead | undefined {
  const user = [seen.node, ...seen.world.nodes].find(({ kind }) => kind === STORE_CLIENT);
  if (!user || isUnanswered(seen, user)) return undefined;
  const reader = user.id;
  const stepUs = HELD.sec * seen.secondUs;
  const answered = answeredOf(seen);
  const writes = answered.filter(({ type, hasFailed }) => type === 'write' && !hasFailed);
  const all = answered
    .filter(
      ({ type, client, toldUs }) =>
        type === 'read' && client === reader && toldUs > seen.nowUs - HELD.times * stepUs,
    )
    .map((read): SeenRead => {
      const write = writes.findLast(({ toldUs }) => toldUs < read.askedUs);
      const gotUs = read.value === undefined ? 0 : writes.find(({ value }) => value === read.value)?.toldUs;
      const isStale = !read.hasFailed && write !== undefined && (gotUs ?? Infinity) < write.askedUs;
      return { read, write, isStale };
    });
  // Those are easiest to follow that the client sends straight to a replica.
  const isDirect = (one?: Answered): boolean => one?.client === reader && one.replicas.includes(one.server);
  const holders = seen.world.nodes.flatMap((node) => (newestOn(node) ? node.id : []));
  const isAtHolder = ({ read }: SeenRead): boolean => holders.includes(read.server) || writes.length === 0;
  const good = all.filter(({ read }) => !read.hasFailed);
  const some = [
    seen.shows.includes('refusal') ? all.filter((one) => one.read.hasFailed && isAtHolder(one)) : [],
    good.filter(({ isStale }) => isStale),
    good.filter(({ read, write }) => write && read.value === write.value),
    good,
    all,
  ]
    .flatMap((ones) => {
      const direct = ones.filter(({ read }) => isDirect(read));
      const isOwn = ({ write }: SeenRead): boolean => write?.client === reader;
      return [
        direct.filter(({ write }) => isDirect(write)),
        direct.filter(isOwn),
        ones.filter(isOwn),
        direct,
        ones,
      ];
    })
    .find(({ length }) => length > 0);
  const stepOf = ({ read }: SeenRead): number => Math.floor(read.toldUs / stepUs);
  return some?.find((one) => stepOf(one) === stepOf(some[some.length - 1]));
}
