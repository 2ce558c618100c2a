/** A node of a store that detects partitions: its rule, its last values of one key, and what it does on its side. */
import { stateOf, type SeenNode } from '../../../kernel/index';
import type { Watched } from '../../serving/details/contract';
import type { LogEntry, LogList, LogStep } from '../../serving/details/log';
import { QUORUM_NODE } from '../kinds';
import { detectsSplits, heldBy, isSplit, sharedWordsFor, sidesOf, writtenBy, type Side } from '../sides-seen';
import { takenNow } from './splitting';
import type { QuorumParams } from './state';

type Node = Watched<QuorumParams>;

const RULES: Readonly<Record<QuorumParams['whenSplit'], string>> = {
  unaware: '',
  goOn: 'Available (AP)|AP',
  majority: 'Consistent (CP)|CP',
  readOnly: 'Writes need a majority',
  stop: 'CA: needs all nodes',
};

function takenBy(node: SeenNode) {
  const state = stateOf(node, QUORUM_NODE);
  return state ? takenNow(state, node.params as QuorumParams) : 'nothing';
}

function actionOf({ node, params }: Node, isMinority: boolean): LogStep {
  const taken = takenBy(node);
  if (taken === 'markedReads') return { text: 'Read-only', state: 'waits' };
  if (taken === 'nothing')
    return { text: isMinority ? 'No quorum: rejects|Rejects' : 'Rejects', state: 'waits' };
  if (!isSplit(node)) return { text: 'Serves', state: 'settled' };
  return params.whenSplit === 'goOn'
    ? { text: 'Serves anyway|Serves', state: 'settled' }
    : { text: 'Quorum: serves|Serves', state: 'good' };
}

function entriesOf(seen: Node, sides: readonly Side[]): LogEntry[] {
  const { node } = seen;
  const own = heldBy(node, sides);
  const writer = sides.find(({ wrote }) => wrote);
  const newest = Math.max(0, ...sides.flatMap(({ values }) => values));
  const isBehind = newest > (own ?? 0);
  const isServed = isBehind && isSplit(node) && takenBy(node) === 'all';
  const state = isServed ? 'harm' : isBehind ? 'settled' : 'fresh';
  const held: LogEntry = {
    at: 1,
    text: sharedWordsFor(seen, own),
    end: isBehind ? 'stale' : 'local value',
    state,
  };
  if (writer?.server === node.id && writer.wrote?.outcome !== 'ok') {
    const text = sharedWordsFor(seen, writtenBy(writer.wrote));
    const end = writer.wrote?.outcome === 'failed' ? 'rejected' : 'in doubt';
    return [...(isBehind ? [] : [held]), { at: 2, text, end, state: 'waits' }];
  }
  if (!isBehind) return [held];
  const end = isSplit(node) ? 'missing' : 'in flight';
  return [held, { at: 2, text: sharedWordsFor(seen, newest), end, state: isServed ? 'gap' : 'due' }];
}

export function side(seen: Node): LogList | null {
  const { node, named, params } = seen;
  if (!detectsSplits(node)) return null;
  const sides = sidesOf(seen, params.group);
  const list = {
    is: 'log',
    form: 'list',
    entries: entriesOf(seen, sides),
    shows: 'oldest',
    most: 2,
  } as const;
  const reached = stateOf(node, QUORUM_NODE)?.split?.side.length;
  if (reached === undefined || !sides.some(({ server }) => server === node.id)) return list;
  const { length } = named(params.group);
  return {
    ...list,
    name: `${2 * reached <= length ? 'Minority' : 'Majority'}: ${reached} of ${length}`,
    above: { text: RULES[params.whenSplit], state: 'late' },
    below: actionOf(seen, 2 * reached <= length),
  };
}
