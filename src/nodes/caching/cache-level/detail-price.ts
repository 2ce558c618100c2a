/** One change of a value on its way to the other servers, and one read of it at such a server. */
import type { Arrow } from '../../serving/details/arrows';
import type { Lent, Watched } from '../../serving/details/contract';
import { hasFaultyLink } from '../../serving/details/notes';
import { keyOf, periodOf, sentOf, steadyUs, tripOf, type Sent } from '../../serving/details/sent';
import { keyWord, valueWord, type Slot } from '../../serving/details/slots';
import { CACHE_LEVEL } from '../kinds';
import { bodyOf, isStale, phoneOf, readArrows, readsOf, readWords, storeOf } from '../reader';

const CHOSEN = { first: 0.6, every: 1, ago: 0.35 };
const CANDIDATES = 30;
/** In real seconds: so long after a server has sent a write on, its writer has the confirmation. */
const CONFIRMED_SEC = 0.3;
const VERBS: Partial<Record<string, string>> = {
  invalidate: 'invalidate',
  tag: 'invalidate',
  update: 'update',
};

/** The last write of a key that a server has passed on to the database. */
function lastWrite(seen: Watched, key: number): Sent | undefined {
  const store = storeOf(seen)?.id;
  return sentOf(seen).findLast(
    (one) => one.message.type === 'write' && one.message.to === store && one.reply && keyOf(one) === key,
  );
}

function serverOf(seen: Watched, read: Sent) {
  const asked = tripOf(seen, read).map(({ message }) => message.to);
  return seen.world.nodes.find(({ id, kind }) => kind === CACHE_LEVEL && asked.includes(id));
}

/**
 * A read after the last change of its key, at a server that the change has not passed. Its answer plays a part only where
 * a link has a fault, so a break and its fix follow the same read.
 */
function followed(seen: Watched): Sent | undefined {
  const untilUs = steadyUs(seen, CHOSEN);
  const weightOf = (read: Sent): number => {
    const [write, server] = [lastWrite(seen, keyOf(read))?.message, serverOf(seen, read)];
    if (!write || !server || write.from === server.id) return 0;
    const isAfter = read.message.sentAtUs > write.sentAtUs + CONFIRMED_SEC * seen.secondUs;
    const isCut = [server, ...seen.named(write.from)].some((node) => hasFaultyLink(seen.world, node));
    return (isAfter ? 4 : 1) + (isCut && isStale(seen, read) ? 2 : 0);
  };
  return readsOf(seen)
    .filter(({ message }) => message.sentAtUs <= untilUs)
    .slice(-CANDIDATES)
    .map((read) => ({ read, weight: weightOf(read) }))
    .sort((a, b) => a.weight - b.weight)
    .at(-1)?.read;
}

/** The messages that tell of a write. */
function newsOf(seen: Watched, write: Sent): Sent[] {
  const { version } = bodyOf(write.reply?.message);
  return sentOf(seen).filter(
    ({ message: { type, body } }) =>
      type === 'news' && (body as { copy?: { version: number } }).copy?.version === version,
  );
}

function writeArrows(seen: Watched, write: Sent): Arrow[] {
  const [key, { from, to }] = [keyOf(write), write.message];
  const [name, price] = [keyWord(seen, key), valueWord(seen, key, bodyOf(write.message).value ?? 0)];
  const verb = VERBS[String(seen.named(from).at(0)?.params.onNews)];
  if (!verb)
    return [
      {
        from,
        to,
        text: `save ${name} ${price}|${price}`,
        look: 'asks',
        sentUs: write.message.sentAtUs,
        note: 'the others are not told|nobody is told',
      },
    ];
  return newsOf(seen, write).map(({ message, fate }): Arrow => ({
    from: message.from,
    to: message.to,
    text: `${verb} ${name}|${verb}`,
    look: 'note',
    sentUs: message.sentAtUs,
    fate,
    note: fate === 'lost' ? 'lost: stale entry stays|lost' : undefined,
  }));
}

export function price(seen: Watched): Lent {
  const read = followed(seen);
  const widgets = [phoneOf(seen, read)];
  if (!read) return { widgets };
  const write = lastWrite(seen, keyOf(read));
  const arrows = [
    ...readArrows(seen, read, serverOf(seen, read)?.id),
    ...(write ? writeArrows(seen, write) : []),
  ];
  return { widgets, follows: readWords(seen, read), period: periodOf(seen, read), arrows };
}

/** Marks the copy of the server that the last write has passed, and those that its news has replaced. */
export function withChange(seen: Watched, slot: Slot): Slot {
  const [key, { id, params }] = [Number(slot.id), seen.node];
  const write =
    params.tells !== '' && (slot.state === 'held' || slot.state === 'absent') && lastWrite(seen, key);
  if (!write) return slot;
  if (write.message.from === id)
    return slot.state === 'held' ? { ...slot, state: 'hit', note: ['changed here'] } : slot;
  const heardUs = newsOf(seen, write).find(({ message }) => message.to === id)?.arrivedUs;
  if (heardUs === undefined || VERBS[String(params.onNews)] !== 'invalidate') return slot;
  const served = sentOf(seen).findLast(
    (one) => one.message.to === id && one.reply && one.reply.message.sentAtUs < heardUs && keyOf(one) === key,
  );
  const old = bodyOf(served?.reply?.message).value;
  const was = old === undefined ? undefined : valueWord(seen, key, old);
  if (slot.state === 'absent') return { ...slot, note: was ? [`deleted ${was}`, 'deleted'] : ['deleted'] };
  return was === slot.value
    ? slot
    : { ...slot, was, note: ['deleted, then reloaded', 'deleted, reloaded', 'reloaded'] };
}
