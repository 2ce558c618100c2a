/** The detail view of roaming clients: the phone of one user who writes a key and then reads it. */
import type { Arrow } from '../../serving/details/arrows';
import { defineDetail, type Period, type Watched } from '../../serving/details/contract';
import { valueWords, type Screen } from '../../serving/details/screen';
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
  const { first, then, isHarmed: isImpacted, waitedUs, had, got, noun } = shown;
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
        ? [{ form: 'value', small: 'You reload, and wait', text: lasting(waitedUs), state: 'waits' } as const]
        : []),
      {
        form: 'value',
        small: isSlow ? 'Then you see' : 'You reload',
        text: got,
        end,
        ...(isImpacted && { state: 'harm' }),
      },
    ],
    verdict:
      isImpacted || isSlow
        ? { text: isImpacted ? bad : 'Correct, but slow.', stress: isImpacted ? 'hurts' : 'warns' }
        : { text: good, stress: 'calm' },
  };
}

function arrows(seen: Clients): Arrow[] {
  const shown = shownOf(seen);
  if (!shown) return [];
  const { client, first, then, isHarmed: isImpacted, waitedUs, had, got, noun } = shown;
  const [reload, note] =
    waitedUs > 0
      ? [`reload, session token ${had}|token ${had}|reload`, `after ${lasting(waitedUs)}`]
      : ['reload'];
  const before: Arrow =
    first.kind === 'write'
      ? { from: client, to: first.replica, text: `${noun} ${had}|${had}`, look: 'asks', order: 1 }
      : { from: first.replica, to: client, text: had, look: 'answers', order: 1 };
  const copy: Arrow = {
    from: first.replica,
    to: then.replica,
    text: `replication of ${had}|replicate ${had}`,
    look: 'asks',
    across: 0.6,
    ...(isImpacted
      ? { fate: 'on-its-way', note: 'replication lag|lag' }
      : { note: waitedUs > 0 ? `lag: waited ${lasting(waitedUs)}|came late` : 'came in time' }),
  };
  // A newer write can answer the read, although this one has not arrived.
  const isCopyKnown = isImpacted || waitedUs > 0 || got === had;
  return [
    before,
    { from: client, to: then.replica, text: reload, look: 'asks', order: 2 },
    { from: then.replica, to: client, text: got, look: isImpacted ? 'wrong' : 'answers', note, order: 3 },
    ...(first.kind === 'write' && first.replica !== then.replica && isCopyKnown ? [copy] : []),
  ];
}

/** Sessions wait for their answers, so two runs share the key, but not every request. */
function follows(seen: Clients): string | undefined {
  const visit = followedVisit(seen);
  return visit && `key ${visit.then.key}`;
}

function period(seen: Clients): Period | undefined {
  const shown = shownOf(seen);
  return shown ? { fromUs: shown.first.askedUs, untilUs: shown.then.toldUs } : undefined;
}

export const detail = defineDetail({
  kind: ROAMING_CLIENT,
  lasting: { screen, wait: (seen: Clients) => (seen.shows.includes('wait') ? screen(seen) : null) },
  follows,
  period,
  arrows,
});
