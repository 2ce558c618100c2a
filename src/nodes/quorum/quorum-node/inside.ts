/** The inside of a node of a quorum store: its part in one write of a key, and in the read after it. */
import { stateOf } from '../../../kernel/index';
import { neededFor } from '../../../patterns/quorum/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, type LogRow, type LogRows, type LogStep } from '../../serving/insides/log';
import { QUORUM_NODE } from '../kinds';
import { followedRead, newestOn, valuesReceived, wordsFor, type SeenRead } from '../read-seen';
import { detectsSplits } from '../sides-seen';
import { side } from './inside-side';
import type { QuorumParams } from './state';

type Node = Watched<QuorumParams>;

function inWrite(seen: Node, { write, read, isStale }: SeenRead): LogStep {
  const { node, names } = seen;
  const own = newestOn(node)?.value;
  if (!write) return { text: `has ${wordsFor(names, own)}`, state: 'settled' };
  const value = wordsFor(names, write.value);
  if (write.replicas.includes(node.id)) return { text: `write: ${value}`, state: 'fresh' };
  if (isStale && read.replicas.includes(node.id))
    return { text: `still ${wordsFor(names, read.value)}: missed the write|missed the write`, state: 'gap' };
  return [own, ...valuesReceived(seen)].includes(write.value)
    ? { text: `got ${value} later`, state: 'settled' }
    : { text: 'missed the write', state: 'due' };
}

function inRead({ node, names, world }: Node, { read, write, isStale }: SeenRead): LogStep {
  if (read.hasFailed) {
    if (read.server === node.id) return { text: 'refused the read|refused', state: 'harm' };
    const server = world.nodes.find(({ id }) => id === read.server);
    if (server && stateOf(server, QUORUM_NODE)?.silent.has(node.id))
      return { text: `${read.server} cannot reach it|out of reach`, state: 'gap' };
  }
  if (!read.replicas.includes(node.id)) return { text: 'not read', state: 'due' };
  if (read.hasFailed) return { text: 'answered the read|answered', state: 'settled' };
  const value = wordsFor(names, read.value);
  const good = write?.replicas.includes(node.id) ? 'good' : 'fresh';
  return { text: `read: ${value}`, state: isStale ? 'harm' : good };
}

function needsOf({ replicas, readLevel, readCount, writeLevel, writeCount }: QuorumParams): string[] {
  return [neededFor(readLevel, readCount, replicas), neededFor(writeLevel, writeCount, replicas)].map(String);
}

function noteOf({ node, params }: Node, { read, write, isStale }: SeenRead): LogRow['note'] {
  if (read.hasFailed) {
    const words = [`it cannot reach the ${needsOf(params)[0]} copies that a read needs`, 'too few copies'];
    return read.server === node.id ? { from: 2, to: 2, words, stress: 'hurts' } : undefined;
  }
  if (!read.replicas.includes(node.id)) return undefined;
  if (isStale)
    return { from: 1, to: 2, words: ['the read and the write share no copy', 'no overlap'], stress: 'hurts' };
  const words = ['the read and the write overlap at this copy', 'they overlap here'];
  return write?.replicas.includes(node.id) ? { from: 1, to: 2, words } : undefined;
}

function copy(seen: Node): LogRows | null {
  if (detectsSplits(seen.node)) return null;
  const followed = followedRead(seen);
  const steps = followed ? [inWrite(seen, followed), inRead(seen, followed)] : [];
  const entries = steps.map((step, i) => ({ ...step, at: i + 1 }));
  const row = { entries, note: followed && noteOf(seen, followed), empty: 'nobody has read the key of late' };
  return { is: 'log', form: 'row', group: seen.params.group, rows: [row], most: 2 };
}

function head({ params, node }: Node) {
  if (detectsSplits(node)) return { said: NO_NUMBER };
  const [[r, w], n] = [needsOf(params), String(params.replicas)];
  if (r !== w) return { setting: `a write needs ${w} of ${n} copies, a read ${r}`, said: NO_NUMBER };
  return { setting: 'a replica', said: { value: `${r} of ${n}`, says: 'must answer' } };
}

export const inside = defineInside({
  kind: QUORUM_NODE,
  head,
  lasting: { copy, side, refusal: (seen: Node) => (seen.shows.includes('refusal') ? copy(seen) : null) },
});
