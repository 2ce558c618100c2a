import type { Act, Condition, Fact, Guide } from '../../../scenario/formats/guides/guide';

type Bounds = { atLeast?: number; atMost?: number };

/** The share of a source's requests that succeed. */
const served = (source: 'booting' | 'online', fromSec: number, bounds: Bounds): Fact => ({
  metric: `${source}.requests.completed`,
  over: [`${source}.requests.arrived`],
  stat: 'count',
  fromSec,
  ...bounds,
});
/** Of 30, in each of the three nodes that are emptied. */
const keys = (bounds: Bounds): Fact[] =>
  [1, 2, 3].map((i) => ({ metric: `cache${i}.entries`, stat: 'now', ...bounds }));
const queues = (bounds: Bounds): Fact[] =>
  [1, 2, 3, 4].map((i) => ({ metric: `shard${i}.queueLength`, stat: 'now', ...bounds }));
/** A query with seven others before it misses the timeout of 1 s. */
const swamped = queues({ atLeast: 7 });
const isOver = (fromSec: number): Condition[] => [
  { ...served('booting', fromSec, { atLeast: 0.9 }), says: '9 of 10 clients can boot' },
  { ...served('online', fromSec, { atLeast: 0.8 }), says: 'requests of online users succeed' },
];
/** Only hits succeed, and about a third of the keys is left. */
const goesOn = (fromSec: number): Fact[] => [
  served('booting', fromSec, { atMost: 0.75 }),
  served('online', fromSec, { atMost: 0.1 }),
  ...swamped,
];

const THROTTLE = '18.1s set throttle.limiter true';
const limit = (sec: number, boots: number): string => `${sec}s set throttle.limiterLimit ${boots}`;

const acts: Act[] = [
  {
    title: 'Add web servers',
    inputs: ['18.1s set web.workers 240'],
    says: 'Nothing changes. In the model web has workers to spare, and the shards get the same queries as before.',
    ends: false,
    shows: goesOn(44),
  },
  {
    title: 'Throttle boots, then allow many more',
    inputs: [THROTTLE, limit(25, 20)],
    says: 'The throttle lets the shards catch up. But the cache is still cold, so the large step overloads them again.',
    inReport: 'Slack’s first increase of the limit was too large, and it had to lower the limit again.',
    ends: false,
    shows: goesOn(44),
  },
  {
    title: 'Throttle boots, then raise in small steps',
    inputs: [THROTTLE, limit(23, 4), limit(29, 6), limit(35, 9), limit(40, 13), limit(43, 20)],
    says: 'With few boots the shards respond in time, and each response fills the cache. A warmer cache makes room for the next step.',
    inReport: 'Slack raised the limit in small steps until service was back. It also made the query cheaper.',
    ends: true,
    shows: [...keys({ atLeast: 15 })],
  },
  {
    title: 'Restart the cache nodes',
    inputs: [1, 2, 3, 4].map((i) => `18.1s do cache${i} empty`),
    says: 'It gets worse. The last cached entries are gone, so every boot misses and queries every shard.',
    ends: false,
    shows: [served('booting', 44, { atMost: 0.05 }), ...keys({ atMost: 1 }), ...swamped],
  },
];

export const guide: Guide = {
  id: 'tour',
  title: 'A cold cache cannot refill',
  stops: [
    {
      atSec: 4,
      clock: 'before 6 am Pacific Time',
      caption:
        'A client that starts must boot: it loads its data. The cache has that data, so the database has little to do.',
      text: 'Slack was restarting the agents of its service registry, Consul, host by host. A cache node whose agent restarted was replaced by an empty one.',
      look: { chart: 'loop' },
      task: { says: 'Empty three cache nodes in turn', does: 'do cache1 empty' },
      inputs: ['4.8s do cache2 empty', '5.6s do cache3 empty'],
      pace: 0.6,
      shows: [served('booting', 0, { atLeast: 0.95 }), ...keys({ atLeast: 30 }), ...queues({ atMost: 1 })],
    },
    {
      atSec: 7,
      clock: 'just after 6 am',
      caption: 'One cache node after another is emptied, and boots become slow.',
      look: { chart: 'loop' },
      pace: 0.8,
      shows: [...keys({ atMost: 15 }), ...queues({ atLeast: 2 })],
    },
    {
      atSec: 11,
      clock: 'early in the incident',
      caption:
        'The restarts are paused, and no more nodes are emptied. All cache nodes and shards are running.',
      text: 'Slack paused the restarts early, before it suspected them.',
      look: { chart: 'loop' },
      question: {
        asks: 'The trigger is gone. Does the system recover?',
        answers: [
          { text: 'Yes, within seconds', when: isOver(14) },
          {
            text: 'Only for users who are online',
            when: [served('online', 14, { atLeast: 0.9 }), served('booting', 14, { atMost: 0.75 })],
          },
          { text: 'No, it stays as it is', when: goesOn(14) },
        ],
      },
      pace: 1.5,
      shows: [
        ...swamped,
        ...[1, 2, 3, 4].flatMap((i) => [`cache${i}`, `shard${i}`].map((node) => ({ node, up: true }))),
      ],
    },
    {
      atSec: 18,
      clock: 'during the incident',
      caption: 'You are on call. Many clients cannot boot, and requests of online users fail too.',
      look: { chart: 'loop' },
      question: {
        asks: 'Why does it last?',
        answers: [
          { text: 'The shards refill the cache, but it evicts the keys', when: [{ isRight: false }] },
          { text: 'Misses swamp the shards, so the cache stays cold', when: [{ isRight: true }] },
          { text: 'web has no free workers, so requests wait there', when: [{ isRight: false }] },
          { text: 'Online users swamp the shards, so refills fail', when: [{ isRight: false }] },
        ],
      },
      cure: {
        limiter: 'Throttle',
        '25s': 'Limit too high',
        '29s': 'Limit lowered',
        'vitess.calls': 'Fix the query',
        '33s': 'Small steps',
      },
      onCall: {
        symptoms: ['Boots are slow or fail', 'Online users get errors'],
        explains:
          'The data was sharded by user, so each miss queries every shard. The overloaded shards respond too late, nothing refills the cache, and the misses go on.',
        untilSec: 48,
        over: isOver(44),
        acts,
      },
      inputs: [
        THROTTLE,
        limit(25, 20),
        limit(29, 2),
        '31s set vitess.calls shards',
        limit(33, 8),
        limit(38, 11),
        limit(43, 14),
      ],
      pace: 4,
      shows: [
        ...goesOn(14),
        ...[1, 2, 3].map((i): Fact => ({ metric: `cache${i}.fills`, stat: 'count', fromSec: 11, atMost: 0 })),
      ],
    },
    {
      atSec: 48,
      clock: 'later in the incident',
      caption:
        'Slack throttled boots, made the query cheaper, and raised the limit in small steps. The model ends before the last step.',
      text: 'A first, large step had overloaded the database again. Afterwards Slack moved the query to a table that is sharded by channel, and changed how it rolls out Consul.',
      look: { chart: 'loop' },
      // The limit lets in 14 of 16 boots a second.
      shows: [
        served('booting', 44, { atLeast: 0.7, atMost: 0.95 }),
        served('online', 44, { atLeast: 0.8 }),
        ...keys({ atLeast: 15 }),
      ],
    },
  ],
};
