/** The read that the cards follow, with the write before it and the replicas that took part in each. */
import { diskOf, isGood, logItem, stateOf, type SeenNode, type Sent } from '../../kernel/index';
import { includes, type Rule, type Version } from '../../patterns/quorum/index';
import type { Names, Period, Watched } from '../display/details/contract';
import { valueWords } from '../display/details/screen';
import { heldUs, followedAmong, sentOf } from '../display/details/sent';
import { askedOperation } from './asked-seen';
import { QUORUM_NODE, STORE_CLIENT } from './kinds';
import type { QuorumMessages } from './messages';
import { needsOf, replicasOf, ruleOf, type QuorumParams } from './quorum-node/state';

/** A request of a client for the key, with its answer. */
export interface Answered {
  request: number;
  type: 'read' | 'write';
  client: string;
  /** The node that the client asked. */
  server: string;
  hasFailed: boolean;
  /** The value that was written, or the newest that was read. */
  value: number | undefined;
  askedUs: number;
  toldUs: number;
  /** The nodes whose responses counted for the quorum. */
  replicas: readonly string[];
  /** The versions that the client got, and those that other nodes sent to the coordinator. */
  versions: readonly Version[];
  responses: ReadonlyMap<string, readonly Version[]>;
  /** It succeeded with a quorum that the present settings ask for. */
  fitsSettings: boolean;
}

export interface SeenRead {
  read: Answered;
  /** The last write that was confirmed before the read began. */
  write: Answered | undefined;
  /** A failed write, while none succeeds. The cards show it in place of `write`. */
  failedWrite: Answered | undefined;
  isStale: boolean;
  /** The read has neither `write` nor a version that replaces it. It is not stale if it has a concurrent one. */
  missesWrite: boolean;
}

/** The replicas of the key, and how many nodes a read and a write need. */
interface Quorums {
  holders: readonly string[];
  read: number;
  write: number;
  isSloppy: boolean;
  rule: Rule;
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

export function quorumsOf({ world }: Watched, node: SeenNode): Quorums {
  const params = node.params as QuorumParams;
  const members = world.nodes.filter(({ id }) => diskOf(node, QUORUM_NODE)?.members.includes(id));
  // Only a running node has the ring.
  const state = members.map((one) => stateOf(one, QUORUM_NODE)).find(Boolean);
  const holders = state ? replicasOf(state, params, KEY) : members.filter(newestOn).map(({ id }) => id);
  return {
    holders,
    ...needsOf(params, holders.length),
    isSloppy: params.handoff === 'sloppy',
    rule: ruleOf(params),
  };
}

/** The versions of the key that the watched node has recently received or, as a coordinator, sent. */
export function versionsSeen({ recent, node }: Watched, untilUs = Infinity): Version[] {
  return recent().flatMap(({ kind, subject, atUs }) => {
    const message = subject as Message;
    const isOwn = kind === 'deliver' ? message.to === node.id : kind === 'send' && message.from === node.id;
    if (!isOwn || atUs > untilUs || message.role === 'reply') return [];
    return (message.type === 'put' || message.type === 'repair') && message.body.key === KEY
      ? message.body.versions
      : [];
  });
}

/** Tells whether a client's request has reached the watched node since that last started. */
export function hasReceived(seen: Watched, request: number): boolean {
  const { id, sinceUs } = seen.node;
  return sentOf(seen).some(
    ({ message, arrivedUs = -1 }) => message.request === request && message.to === id && arrivedUs >= sinceUs,
  );
}

interface Pending {
  askedUs: number;
  value: number | undefined;
  responses: Map<string, readonly Version[]>;
  /** The read has its quorum, so later responses do not count. */
  isRepairing?: true;
}

function isSinceLastInput({ troubleUs }: Watched, operation?: { askedUs: number }): boolean {
  return operation !== undefined && operation.askedUs >= (troubleUs ?? 0);
}

function withQuorum(
  seen: Watched,
  quorums: Quorums,
  operation: Omit<Answered, 'replicas' | 'fitsSettings'>,
): Answered {
  const { type, server, hasFailed, responses } = operation;
  const { holders, isSloppy, [type]: needed } = quorums;
  // A coordinator that is a replica or a stand-in takes part without a message.
  const standsIn = isSloppy && isSinceLastInput(seen, operation) && responses.size < needed;
  const isOwn = holders.includes(server) || standsIn || responses.size === 0;
  const replicas = [...(isOwn ? [server] : []), ...responses.keys()].sort();
  const fitsSettings =
    !hasFailed && replicas.length === needed && (isSloppy || replicas.every((id) => holders.includes(id)));
  return { ...operation, replicas, fitsSettings };
}

function answeredOf(seen: Watched, quorums: Quorums): Answered[] {
  const open = new Map<number, Pending>();
  const found: Answered[] = [];
  for (const { kind, subject, atUs } of seen.recent()) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const message = subject as Message;
    const [asked, isFine] = [open.get(message.request), message.status !== null && isGood(message.status)];
    if (message.type === 'repair' && asked) asked.isRepairing = true;
    if (message.type === 'get' || message.type === 'put') {
      if (kind === 'deliver' && isFine && !asked?.isRepairing)
        asked?.responses.set(message.from, message.body?.versions ?? []);
    } else if (kind === 'send' && (message.type === 'read' || message.type === 'write')) {
      const { request, type, from: server, to: client } = message;
      if (message.role === 'request' && message.body.key === KEY)
        open.set(message.request, { askedUs: atUs, value: message.body.value, responses: new Map() });
      if (message.role !== 'reply' || !asked) continue;
      open.delete(message.request);
      const versions = message.body?.versions ?? [];
      const value = type === 'write' ? asked.value : newestOf(versions)?.value;
      const operation = {
        ...asked,
        request,
        type,
        client,
        server,
        hasFailed: !isFine,
        value,
        versions,
        toldUs: atUs,
      };
      found.push(withQuorum(seen, quorums, operation));
    }
  }
  return found;
}

/** The write that the user follows, once its coordinator has responded. */
export function askedWrite(seen: Watched): Answered | undefined {
  if (seen.asked === undefined) return undefined;
  return answeredOf(seen, quorumsOf(seen, seen.node)).find(
    ({ type, request }) => type === 'write' && request === seen.asked,
  );
}

/** Tells whether a client has given up on a request, and has had no reply to any since it sent that. */
export function isUnanswered(seen: Watched, client: SeenNode): boolean {
  const history = diskOf(client, STORE_CLIENT)?.history;
  const last = history && logItem(history, history.length - 1);
  if (!last || last.outcome === 'ok') return false;
  return !sentOf(seen).some(
    ({ message, reply }) => message.from === client.id && (reply?.arrivedUs ?? -1) >= last.invokedUs,
  );
}

/** A client's recent reads that show the present settings and faults best. */
function candidatesOf(seen: Watched, answered: readonly Answered[], reader: string, rule: Rule): SeenRead[] {
  const isCurrent = (one?: Answered): boolean => isSinceLastInput(seen, one);
  const isRecent = ({ toldUs }: Answered): boolean =>
    toldUs > seen.nowUs - HELD.times * HELD.sec * seen.secondUs;
  const writes = answered.filter(({ type, hasFailed }) => type === 'write' && !hasFailed);
  const attempts = answered.filter((one) => one.type === 'write' && isCurrent(one) && isRecent(one));
  const failed = attempts.every(({ hasFailed }) => hasFailed) ? attempts : [];
  const ownFailed = failed.filter(({ client }) => client === reader);
  const all = answered
    .filter((one) => one.type === 'read' && one.client === reader && isRecent(one))
    .map((read): SeenRead => {
      const isBefore = ({ toldUs }: Answered): boolean => toldUs < read.askedUs;
      const write = writes.findLast(isBefore);
      const gotUs = read.value === undefined ? 0 : writes.find(({ value }) => value === read.value)?.toldUs;
      const isStale = !read.hasFailed && write !== undefined && (gotUs ?? Infinity) < write.askedUs;
      const missesWrite = !read.hasFailed && !includes(rule, read.versions, write?.versions ?? []);
      const failedWrite =
        ownFailed.findLast(isBefore) ?? ownFailed.at(0) ?? failed.findLast(isBefore) ?? failed.at(0);
      return { read, write, failedWrite, isStale, missesWrite };
    });
  if (seen.asked !== undefined) return all.filter(({ read }) => read.request === seen.asked);
  const current = all.filter(({ read }) => isCurrent(read));
  return (
    [current.filter(({ write }) => isCurrent(write)), current].find(({ length }) => length > 0) ??
    all.filter(({ read, write }) => read.fitsSettings && write?.fitsSettings !== false)
  );
}

/**
 * A read of siblings, a stale read, or else any; one that failed if the followed read has, or for `refusal`. It is one of the watched
 * client, or else of the first.
 */
export function followedRead(seen: Watched): SeenRead | undefined {
  const asked = askedOperation(seen);
  const user = asked?.client ?? [seen.node, ...seen.world.nodes].find(({ kind }) => kind === STORE_CLIENT);
  if (!user || isUnanswered(seen, user)) return undefined;
  const reader = user.id;
  const stepUs = heldUs(seen, HELD.sec);
  const server = [...seen.named(String(user.params.to)), ...seen.world.nodes].find(
    ({ kind }) => kind === QUORUM_NODE,
  );
  const quorums = quorumsOf(seen, server ?? user);
  const all = candidatesOf(seen, answeredOf(seen, quorums), reader, quorums.rule);
  if (asked)
    return all.map((one) => ({ ...one, failedWrite: undefined, isStale: asked.missed !== undefined })).at(0);
  // Those are easiest to follow that the client sends straight to a replica.
  const isDirect = (one?: Answered): boolean => one?.client === reader && one.replicas.includes(one.server);
  const isAtHolder = ({ read }: SeenRead): boolean => quorums.holders.includes(read.server);
  const good = all.filter(({ read }) => !read.hasFailed);
  const isFailing = followedAmong(
    seen,
    sentOf(seen).filter((one) => one.message.type === 'read' && one.outcome && one.outcome !== 'answer'),
  );
  const some = [
    all.filter(({ read }) => read.request === seen.followed),
    isFailing || seen.shows.includes('refusal')
      ? all.filter((one) => one.read.hasFailed && isAtHolder(one))
      : [],
    good.filter(({ read }) => quorums.rule !== 'lastWriteWins' && read.versions.length > 1),
    good.filter(({ isStale }) => isStale),
    good.filter(({ missesWrite }) => missesWrite),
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

export function readPeriod(seen: Watched): Period | undefined {
  const read = followedRead(seen)?.read;
  return read && { fromUs: read.askedUs, untilUs: read.toldUs };
}
