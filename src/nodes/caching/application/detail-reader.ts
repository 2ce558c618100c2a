/** One read under cache-aside: its look into the cache, and the load that it makes or waits for. */
import type { Arrow } from '../../serving/details/arrows';
import type { Lent, Watched } from '../../serving/details/contract';
import { keyOf, periodOf, sentOf, steadyUs, tripOf, type Sent } from '../../serving/details/sent';
import { ago, keyWord } from '../../serving/details/slots';
import { bodyOf, phoneOf, readArrows, readsOf, readWords, storeOf } from '../reader';

/** By then the queue of a stampede is full, as it is for most of its readers. */
const CHOSEN = { first: 0.7, every: 2, ago: 0 };

function lookArrows(seen: Watched, trip: readonly Sent[]): Arrow[] {
  const looks = trip.filter(({ message }) => message.type === 'get');
  // A reader who waits asks again and again, so the last answer stays until the next one is there.
  const look = looks.findLast(({ reply, fate }) => (reply && !reply.fate) || fate === 'lost') ?? looks.at(-1);
  if (!look) return [];
  const { from, to } = look.message;
  const asked: Arrow = {
    from,
    to,
    text: `get ${keyWord(seen, keyOf(look))}|get`,
    look: 'asks',
    fate: look.fate,
  };
  if (!look.reply) return [asked];
  const [{ hit, locked }, back] = [bodyOf(look.reply.message), { from: to, to: from, fate: look.reply.fate }];
  if (look.reply.message.status !== 'completed') return [asked, { ...back, text: 'error', look: 'wrong' }];
  if (locked) return [asked, { ...back, text: 'locked: wait|wait', look: 'repeat' }];
  return [asked, { ...back, text: hit ? 'hit' : 'miss', look: hit ? 'answers' : 'wrong' }];
}

function loadArrows(seen: Watched, read: Sent, trip: readonly Sent[]): Arrow[] {
  const isLoad = (one: Sent): boolean => one.message.to === storeOf(seen)?.id && keyOf(one) === keyOf(read);
  const lockedUs = trip.findLast(({ reply }) => bodyOf(reply?.message).locked)?.reply?.message.sentAtUs;
  const own = trip.findLast(isLoad);
  const load =
    own ?? (lockedUs && sentOf(seen).findLast((one) => isLoad(one) && one.message.sentAtUs <= lockedUs));
  if (!load) return [];
  const [{ from, to, sentAtUs }, name, { reply }] = [load.message, keyWord(seen, keyOf(load)), load];
  const asked: Arrow = { from, to, text: `load ${name}|load`, look: 'asks', fate: load.fate };
  if (load.fate === 'lost') return [{ ...asked, note: `lost ${ago(seen.nowUs - sentAtUs)}|lost` }];
  if (reply?.message.status === 'rejected')
    return [{ ...asked, look: 'wrong', fate: 'turned-back', note: 'the queue is full|rejected' }];
  if (!reply) return [own ? asked : { ...asked, note: 'by the lock holder|one for all' }];
  const isGood = reply.message.status === 'completed';
  return [
    asked,
    {
      from: to,
      to: from,
      text: isGood ? name : 'error',
      look: isGood ? 'answers' : 'wrong',
      fate: reply.fate,
    },
  ];
}

export function reader(seen: Watched): Lent {
  const [reads, untilUs] = [readsOf(seen), steadyUs(seen, CHOSEN)];
  const read = reads.findLast(({ message }) => message.sentAtUs <= untilUs) ?? reads.at(0);
  const widgets = [phoneOf(seen, read)];
  if (!read) return { widgets };
  const trip = tripOf(seen, read);
  const arrows = [...readArrows(seen, read), ...lookArrows(seen, trip), ...loadArrows(seen, read, trip)];
  return { widgets, follows: readWords(seen, read), period: periodOf(seen, read), arrows };
}
