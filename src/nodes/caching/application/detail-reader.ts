/** One read under cache-aside: its look into the cache, and the load that it makes or waits for. */
import { stateOf } from '../../../kernel/index';
import { peek } from '../../../patterns/cache/index';
import type { Arrow } from '../../display/details/arrows';
import type { Lent, Watched } from '../../display/details/contract';
import {
  followedAmong,
  keyOf,
  periodOf,
  sentOf,
  steadyUs,
  tripOf,
  type Sent,
} from '../../display/details/sent';
import { keyWord } from '../../display/details/slots';
import { counted } from '../../wording/phrases';
import { STALE_PERIODS, type StalePeriods } from '../cache/state';
import { CACHE } from '../kinds';
import { bodyOf, phoneOf, readArrows, readsOf, readWords, storeOf, writerPhoneOf } from '../reader';
import { loadsOf } from './loads';

/** By then the queue of a stampede is full, as it is for most of its readers. */
const CHOSEN = { first: 0.6, every: 2, ago: 0.1 };

function isStaleHit({ world }: Watched, look: Sent): boolean {
  const period = (world.notes.get(STALE_PERIODS) as StalePeriods | undefined)?.get(
    `${look.message.to} ${keyOf(look)}`,
  );
  const atUs = look.reply?.message.sentAtUs ?? -1;
  return period !== undefined && period.fromUs <= atUs && atUs <= period.untilUs;
}

/** Whether the cache has stored the key since it answered this lookup. */
function isRefilled({ named }: Watched, look: Sent): boolean {
  return named(look.message.to).some((node) => {
    const state = stateOf(node, CACHE);
    const entry = state && peek(state.cache, keyOf(look));
    return (entry?.storedAtUs ?? -1) > (look.reply?.message.sentAtUs ?? Infinity);
  });
}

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
  const past = isRefilled(seen, look) && { note: 'before the refill|earlier' };
  if (isStaleHit(seen, look)) return [asked, { ...back, ...past, text: 'stale hit|stale', look: 'repeat' }];
  if (locked) return [asked, { ...back, ...past, text: 'locked: wait|wait', look: 'repeat' }];
  return [asked, { ...back, ...(!hit && past), text: hit ? 'hit' : 'miss', look: hit ? 'answers' : 'wrong' }];
}

function loadArrows(seen: Watched, read: Sent, trip: readonly Sent[]): Arrow[] {
  const isLoad = (one: Sent): boolean => one.message.to === storeOf(seen)?.id && keyOf(one) === keyOf(read);
  const lockedUs = trip.findLast(({ reply }) => bodyOf(reply?.message).locked)?.reply?.message.sentAtUs;
  const own = trip.findLast(isLoad);
  const load =
    own ?? (lockedUs && sentOf(seen).findLast((one) => isLoad(one) && one.message.sentAtUs <= lockedUs));
  if (!load) return [];
  const [{ from, to }, name, { reply }] = [load.message, keyWord(seen, keyOf(load)), load];
  const asked: Arrow = { from, to, text: `load ${name}|load`, look: 'asks', fate: load.fate };
  if (load.fate === 'lost') return [{ ...asked, note: 'lost' }];
  if (reply?.message.status === 'rejected')
    return [{ ...asked, look: 'wrong', fate: 'turned-back', note: 'the queue is full|rejected' }];
  if (!reply) return [own ? asked : { ...asked, note: 'by the lock holder|one for all' }];
  const back = { from: to, to: from, fate: reply.fate };
  if (reply.message.status !== 'completed') return [asked, { ...back, text: 'error', look: 'wrong' }];
  return [asked, { ...back, text: name, look: 'answers' }];
}

/** The loads in progress that are not one reader's own: one for each server under single flight, or those in the background. */
function sharedLoadArrows(seen: Watched, key: number): Arrow[] {
  const warming = loadsOf(seen.world.nodes).filter(({ reason }) => reason === 'warmUp').length;
  const arrows = seen.world.nodes.flatMap((node): Arrow[] => {
    const task = loadsOf([node]).find(
      (one) => one.reason === 'warmUp' || (one.key === key && (one.leads || one.reason === 'renewal')),
    );
    const load =
      task &&
      sentOf(seen).findLast(
        (one) => one.message.from === node.id && one.message.type === 'read' && keyOf(one) === task.key,
      );
    if (!task || !load) return [];
    const [{ from, to, sentAtUs }, { reply, fate }] = [load.message, load];
    if (task.reason !== 'warmUp' && reply?.message.status === 'completed')
      return [{ from: to, to: from, text: keyWord(seen, key), look: 'answers', fate: reply.fate }];
    const words = {
      request: { text: `${node.id}: one load|load` },
      renewal: { text: `reload ${keyWord(seen, key)}|reload`, note: 'in the background|background' },
      warmUp: { text: `preload ${counted(warming, 'key')}|preload` },
    }[task.reason];
    const progress = task.reason === 'renewal' && fate === 'on-its-way' && { note: 'on its way' };
    return [{ ...words, ...progress, from, to, look: 'asks', fate, sentUs: sentAtUs }];
  });
  return [...new Map(arrows.map((arrow) => [arrow.text, arrow])).values()];
}

/** The calls that serve a read. Under single flight they may be those of an earlier read at its server. */
function callsOf(seen: Watched, read: Sent): Sent[] {
  const own = tripOf(seen, read);
  if (
    own.length > 1 ||
    seen.named(read.message.to).at(0)?.params.loading !== 'singleFlight' ||
    read.reply?.message.status === 'failed'
  )
    return own;
  const shared = sentOf(seen).findLast(
    (one) =>
      one.message.type === 'get' &&
      one.message.from === read.message.to &&
      one.message.request > 0 &&
      one.message.sentAtUs <= (read.arrivedUs ?? -1) &&
      keyOf(one) === keyOf(read),
  );
  return shared ? tripOf(seen, shared) : own;
}

/** None while the traffic is stopped, and after that the first new read. */
function followed(seen: Watched): Sent | undefined {
  const [reads, untilUs] = [readsOf(seen), steadyUs(seen, CHOSEN)];
  const asked = followedAmong(seen, reads);
  if (asked || seen.node.trafficFactor === 0) return asked;
  const late = reads.filter(({ message }) => message.sentAtUs > untilUs - seen.secondUs);
  return late.findLast(({ message }) => message.sentAtUs <= untilUs) ?? late.at(0) ?? reads.at(-1);
}

export function reader(seen: Watched): Lent {
  const writer = writerPhoneOf(seen);
  if (writer) return writer;
  const read = followed(seen);
  const [phone, shared] = [phoneOf(seen, read), sharedLoadArrows(seen, read ? keyOf(read) : 0)];
  if (!read)
    return { widgets: [{ ...phone, verdict: { text: 'No readers now.', stress: 'calm' } }], arrows: shared };
  const trip = callsOf(seen, read);
  if (phone.verdict?.stress === 'calm' && trip.some((one) => isStaleHit(seen, one)))
    phone.verdict = { text: 'Gets the old page.', stress: 'warns' };
  const hasOwnLoad = followedAmong(
    seen,
    trip.filter(({ message }) => message.to === storeOf(seen)?.id),
  );
  const loads = shared.length > 0 && !hasOwnLoad ? shared : loadArrows(seen, read, trip);
  const arrows = [...readArrows(seen, read), ...lookArrows(seen, trip), ...loads];
  return { widgets: [phone], follows: readWords(seen, read), period: periodOf(read), arrows };
}
