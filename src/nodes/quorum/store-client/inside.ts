/** The inside of the clients of a store: the phone of one who reads a key after a write was confirmed. */
import { defineInside, type Watched } from '../../serving/insides/contract';
import { valueWords, type Screen, type ScreenItem } from '../../serving/insides/screen';
import { lasting, listed } from '../../serving/phrases';
import { STORE_CLIENT } from '../kinds';
import { followedRead, type Answered } from '../read-seen';

function screen(seen: Watched): Screen {
  const empty = { is: 'screen', title: seen.names.words?.title ?? 'Key 0', who: 'one of its users' } as const;
  const followed = followedRead(seen);
  if (!followed) return { ...empty, items: [] };
  const { read, write, isStale } = followed;
  const itemOf = ({ value, toldUs, replicas }: Answered, what: string, by: string): ScreenItem => ({
    form: 'value',
    small: `${what} at ${lasting(toldUs)}`,
    text: value === undefined ? 'not set yet' : valueWords(seen.names, value),
    end: `${by} ${listed(replicas)}`,
  });
  const got = itemOf(read, 'You read it', 'from');
  if (!write) return { ...empty, items: [got] };
  return {
    ...empty,
    items: [
      { ...itemOf(write, 'Changed', 'saved on'), state: 'good' },
      isStale ? { ...got, state: 'harm' } : got,
    ],
    verdict: isStale
      ? { text: 'You see an old value.', stress: 'hurts' }
      : { text: 'It is not out of date.', stress: 'calm' },
  };
}

export const inside = defineInside({ kind: STORE_CLIENT, lasting: { screen } });
