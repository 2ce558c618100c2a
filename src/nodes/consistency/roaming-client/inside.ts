/** The inside of roaming clients: the phone of one user who writes a key and then reads it. */
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Wire } from '../../serving/insides/instruments';
import { valueWords, type Screen } from '../../serving/insides/screen';
import { counted, lasting } from '../../serving/phrases';
import { ROAMING_CLIENT } from '../kinds';
import { followedVisit, rankOf, writesOf } from '../visit';

type Clients = Watched<{ sessions: number }>;

function shownOf(seen: Clients) {
  const visit = followedVisit(seen);
  if (visit?.client !== seen.node.id) return null;
  const writes = writesOf(seen.world, visit.then.key);
  const [had, got] = [visit.first, visit.then]
    .map((told) => rankOf(writes, told))
    .map((rank) => (rank > 0 ? valueWords(seen.names, rank) : 'nothing'));
  return { ...visit, had, got, noun: seen.names.words?.write ?? 'write' };
}

function screen(seen: Clients): Screen {
  const [shown, who] = [shownOf(seen), `one of ${counted(seen.params.sessions, 'user')}`];
  if (!shown) return { is: 'screen', title: 'Your data', of: '', who, items: [] };
  const { first, then, isHarmed, waitedUs, had, got, noun } = shown;
  const isSlow = waitedUs > 0 && seen.shows.includes('wait');
  const wrote = first.kind === 'write';
  const [bad, good] = wrote
    ? [`Your ${noun} is gone.`, `You see ${got === had ? 'your' : 'a newer'} ${noun}.`]
    : ['It went back in time.', 'It did not go back.'];
  const end = `from ${then.replica}`;
  return {
    is: 'screen',
    title: seen.names.keys?.[then.key] ?? `Key ${then.key}`,
    of: '',
    who,
    items: [
      {
        form: 'value',
        small: wrote ? `Your ${noun}` : 'You read',
        text: had,
        end: `${wrote ? 'saved at' : 'from'} ${first.replica}`,
        state: 'good',
      },
      ...(isSlow
        ? [{ form: 'value', small: 'You reload, and wait', text: lasting(waitedUs), state: 'harm' } as const]
        : []),
      {
        form: 'value',
        small: isSlow ? 'Then you see' : 'You reload',
        text: got,
        end,
        ...(isHarmed && { state: 'harm' }),
      },
    ],
    verdict:
      isHarmed || isSlow
        ? { text: isHarmed ? bad : 'Right, but slow.', stress: 'hurts' }
        : { text: good, stress: 'calm' },
  };
}

function wires(_: readonly Wire[], seen: Clients): Wire[] {
  const shown = shownOf(seen);
  if (!shown) return [];
  const { client, first, then, isHarmed, waitedUs, had, got, noun } = shown;
  const read = { id: then.request, text: `read ${got}`, look: isHarmed ? 'wrong' : 'answers' } as const;
  const write = { id: first.request, text: `${noun} ${had}`, look: 'asks' } as const;
  const needs = { id: then.request, text: `at least ${had}`, look: 'asks' } as const;
  return [
    ...(waitedUs > 0 && then.replica !== first.replica
      ? [{ from: client, to: then.replica, pieces: [needs] }]
      : []),
    { from: then.replica, to: client, pieces: [read] },
    ...(first.kind === 'write' ? [{ from: client, to: first.replica, pieces: [write] }] : []),
  ];
}

export const inside = defineInside({
  kind: ROAMING_CLIENT,
  lasting: { screen, wait: (seen: Clients) => (seen.shows.includes('wait') ? screen(seen) : null) },
  wires,
});
