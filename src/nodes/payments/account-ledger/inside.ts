/** The inside of an account ledger: its last charges, with those that repeat an order. */
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, type LogEntry, type LogList } from '../../serving/insides/log';
import { euros } from '../../serving/phrases';
import { ACCOUNT_LEDGER } from '../kinds';
import { followedIn, LISTED, paymentsSeen } from '../payments-seen';

function charges(seen: Watched): LogList {
  const all = paymentsSeen(seen);
  const followed = followedIn(all, seen)?.payment.order;
  const entries = all
    .flatMap((one) => one.charges)
    .filter(({ ledger }) => ledger === seen.node.id)
    .map(({ number, order, cents, isRepeat }): LogEntry => {
      const [name, isFollowed] = [`order ${order}`, order === followed];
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
  const value = Math.round(seen.count('chargedAgain', seen.nowUs));
  const said = { value, says: 'double charges', stress: value > 0 ? 'hurts' : 'calm' } as const;
  const last = entries.findLastIndex(({ isFollowed }) => isFollowed);
  const shown = last < 0 ? entries : entries.slice(0, last + 3);
  return { is: 'log', form: 'list', entries: shown, empty: 'no charge yet', said, most: LISTED };
}

export const inside = defineInside({
  kind: ACCOUNT_LEDGER,
  head: () => ({ setting: 'every charge', said: NO_NUMBER }),
  lasting: { charges },
});
