/** The inside of an account ledger: its last charges, with those that repeat an order. */
import { diskOf } from '../../../kernel/kinds';
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, type LogEntry, type LogList } from '../../serving/insides/log';
import { ACCOUNT_LEDGER } from '../kinds';
import { euros } from '../../serving/phrases';
import { followedIn, paymentsSeen } from '../payments-seen';

function charges(seen: Watched): LogList {
  const all = paymentsSeen(seen);
  const followed = followedIn(all, seen)?.payment.order;
  const entries = all
    .flatMap((one) => one.charges)
    .filter(({ ledger }) => ledger === seen.node.id)
    .map(({ number, order, cents, isRepeat }): LogEntry => {
      const [name, isFollowed] = [`order ${String(order)}`, order === followed];
      const state = isRepeat ? 'harm' : isFollowed ? 'fresh' : 'settled';
      return {
        at: number,
        text: isRepeat ? `${name} again|${name}` : name,
        end: euros(cents),
        state,
        isFollowed,
      };
    })
    .sort((a, b) => a.at - b.at);
  const tooMuch = diskOf(seen.node, ACCOUNT_LEDGER)?.tooManyCents ?? 0;
  const said = {
    value: euros(tooMuch),
    says: 'charged too much',
    stress: tooMuch > 0 ? 'hurts' : 'calm',
  } as const;
  return { is: 'log', form: 'list', entries, empty: 'no charge yet', said };
}

export const inside = defineInside({
  kind: ACCOUNT_LEDGER,
  head: () => ({ setting: 'every charge', said: NO_NUMBER }),
  lasting: { charges },
});
