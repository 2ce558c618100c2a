import { defineInvariant } from '../../../kernel/invariant';
import { changedNodes, stateOf } from '../../../kernel/kinds';
import { counted } from '../../serving/phrases';
import { ACCOUNT_LEDGER } from '../kinds';
import { blame, blames, createTrail, mark, type Trail } from '../../serving/promises/support/trail';

interface Memo {
  orders: number;
  broken: string;
  trail: Trail;
}

/** The purpose of idempotency keys. */
export const invariant = defineInvariant<Memo>({
  id: 'charged-once',
  title: 'At most one charge per order',
  explain: 'No order is charged twice, however often its payment is requested and whatever crashes.',
  on: ['work'],
  init: () => ({ orders: 0, broken: '', trail: createTrail() }),
  check: (memo, world, only) => {
    for (const node of changedNodes(world, only)) {
      const { latest = null, durable } = stateOf(node, ACCOUNT_LEDGER) ?? {};
      if (latest === null || durable === undefined) continue;
      if (durable.orders.size !== memo.orders) mark(memo.trail, world, latest.order);
      memo.orders = durable.orders.size;
      if (latest.times > 1) {
        memo.broken ||= `Order ${latest.order} was charged ${counted(latest.times, 'time')}.`;
        blame(memo.trail, world, latest.order);
      }
    }
    return memo.broken === '';
  },
  blames,
  says: ({ orders, broken }) =>
    broken === '' ? `${counted(orders, 'order was', 'orders were')} charged, each once.` : broken,
});
