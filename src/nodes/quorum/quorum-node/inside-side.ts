/** A node of a store that detects partitions: its rule, its last values of one key, and what it does on its side. */
import { stateOf, type SeenNode } from '../../../kernel/index';
import type { Watched } from '../../serving/insides/contract';
import type { LogEntry, LogList, LogStep } from '../../serving/insides/log';
import { QUORUM_NODE } from '../kinds';
import { newestOn, wordsFor } from '../read-seen';
import { detectsSplits, isSplit, sidesOf } from '../sides-seen';
import { takenNow } from './splitting';
import type { QuorumParams } from './state';

type Node = Watched<QuorumParams>;

const RULES: Readonly<Record<QuorumParams['whenSplit'], string>> = {
  unaware: '',
  goOn: 'Available (AP): it\u00a0always answers|AP: always answers',
  majority: 'Consistent (CP): it\u00a0needs a majority|CP: needs a majority',
  readOnly: 'Writes need a majority',
  stop: 'CA: needs all copies',
};

function takenBy(node: SeenNode) {
  const state = stateOf(node, QUORUM_NODE);
  return state ? takenNow(state, node.params as QuorumParams) : 'nothing';
}

function deedOf({ node, named, params }: Node, isBehind: boolean): LogStep | undefined {
  const split = stateOf(node, QUORUM_NODE)?.split;
  if (!split) return undefined;
  const all = named(params.group);
  const reach = `${split.side.length} of ${all.length}`;
  const step = (does: string, state: LogStep['state']): LogStep => ({
    text: `Reaches ${reach} copies: ${does}|${reach}: ${does}`,
    state,
  });
  const taken = takenBy(node);
  if (taken === 'markedReads') return step('only reads', 'waits');
  if (taken === 'nothing')
    return step('it refuses', all.some((one) => takenBy(one) === 'all') ? 'waits' : 'harm');
  if (!isSplit(node)) return step('it answers', 'settled');
  return params.whenSplit === 'goOn'
    ? step('still answers', isBehind ? 'harm' : 'settled')
    : step('it answers', 'good');
}

export function side(seen: Node): LogList | null {
  const { node, named, params, names } = seen;
  if (!detectsSplits(node)) return null;
  const members = named(params.group);
  const own = newestOn(node);
  const newest = members
    .flatMap((one) => newestOn(one) ?? [])
    .reduce((a, b) => (a && a.stampUs >= b.stampUs ? a : b), own);
  const isBehind = newest !== own && isSplit(node);
  const held = isBehind ? (takenBy(node) === 'all' ? 'harm' : 'settled') : 'fresh';
  const entries: LogEntry[] = [{ at: 1, text: wordsFor(names, own?.value), end: 'its copy', state: held }];
  if (newest && newest !== own)
    entries.push({
      at: 2,
      text: wordsFor(names, newest.value),
      end: isBehind ? 'never came' : 'on its way',
      state: held === 'harm' ? 'gap' : 'due',
    });
  const list = { is: 'log', form: 'list', entries, shows: 'oldest', most: 2 } as const;
  if (!sidesOf(seen, params.group).some(({ server }) => server === node.id)) return list;
  return { ...list, above: { text: RULES[params.whenSplit], state: 'late' }, below: deedOf(seen, isBehind) };
}
