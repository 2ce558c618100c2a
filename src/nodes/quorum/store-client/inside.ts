/** The inside of the clients of a store: the phone of one who reads a key. */
import type { SeenNode } from '../../../kernel/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Piece, Wire } from '../../serving/insides/instruments';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { listed } from '../../serving/phrases';
import { STORE_CLIENT } from '../kinds';
import { followedRead, wordsFor } from '../read-seen';
import { detectsSplits, sidesOf, type Side } from '../sides-seen';

type Clients = Watched<{ to: string; script: number }>;

const titleOf = ({ names }: Clients): string => names.words?.title ?? 'Key 0';
const nounOf = ({ names }: Clients): string => names.words?.noun ?? 'value';

/** The node that it asks, where that detects partitions. */
function sidedServer({ named, params }: Clients): SeenNode | undefined {
  return named(params.to).slice(0, 1).find(detectsSplits);
}

function ownSide(seen: Clients): [own: Side | undefined, all: Side[]] {
  const server = sidedServer(seen);
  const all = server ? sidesOf(seen, server.params.group) : [];
  return [all.find(({ client }) => client === seen.node.id), all];
}

function shownOn({ values }: Side, { names }: Clients): string {
  return values.map((value) => wordsFor(names, value)).join(' or ') || wordsFor(names);
}

function side(seen: Clients): Screen | null {
  const [own, all] = ownSide(seen);
  if (!own) return null;
  const { names, params } = seen;
  const [small, noun] = [titleOf(seen), nounOf(seen)];
  const title = names.clients?.[params.script - 1] ?? 'Your app';
  const empty = { is: 'screen', title, of: '', who: 'one user' } as const;
  if (own.isRefused) {
    const isAlone = all.some(({ isRefused }) => !isRefused);
    const state = isAlone ? 'waits' : 'harm';
    return {
      ...empty,
      items: [{ form: 'value', small, text: 'No answer', end: 'try again later', state, isLarge: true }],
      verdict: isAlone
        ? { text: `No wrong ${noun} is shown.`, stress: 'calm' }
        : { text: 'Nobody gets an answer.', stress: 'hurts' },
    };
  }
  if (!own.last) return { ...empty, items: [] };
  const shown: ScreenItem = { form: 'value', small, text: shownOn(own, seen), isLarge: true };
  if (own.newer === undefined)
    return { ...empty, items: [shown], verdict: { text: `The right ${noun}.`, stress: 'calm' } };
  return {
    ...empty,
    items: [
      { ...shown, state: 'harm' },
      { form: 'hole', text: `It was changed to ${wordsFor(names, own.newer)}` },
    ],
    verdict: { text: `You see an old ${noun}.`, stress: 'hurts' },
  };
}

function screen(seen: Clients): Screen | null {
  if (sidedServer(seen)) return null;
  const empty = { is: 'screen', title: titleOf(seen), of: '', who: 'one user' } as const;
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
      items: [...changed, { ...got, text: 'No answer', end: `refused by ${read.server}`, state: 'harm' }],
      verdict: { text: `You get no ${noun}.`, stress: 'hurts' },
    };
  const value = { ...got, text: wordsFor(seen.names, read.value), end: `from ${listed(read.replicas)}` };
  return {
    ...empty,
    items: [...changed, isStale ? { ...value, state: 'harm' } : value],
    verdict: isStale
      ? { text: `You see an old ${noun}.`, stress: 'hurts' }
      : { text: `The right ${noun}.`, stress: 'calm' },
  };
}

function wires(_: readonly Wire[], seen: Clients): Wire[] {
  const { id } = seen.node;
  const wire = (from: string, to: string, text: string, look: Piece['look']): Wire => ({
    from,
    to,
    pieces: [{ id: text, text, look }],
  });
  const [own] = ownSide(seen);
  if (own?.isRefused) return [wire(own.server, id, 'refused', 'repeat')];
  if (own) return own.last ? [wire(own.server, id, shownOn(own, seen), own.newer ? 'wrong' : 'answers')] : [];
  const followed = followedRead(seen);
  if (!followed) return [];
  const { read, write, isStale } = followed;
  const got = read.hasFailed ? 'refused' : `read ${wordsFor(seen.names, read.value)}`;
  return [
    wire(read.server, id, got, isStale || read.hasFailed ? 'wrong' : 'answers'),
    ...(write?.client === id
      ? [wire(id, write.server, `write ${wordsFor(seen.names, write.value)}`, 'asks')]
      : []),
  ];
}

export const inside = defineInside({
  kind: STORE_CLIENT,
  lasting: {
    screen,
    side,
    refusal: (seen: Clients) => (seen.shows.includes('refusal') ? screen(seen) : null),
  },
  wires,
});
