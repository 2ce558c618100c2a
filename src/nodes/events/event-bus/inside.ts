/** The inside of a bus: the payments that the store has, and that are still on their way to a read model. */
import { diskOf } from '../../../kernel/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, type LogEntry, type LogList } from '../../serving/insides/log';
import { READ_MODEL } from '../kinds';
import { amountOf, followedChange, lastPayments } from '../own-change';

function underWay(seen: Watched): LogList {
  const own = followedChange(seen);
  const model = seen.world.nodes.find(({ id }) => id === own?.model);
  const versions = model && diskOf(model, READ_MODEL)?.model.entries;
  const entries = lastPayments(seen)
    .filter(({ event }) => versions && event.version > (versions.get(event.stream)?.version ?? 0))
    .map(({ at, event }): LogEntry => {
      const isFollowed = at === own?.at;
      return { at, text: amountOf(event), state: isFollowed ? 'fresh' : 'late', isFollowed };
    });
  return { is: 'log', form: 'list', name: 'on the way', entries, empty: 'empty' };
}

export const inside = defineInside({
  kind: 'event-bus',
  head: () => ({ said: NO_NUMBER }),
  lasting: { underWay },
});
