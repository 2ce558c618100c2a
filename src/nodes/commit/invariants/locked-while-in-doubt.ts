import { changedNodes, defineInvariant } from '../../../kernel/index';
import { isInDoubt } from '../../../patterns/two-phase-commit/index';
import { commitPartsOf } from './support/committing';

/** The reason why a coordinator that is down blocks others. */
export const invariant = defineInvariant<{ most: number }>({
  id: 'locked-while-in-doubt',
  title: 'Data in doubt stays locked',
  explain:
    'A participant that has voted yes keeps its data locked until it knows the decision, so that nobody builds on a change that may still be rolled back.',
  on: ['state'],
  init: () => ({ most: 0 }),
  check: (memo, world, only) => {
    for (const node of changedNodes(world, only)) {
      const state = commitPartsOf(node);
      if (state === null) continue;
      let doubts = 0;
      for (const { id, participation, terms } of state.parts.values()) {
        if (!isInDoubt(participation)) continue;
        doubts++;
        const holder = state.locks.get(terms.row)?.holder;
        if (holder === id) continue;
        memo.broken ||= `T${id} is in doubt at ${node.id}, and row ${terms.row} is not locked for it.`;
      }
      memo.most = Math.max(memo.most, doubts);
    }
  },
  holds: ({ most }) => `At most ${most} were in doubt at once at a participant, all of them locked.`,
});
