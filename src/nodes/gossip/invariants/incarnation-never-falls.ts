import { changedNodes, defineInvariant, diskOf } from '../../../kernel/index';
import { GOSSIP_MEMBER } from '../kinds';

export const invariant = defineInvariant<{ last: Map<string, number> }>({
  id: 'incarnation-never-falls',
  title: 'An incarnation never decreases',
  explain:
    'A member never goes back to a lower incarnation. The others would treat all its messages as stale.',
  // A member logs each refutation.
  on: ['node', 'log'],
  init: () => ({ last: new Map() }),
  check: (memo, world, only) => {
    for (const node of changedNodes(world, only)) {
      const now = diskOf(node, GOSSIP_MEMBER)?.incarnation;
      if (now === undefined) continue;
      const before = memo.last.get(node.id) ?? now;
      if (now < before)
        memo.broken ||= `The incarnation of ${node.id} fell from ${before} to ${now}, so the others treat its messages as stale.`;
      memo.last.set(node.id, now);
    }
  },
  holds: () => 'No incarnation has decreased.',
});
