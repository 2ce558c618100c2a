/** The detail view of a router: the phone of one user who has saved something, and what the primary has of it. */
import { entryAt, type Entry } from '../../../patterns/replication/index';
import type { Arrow } from '../../display/details/arrows';
import { operationItem } from '../../display/details/asked-operation';
import { defineDetail, type Period, type Watched } from '../../display/details/contract';
import { areConnected } from '../../display/details/reach';
import { valueWords, type Screen, type ScreenItem } from '../../display/details/screen';
import {
  answerOf,
  followedAmong,
  hasFailed,
  keyOf,
  periodOf,
  sentOf,
  tripOf,
  type Sent,
} from '../../display/details/sent';
import { counted, lasting } from '../../wording/phrases';
import { acksOf, type BlockedWrite } from '../acks';
import { copiesOf, entriesOf, numberOf, type Copies, type Copy } from '../copies-seen';
import type { ReplicaAnswer } from '../messages';
import { followedWrite, SEARCHED, type Saved } from '../saved-write';
import type { RouterContext } from './index';

type Router = Watched<RouterContext['params']>;

interface Example {
  copies: Copies;
  write: Saved | BlockedWrite;
  number: number;
}

/** A database that has served a read within so many real seconds has an arrow for reads. */
const READS_SEC = 2;

function outcomeOf(seen: Router, copies: Copies, saved: Saved): Pick<Screen, 'items' | 'verdict'> {
  const { entry, copy, askedUs, toldUs, waitedUs } = saved;
  const tookUs = toldUs - askedUs;
  const words = (one: Entry): string => valueWords(seen.names, numberOf(copies, copy, one));
  const told = { form: 'value', text: words(entry), state: 'good' } as const;
  const first = { ...told, small: `At ${lasting(askedUs)} you wrote`, end: `Saved in ${lasting(tookUs)}` };
  const small = `Then ${copies.primary.id} took over with`;
  if (entry.index > copy.kept) {
    const old = entriesOf(copy, copy.kept - SEARCHED, copy.kept).findLast(({ key }) => key === entry.key);
    const shown: ScreenItem = old
      ? { form: 'value', small, text: words(old), end: 'the old value', state: 'harm' }
      : { form: 'value', small, text: 'no such change', state: 'harm' };
    return { items: [first, shown], verdict: { text: 'Your change is gone.', stress: 'hurts' } };
  }
  if (copy !== copies.primary) {
    const items = [first, { ...told, small, end: 'your change' }];
    return { items, verdict: { text: 'Your change is safe.', stress: 'calm' } };
  }
  if (saved.ackedBy.length > 0) {
    const time: ScreenItem = {
      form: 'value',
      small: 'Saving took',
      text: lasting(tookUs),
      waited: waitedUs / tookUs,
      end: `${lasting(waitedUs)} of it for ${counted(saved.ackedBy.length, 'ack')}`,
      state: 'waits',
    };
    return {
      items: [{ ...first, end: 'Saved' }, time],
      verdict: { text: 'Safe, but slower.', stress: 'warns' },
    };
  }
  const { length } = copies.all.filter(({ kept }) => kept >= entry.index);
  const text = length > 1 ? `It is on ${length} databases.` : `It is only on ${copy.id}.`;
  return { items: [first], verdict: { text, stress: length > 1 ? 'calm' : 'warns' } };
}

function followedRequest(seen: Router): Sent | undefined {
  const own = sentOf(seen).filter(({ message }) => seen.members.some(({ id }) => id === message.to));
  return followedAmong(seen, own);
}

/** A write that is simply saved gives way to a followed request that has failed. */
function caseOf(seen: Router): Example | undefined {
  const [copies, request] = [copiesOf(seen.world, seen.params.replicas), followedRequest(seen)];
  const write = copies && followedWrite(seen, copies);
  if (!write) return undefined;
  if (request && hasFailed(request) && 'toldUs' in write && write.copy === copies.primary) return undefined;
  return { copies, write, number: numberOf(copies, write.copy, write.entry) };
}

function contentOf(seen: Router, { copies, write, number }: Example): Pick<Screen, 'items' | 'verdict'> {
  if ('toldUs' in write) return outcomeOf(seen, copies, write);
  const { needed } = acksOf(seen, copies, write.copy);
  const small = `${write.ackedBy.length} of ${counted(needed, 'ack')}`;
  return {
    items: [
      { form: 'value', small: 'You wrote', text: valueWords(seen.names, number) },
      {
        form: 'hole',
        text: write.period.untilUs === undefined ? 'Saving…' : 'Timed out',
        whileFast: 'No confirmation',
        small,
        state: 'waits',
      },
    ],
    verdict: { text: 'It is not confirmed.', stress: 'hurts' },
  };
}

/** Tells whether a client had the ack of a newer version before a read began. */
function isStale(seen: Router, read: Sent, { version }: ReplicaAnswer): boolean {
  return sentOf(seen).some(
    (write) =>
      write.message.type === 'write' &&
      keyOf(write) === keyOf(read) &&
      seen.named(write.message.to).at(0)?.params.replicas === seen.params.replicas &&
      write.outcome === 'answer' &&
      (write.endedUs ?? Infinity) <= read.message.sentAtUs &&
      (answerOf(write)?.body as ReplicaAnswer).version > version,
  );
}

/** The followed request, unless it is a saved write. */
function askedItems(seen: Router): ScreenItem[] {
  const own = followedRequest(seen);
  if (!own) return [];
  const [{ type }, response] = [own.message, answerOf(own)];
  if (!own.outcome) return [operationItem(type, 'pending', '')];
  if (response?.status !== 'completed')
    return [operationItem(type, type === 'read' || own.outcome === 'refused' ? 'failed' : 'unknown', '')];
  const copies = copiesOf(seen.world, seen.params.replicas);
  const copy = copies?.all.find(({ id }) => id === tripOf(seen, own).at(-1)?.message.to);
  const answer = response.body as ReplicaAnswer;
  const number = copies && copy ? numberOf(copies, copy, answer) : answer.index;
  const item = operationItem(type, 'ok', number > 0 ? valueWords(seen.names, number) : 'nothing');
  if (!copy || type !== 'read') return [item];
  return [
    isStale(seen, own, answer)
      ? { ...item, end: `stale, from ${copy.id}`, state: 'harm' }
      : { ...item, end: `from ${copy.id}` },
  ];
}

function screen(seen: Router): Screen {
  const one = caseOf(seen);
  const content = one ? contentOf(seen, one) : { items: askedItems(seen) };
  return { is: 'screen', title: seen.names.words?.title ?? 'Your data', of: '', who: 'one user', ...content };
}

/** The way of the write from its primary to one replica, and the ack if the primary has waited for it. */
function copyingOf({ world }: Router, { write, number }: Example, other: Copy): Arrow[] {
  const { copy, entry, ackedBy } = write;
  const sent: Arrow = { from: copy.id, to: other.id, text: `replicate ${number}`, look: 'asks', across: 0.2 };
  const isSaved = 'toldUs' in write;
  if (ackedBy.includes(other.id)) {
    const note = isSaved ? `after ${lasting(write.waitedUs)}` : undefined;
    return [sent, { from: other.id, to: copy.id, text: `ack ${number}`, look: 'repeat', across: 0.55, note }];
  }
  const unawaited = ackedBy.length > 0 ? 'this ack is not awaited|not awaited' : 'after “saved”';
  const note = isSaved ? unawaited : 'no ack: the write waits for it|no ack';
  if (entryAt(other.disk.store, entry.index)?.value === entry.value) return [{ ...sent, note }];
  if (entry.index > copy.kept)
    return [{ ...sent, text: `${number} was never replicated|not sent`, look: 'wrong', fate: 'lost' }];
  if (!copy.isUp) return [{ ...sent, text: `${number} is not replicated|not sent`, fate: 'lost' }];
  return [{ ...sent, note, fate: areConnected(world, copy.id, other.id) ? 'on-its-way' : 'lost' }];
}

function writeArrows(seen: Router, example: Example): Arrow[] {
  const { copies, write, number } = example;
  const [user, primary, acks] = [seen.node.id, write.copy.id, write.ackedBy.length];
  const text = `saved ${acks > 0 ? `after ${counted(acks, 'ack')}` : 'at once'}|saved`;
  const look = write.entry.index > write.copy.kept ? 'wrong' : 'answers';
  return [
    { from: user, to: primary, text: `${valueWords(seen.names, number)}|${number}`, look: 'asks' },
    ...('toldUs' in write ? [{ from: primary, to: user, text, look } as const] : []),
    ...copies.all.flatMap((other) => (other === write.copy ? [] : copyingOf(seen, example, other))),
  ];
}

/** Where the newest read went: to the database that the router takes for the primary, even if that is down. */
function primaryReadArrows(seen: Router, fromUs: number): Arrow[] {
  const from = seen.node.id;
  const last = sentOf(seen).findLast(
    ({ message }) => message.type === 'read' && message.from === from,
  )?.message;
  if (!last || last.sentAtUs < fromUs) return [];
  const arrow: Arrow = { from, to: last.to, text: 'all reads|reads', look: 'asks', sentUs: last.sentAtUs };
  return [areConnected(seen.world, from, last.to) ? arrow : { ...arrow, look: 'wrong', fate: 'lost' }];
}

/** An arrow to each database that serves reads. Reads from before the last input may have followed another setting. */
function readArrows(seen: Router): Arrow[] {
  const { node, world, nowUs, secondUs, troubleUs } = seen;
  const fromUs = Math.max(troubleUs ?? 0, nowUs - READS_SEC * secondUs);
  if (seen.params.readsFrom === 'primary') return primaryReadArrows(seen, fromUs);
  const servers = sentOf(seen).flatMap((sent) => {
    const { type, from, to, sentAtUs } = sent.message;
    const isOwn = type === 'read' && from === node.id && sentAtUs >= fromUs;
    return isOwn && answerOf(sent)?.status === 'completed' ? to : [];
  });
  return seen
    .named(seen.params.replicas)
    .filter(({ id }) => servers.includes(id) && areConnected(world, node.id, id))
    .map(({ id }) => ({ from: node.id, to: id, text: 'reads', look: 'asks', fansOut: true }));
}

function arrows(seen: Router): Arrow[] {
  const one = caseOf(seen);
  return [...(one ? writeArrows(seen, one) : []), ...(seen.asked === undefined ? readArrows(seen) : [])];
}

function follows(seen: Router): string | undefined {
  const one = caseOf(seen);
  return one && valueWords(seen.names, one.number);
}

/** After a failover the phone tells what the new primary has now, so that example has not ended. */
function period(seen: Router): Period | undefined {
  const [one, request] = [caseOf(seen), followedRequest(seen)];
  if (!one) return request && periodOf(request);
  const { write, copies } = one;
  if (!('toldUs' in write)) return write.period;
  return { fromUs: write.askedUs, untilUs: write.copy === copies.primary ? write.toldUs : undefined };
}

export const detail = defineDetail({ kind: 'replica-router', lasting: { screen }, follows, period, arrows });
