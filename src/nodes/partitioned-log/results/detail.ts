/** The detail view of the results: the phone of the customer whose order is one record. */
import { defineDetail, type Period, type Watched } from '../../display/details/contract';
import type { Screen, ScreenItem } from '../../display/details/screen';
import { heldUs, PRESENT_SEC, sentOf } from '../../display/details/sent';
import { RESULTS } from '../kinds';
import type { EffectBody } from '../messages';
import { partitionSeen, type SeenPartition } from '../partition-seen';

function lastEffectUs(context: Watched, partition: number): number | undefined {
  return sentOf(context).findLast(
    ({ message: { type, body }, fate }) =>
      type === 'effect' && !fate && (body as EffectBody).partition === partition,
  )?.arrivedUs;
}

/** In free play, the phone of a partition that stands still shows the first record that waits in it. */
function waitingOffset(context: Watched, one: SeenPartition): number | undefined {
  const idleUs = context.nowUs - (lastEffectUs(context, one.partition) ?? 0);
  if (!context.isFreePlay || one.next || idleUs <= heldUs(context, PRESENT_SEC)) return undefined;
  return one.offsets.find((at) => at >= Math.max(one.done, one.committed));
}

function screen(seen: Watched): Screen {
  const one = partitionSeen(seen);
  const empty = { is: 'screen', title: 'Your order', of: '', who: 'one customer' } as const;
  if (!one || one.followed < 0) return { ...empty, items: [] };
  const { followed, reader, done, committed, next } = one;
  const waiting = waitingOffset(seen, one);
  const at = waiting ?? followed;
  const order = {
    form: 'value',
    text: `Order ${at}`,
    end: `in partition ${one.partition}`,
    state: 'good',
  } as const;
  if (waiting !== undefined)
    return {
      ...empty,
      items: [order, { form: 'hole', text: 'Not processed yet', state: 'waits' }],
      verdict: { text: 'Your order waits.', stress: 'warns' },
    };
  const by = [
    ...(at < done ? [reader] : []),
    ...(next && at >= committed && at < next.done ? [next.reader] : []),
  ];
  if (by.length === 0)
    return {
      ...empty,
      items: [order, { form: 'hole', text: 'Nobody will process it' }],
      verdict: { text: 'Your order is lost.', stress: 'hurts' },
    };
  const handled = by.map((id, i): ScreenItem => ({
    form: 'row',
    text: i > 0 ? 'Processed again' : 'Processed',
    end: `by ${id}`,
    ...(i > 0 && { state: 'harm' }),
  }));
  // The new owner starts at the commit, so it will process this record again.
  const isUncommitted = (one.isDown || next !== undefined) && at >= committed && at < done;
  const once = isUncommitted ? 'Uncommitted: may repeat.' : 'You get it once.';
  const verdict: Screen['verdict'] =
    by.length > 1 ? { text: 'You get it twice.', stress: 'hurts' } : { text: once, stress: 'calm' };
  return { ...empty, items: [order, ...handled], verdict };
}

/** A reader that commits first works at other times, so a crash can meet it one record earlier or later. */
function follows(seen: Watched): string | undefined {
  const one = partitionSeen(seen);
  return one && `an order of partition ${one.partition}`;
}

/** The change of readers, or else the partition's last effect. A record that waits has no end. */
function period(seen: Watched): Period | undefined {
  const one = partitionSeen(seen);
  if (!one) return undefined;
  const atUs = one.next?.sinceUs ?? lastEffectUs(seen, one.partition);
  if (waitingOffset(seen, one) !== undefined) return { fromUs: atUs ?? 0 };
  return atUs === undefined ? undefined : { fromUs: atUs, untilUs: atUs };
}

export const detail = defineDetail({ kind: RESULTS, lasting: { screen }, follows, period });
