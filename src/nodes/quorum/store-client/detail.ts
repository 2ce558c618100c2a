/** The detail view of the clients of a store: the phone of one who reads a key. */
import type { Arrow } from '../../serving/details/arrows';
import { defineDetail } from '../../serving/details/contract';
import type { Screen, ScreenItem } from '../../serving/details/screen';
import { listed } from '../../serving/phrases';
import { STORE_CLIENT } from '../kinds';
import { followedRead, isUnanswered, KEY, wordsFor, type SeenRead } from '../read-seen';
import {
  followedWrite,
  nounOf,
  side,
  sideArrows,
  sidedServer,
  sidePeriod,
  titleOf,
  type Clients,
} from './detail-side';

function screen(seen: Clients): Screen | null {
  if (sidedServer(seen)) return null;
  const empty = { is: 'screen', title: titleOf(seen), of: '', who: 'one user' } as const;
  if (isUnanswered(seen, seen.node))
    return {
      ...empty,
      items: [
        { form: 'value', small: 'You read', text: 'Timed out', end: 'no server responds', state: 'harm' },
      ],
      verdict: { text: `You get no ${nounOf(seen)}.`, stress: 'hurts' },
    };
  const followed = followedRead(seen);
  if (!followed) return { ...empty, items: [] };
  const [{ read, write, isStale }, noun] = [followed, nounOf(seen)];
  const changed = (write ? [write] : []).map(({ value, replicas }): ScreenItem => ({
    form: 'value',
    small: 'It is changed to',
    text: wordsFor(seen.names, value),
    end: `saved on ${listed(replicas)}`,
    state: 'good',
  }));
  const got = { form: 'value', small: write ? 'Then you read' : 'You read' } as const;
  if (read.hasFailed)
    return {
      ...empty,
      items: [...changed, { ...got, text: 'Rejected', end: `by ${read.server}`, state: 'waits' }],
      verdict: { text: `You get no ${noun}.`, stress: 'warns' },
    };
  const value = { ...got, text: wordsFor(seen.names, read.value), end: `from ${listed(read.replicas)}` };
  return {
    ...empty,
    items: [...changed, isStale ? { ...value, state: 'harm' } : value],
    verdict: isStale
      ? { text: `You see a stale ${noun}.`, stress: 'hurts' }
      : { text: `The right ${noun}.`, stress: 'calm' },
  };
}

/** One arrow for each replica in the quorum of the write, and of the read. */
function arrows(seen: Clients): Arrow[] {
  if (sidedServer(seen)) return sideArrows(seen);
  const followed = followedRead(seen);
  if (!followed) return [];
  const [{ read, write, isStale }, user] = [followed, seen.node.id];
  const legs = ({ type, value, replicas }: SeenRead['read'], order: number) =>
    replicas.map((replica) => ({
      replica,
      label: {
        text: `${type} ${wordsFor(seen.names, value)}|${type}`,
        order,
      },
    }));
  const written = (write?.client === user ? legs(write, 1) : []).map(({ replica, label }): Arrow => ({
    ...label,
    from: user,
    to: replica,
    look: 'asks',
  }));
  const order = written.length > 0 ? 2 : 1;
  if (read.hasFailed)
    return [
      ...written,
      { from: user, to: read.server, text: 'read', look: 'refused', fate: 'turned-back', order },
    ];
  const look = isStale ? 'wrong' : 'answers';
  return [
    ...written,
    ...legs(read, order).map(({ replica, label }): Arrow => ({ ...label, from: replica, to: user, look })),
  ];
}

/** Sessions without a script wait for their answers, so two runs share the user and the key, but no request. */
function follows(seen: Clients): string | undefined {
  return sidedServer(seen) ? followedWrite(seen) : `${seen.node.id} at key ${KEY}`;
}

export const detail = defineDetail({
  kind: STORE_CLIENT,
  lasting: {
    screen,
    side,
    refusal: (seen: Clients) => (seen.shows.includes('refusal') ? screen(seen) : null),
  },
  follows,
  period: sidePeriod,
  arrows,
});
