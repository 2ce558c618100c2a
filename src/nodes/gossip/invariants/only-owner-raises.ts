import { changedNodes, defineInvariant, diskOf } from '../../../kernel/index';
import { GOSSIP_MEMBER } from '../kinds';
import { listChangeIn } from './support/changes';

interface Memo {
  /** The highest incarnation that each member has given itself. */
  highest: Map<string, number>;
  broken: string;
}

export const invariant = defineInvariant<Memo>({
  id: 'only-owner-raises',
  title: 'Only its owner raises an incarnation',
  explain:
    'No list has a higher incarnation of a member than that member has given itself. It could not refute a suspicion with such a number.',
  // A member logs each refutation.
  on: ['mode', 'node', 'log'],
  init: () => ({ highest: new Map() }),
  observe: (memo, entry, world) => {
    const changed = listChangeIn(entry, world);
    if (!changed) return;
    const { observer, about, incarnation } = changed;
    const own = memo.highest.get(about) ?? incarnation;
    if (incarnation <= own) return;
    memo.broken ||= `The list of ${observer} has incarnation ${incarnation} of ${about}, which itself has only reached ${own}.`;
  },
  check: ({ highest }, world, only) => {
    for (const node of changedNodes(world, only)) {
      const disk = diskOf(node, GOSSIP_MEMBER);
      if (disk) highest.set(node.id, Math.max(disk.incarnation, highest.get(node.id) ?? 0));
    }
  },
  holds: () => 'Every incarnation in a list comes from its owner.',
});
