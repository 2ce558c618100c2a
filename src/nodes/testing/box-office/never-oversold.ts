import { changedNodes, defineInvariant, diskOf } from '../../../kernel/index';
import { BOX_OFFICE } from '../box-office/example';

export const invariant = defineInvariant({
  id: 'never-oversold',
  title: 'No seat is sold twice',
  explain: 'A box office never sells more seats than there are.',
  on: ['deliver'],
  check: (memo, world, only) => {
    for (const node of changedNodes(world, only)) {
      const sold = diskOf(node, BOX_OFFICE)?.sold ?? 0;
      const seats = Number(node.params.seats);
      if (sold > seats) memo.broken = `${node.id} has sold ${sold} of ${seats} seats.`;
    }
  },
  holds: () => 'No seat has been sold twice.',
});
