/** The read that the cards follow, with the write before it and the replicas that took part in each. */
import type { Sent } from '../../kernel/exchange';
import { diskOf, type SeenNode } from '../../kernel/kinds';
import { isGood } from '../../kernel/message';
import type { Version } from '../../patterns/quorum/index';
import type { Watched } from '../serving/insides/contract';
import { QUORUM_NODE, STORE_CLIENT } from './kinds';
import type { QuorumMessages } from './messages';

/** A request of a client for the key, with a good answer. */
export interface Answered {
  type: 'read' | 'write';
  client: string;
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
const KEY = 0;
/** A read is followed for so many real seconds, and is at most so many times as old. */
const HELD = { sec: 1.5, times: 6 };

export function newestOn(node: SeenNode): Version | undefined {
  return newestOf(diskOf(node, QUORUM_NODE)?.store.get(KEY) ?? []);
}

function newestOf(versions: readonly Version[]): Version | undefined {
  return versions.toSorted((a, b) => a.stampUs - b.stampUs).at(-1);
}

/** The recent versions of the key, the oldest first. */
export function versionsSeen({ recent, world }: Watched): Version[] {
  const asked = new Set<number>();
  const sent = recent().flatMap(({ kind, subject }) => {
    const message = subject as Message;
    if (kind !== 'send') return [];
    const isOperation = message.type === 'read' || message.type === 'write';
    if (isOperation && message.role === 'request' && message.body.key === KEY) asked.add(message.request);
    if (message.type === 'put' && message.role === 'request')
      return message.body.key === KEY ? message.body.versions : [];
    const isAnswer = isOperation && message.role === 'reply';
    return isAnswer && asked.has(message.request) ? (message.body?.versions ?? []) : [];
  });
  const all = [...sent, ...world.nodes.flatMap((node) => newestOn(node) ?? [])];
  return [...new Map(all.map((one) => [one.value, one])).values()].sort((a, b) => a.stampUs - b.stampUs);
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
      if (message.role !== 'reply' || !asked || !isFine) continue;
      const value = type === 'write' ? asked.value : newestOf(message.body?.versions ?? [])?.value;
      // A coordinator with a copy of its own takes part without a message.
      const isOwn = holders.includes(from) || asked.replicas.length === 0;
      const replicas = [...(isOwn ? [from] : []), ...asked.replicas].sort();
      found.push({ type, client, value, askedUs: asked.askedUs, toldUs: atUs, replicas });
    }
  }
  return found;
}

/** A stale read, or else any. It is one of the watched client, or else of the first. */
export function followedRead(seen: Watched): SeenRead | undefined {
  const reader = [seen.node, ...seen.world.nodes].find(({ kind }) => kind === STORE_CLIENT)?.id;
  const stepUs = HELD.sec * seen.secondUs;
  const answered = answeredOf(seen);
  const writes = answered.filter(({ type }) => type === 'write');
  const all = answered
    .filter(
      ({ type, client, toldUs }) =>
        type === 'read' && client === reader && toldUs > seen.nowUs - HELD.times * stepUs,
    )
    .map((read): SeenRead => {
      const write = writes.findLast(({ toldUs }) => toldUs < read.askedUs);
      const gotUs = read.value === undefined ? 0 : writes.find(({ value }) => value === read.value)?.toldUs;
      return { read, write, isStale: write !== undefined && (gotUs ?? Infinity) < write.askedUs };
    });
  const some = [
    all.filter(({ isStale }) => isStale),
    all.filter(({ read, write }) => write && read.value === write.value),
    all,
  ].find(({ length }) => length > 0);
  const stepOf = ({ read }: SeenRead): number => Math.floor(read.toldUs / stepUs);
  return some?.find((one) => stepOf(one) === stepOf(some[some.length - 1]));
}
