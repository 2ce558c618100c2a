/** The inside of a node of a quorum store: how far its copy of one key has come, and its part in a write and a read. */
import { isGood, type Message } from '../../../kernel/message';
import { neededFor } from '../../../patterns/quorum/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, type LogEntry, type LogRow, type LogRows } from '../../serving/insides/log';
import { valueWords } from '../../serving/insides/screen';
import { QUORUM_NODE } from '../kinds';
import { followedRead, newestOn, valuesReceived, versionsSeen, type SeenRead } from '../read-seen';
import type { QuorumParams } from './state';

type Node = Watched<QuorumParams>;

function noteOf(
  { node }: Node,
  { read, write, isStale }: SeenRead,
  atOf: (value?: number) => number,
): LogRow['note'] {
  const [hasRead, hasWritten] = [read.replicas.includes(node.id), write?.replicas.includes(node.id)];
  const at = atOf(hasRead ? (read.value ?? write?.value) : write?.value);
  const over = { from: at, to: at };
  if (hasRead && isStale)
    return { ...over, words: ['answered the read without the write', 'stale read'], stress: 'hurts' };
  if (hasRead && hasWritten)
    return { ...over, words: ['in both: confirmed the write, answered the read', 'write and read'] };
  if (hasRead) return { ...over, words: ['answered the read'] };
  return hasWritten ? { ...over, words: ['confirmed the write'] } : undefined;
}

function copy(seen: Node): LogRows {
  const [versions, own, followed] = [versionsSeen(seen), newestOn(seen.node), followedRead(seen)];
  const atOf = (value?: number): number => versions.findIndex((one) => one.value === value) + 1;
  const note = followed && noteOf(seen, followed, atOf);
  const received = new Set([own?.value, ...valuesReceived(seen)]);
  const entries = versions.map(({ value, node, deleted }, i): LogEntry => {
    const has = own !== undefined && (received.has(value) || node === seen.node.id);
    const isFollowed = note?.from === i + 1;
    const here = !isFollowed ? 'settled' : note.stress === 'hurts' ? 'harm' : 'fresh';
    const text = deleted ? 'none' : valueWords(seen.names, value);
    return { at: i + 1, text, state: has ? here : 'due', isFollowed };
  });
  const row = { entries, note, ...(!own && { empty: 'no value has been written here' }) };
  return { is: 'log', form: 'row', group: seen.params.group, rows: [row] };
}

function head({ params, node, recent, nowUs, secondUs }: Node) {
  const { replicas, readLevel, readCount, writeLevel, writeCount } = params;
  const [r, w] = [neededFor(readLevel, readCount, replicas), neededFor(writeLevel, writeCount, replicas)];
  const { length } = recent().filter(({ kind, subject, atUs }) => {
    if (kind !== 'send' || atUs <= nowUs - 3 * secondUs) return false;
    const { from, type, status } = subject as Message;
    return from === node.id && (type === 'read' || type === 'write') && status !== null && !isGood(status);
  });
  return {
    setting: `a write needs ${String(w)} of ${String(replicas)} copies, a read ${String(r)}`,
    said: length > 0 ? ({ value: length, says: 'requests failed', stress: 'hurts' } as const) : NO_NUMBER,
  };
}

export const inside = defineInside({ kind: QUORUM_NODE, head, lasting: { copy } });
