import { changedNodes, defineInvariant, stateOf } from '../../../kernel/index';
import { API_CLIENT } from '../kinds';

export const invariant = defineInvariant({
  id: 'failures-have-their-status',
  title: 'A failure has an error status',
  explain: 'Retries, breakers, caches and charts read only the status. So no failure may have status 200.',
  on: ['state'],
  check: (memo, world, only) => {
    for (const node of changedNodes(world, only)) {
      if (stateOf(node, API_CLIENT)?.tookFailureForGood)
        memo.broken ||= `A failure reached ${node.id} as a success.`;
    }
  },
  holds: () => 'No failure was sent with status 200.',
});
