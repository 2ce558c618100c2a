import { changedNodes, defineInvariant, diskOf } from '../../../kernel/index';
import { PHOTO_STORE, POST_STORE } from '../kinds';
import { countSizes, SIZES } from '../sizes';

export const invariant = defineInvariant<{ checked: Map<string, number> }>({
  id: 'ready-has-sizes',
  title: 'A ready photo has four sizes',
  explain: 'A photo is published only when the photo store has all four sizes of it.',
  on: ['state'],
  init: () => ({ checked: new Map() }),
  check: (memo, world, only) => {
    for (const node of changedNodes(world, only)) {
      const id = diskOf(node, POST_STORE)?.lastReady ?? 0;
      if (id === (memo.checked.get(node.id) ?? 0)) continue;
      memo.checked.set(node.id, id);
      const sizes = world.nodes.reduce((all, store) => all | (diskOf(store, PHOTO_STORE)?.get(id) ?? 0), 0);
      if (countSizes(sizes) < SIZES.length)
        memo.broken ||= `Photo ${id} was published with ${countSizes(sizes)} of its 4 sizes.`;
    }
  },
  holds: () => 'Each published photo had its four sizes.',
});
