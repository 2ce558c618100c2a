import type { Counter, FlowPart, Shown, StoryFigure } from '../../scenario/lab/story-figure';
import {
  appPlace,
  AT_RISK,
  CELLS,
  count,
  databasePlaces,
  FAILED,
  flowOf,
  LAG,
  leaseOf,
  LOST,
  messagesOf,
  reportOf,
  SAVED,
  systemOf,
  usersOf,
  WITNESS,
} from './figure-parts';

const APP = appPlace('app', 'App');
const MANY = 99;
const BATCHES = { 'dbs.shipEveryMs': 3000 };
const WAITS = { 'dbs.waitsFor': 'some', 'apps.timeoutMs': 2800 };
const { copied, atRisk, waiting, lost } = CELLS;
const WRITE_TIME: Counter = {
  metric: 'responseTimeMs',
  stat: 'mean',
  times: 0.001,
  decimals: 1,
  unit: ' s',
  says: 'per saved write',
};
const NONE_LOST = count('lostWrites', 0, 0);
const takes = (ms: number): Shown => ({
  metric: 'responseTimeMs',
  stat: 'mean',
  atLeast: ms,
  atMost: ms + 50,
});

const alone: StoryFigure = {
  id: 'alone',
  alt: 'An app sends numbered writes to one database. The database is down, and every write fails.',
  system: systemOf({ databases: 1 }),
  fromSec: 0.8,
  toSec: 11,
  stillSec: 9.3,
  control: {
    is: 'button',
    label: 'Crash the database',
    inputs: ['0s crash db1'],
    atSec: 6,
    undo: { label: 'Restart it', inputs: ['0s restart db1'] },
    shows: [count('writesAcknowledged', 0, 0, { fromSec: 7 }), count('errorsPerSec', 3, MANY)],
    showsWithout: [count('errorsPerSec', 0, 0), takes(1000)],
  },
  counters: [SAVED, FAILED],
  parts: [
    flowOf(
      [
        { ...APP, at: [0, 0.5] },
        { ...databasePlaces(1)[0], at: [1, 0.5], phoneAt: [0, 1] },
      ],
      [atRisk],
      { height: 100, phoneHeight: 190 },
    ),
  ],
};

const lag: StoryFigure = {
  id: 'lag',
  alt: 'The primary has saved more writes than its replica has received. The newest exist only on the primary.',
  system: systemOf({ databases: 2 }),
  fromSec: 0.8,
  toSec: 9,
  stillSec: 6.25,
  control: {
    is: 'slider',
    label: 'The primary sends its log',
    initial: 2,
    options: [
      {
        label: 'at once',
        shows: [takes(1000), { metric: 'db2.lagMs', stat: 'mean', atLeast: 500, atMost: 520 }],
      },
      { label: 'every 2 s', knobs: { 'dbs.shipEveryMs': 2000 }, shows: [takes(1000)] },
      {
        label: 'every 3 s',
        knobs: BATCHES,
        shows: [takes(1000), { metric: 'db2.lagMs', stat: 'mean', atLeast: 1500 }],
      },
      { label: 'every 4 s', knobs: { 'dbs.shipEveryMs': 4000 }, shows: [takes(1000)] },
    ],
  },
  counters: [WRITE_TIME, AT_RISK, LAG],
  parts: [flowOf([APP, ...databasePlaces(2)], [copied, atRisk])],
};

/** Writes and reads take turns, so the writes have the odd requests. */
const everyOther = (request: number): number => Math.ceil(request / 2);

const ownWrite: StoryFigure = {
  id: 'own-write',
  alt: 'The app has saved write 3 at the primary, but the replica answers its read with write 2.',
  system: systemOf({
    databases: 2,
    users: [
      usersOf('writer', 'app', { ratePerSec: 1 / 3.5 }),
      usersOf('reader', 'app', { ratePerSec: 1 / 3.5, writeRatio: 0, startSec: 1.2 }),
    ],
  }),
  knobs: { 'dbs.shipEveryMs': 3500 },
  fromSec: 6.8,
  toSec: 17.4,
  stillSec: 12.45,
  control: {
    is: 'choice',
    label: 'A read from the replica',
    options: [
      { label: 'Takes what is there', shows: [count('app.ownWritesMissed', 3, 3, { fromSec: 6.8 })] },
      {
        label: 'Carries a token',
        knobs: { 'apps.ownWrites': 'token' },
        shows: [count('app.ownWritesMissed', 0, 0), count('db2.tooFarBehind', 3, 3, { fromSec: 6.8 })],
      },
    ],
  },
  counters: [
    { metric: 'app.ownReads', stat: 'count', says: 'reloads', saysOne: 'reload' },
    { metric: 'app.ownWritesMissed', stat: 'count', says: 'showed old data', colour: 'bad' },
  ],
  parts: [
    flowOf([{ ...APP, usesLink: () => true }, ...databasePlaces(2, everyOther)], [copied, atRisk], {
      messages: messagesOf(everyOther),
    }),
  ],
};

const PAIR = systemOf({ databases: 2, hasWitness: true });
const PAIR_PLACES = [APP, WITNESS, ...databasePlaces(2)];
const WAITING_FLOW = flowOf(PAIR_PLACES, [copied, atRisk, waiting, lost]);

const failover: StoryFigure = {
  id: 'failover',
  alt: 'db1 is down and db2 is primary. The last writes that db1 had saved are missing from the log of db2.',
  system: PAIR,
  knobs: BATCHES,
  fromSec: 0.8,
  toSec: 13,
  stillSec: 12.3,
  control: {
    is: 'button',
    label: 'Crash the primary',
    inputs: ['0s crash db1'],
    atSec: 5.8,
    shows: [
      count('lostWrites', 3, 3),
      { node: 'db2', mode: 'primary' },
      count('db2.writes', 1, MANY),
      count('errorsPerSec', 5, 5),
    ],
    showsWithout: [NONE_LOST],
  },
  counters: [SAVED, LOST, FAILED],
  parts: [flowOf(PAIR_PLACES, [copied, atRisk, lost])],
};

const USUAL = messagesOf();
const [oldPrimary, newPrimary] = databasePlaces(2);
const SPLIT_SEC = 3;

/** The partition is drawn, so what it swallows need not be. */
const WITHIN_SIDES: FlowPart['messages'] = Object.fromEntries(
  Object.entries(USUAL).map(([type, style]) => [
    type,
    (message, run) => {
      const [from, to] = [message.from, message.to].map((id) => id === 'app' || id === 'db1');
      if (type !== 'renew' && from !== to && run.nowSec >= SPLIT_SEC) return null;
      return typeof style === 'function' ? style(message, run) : style;
    },
  ]),
);

const splitBrain: StoryFigure = {
  id: 'split-brain',
  alt: 'A partition separates db1 from db2. Both databases are primary, and their logs differ.',
  system: systemOf({
    databases: 2,
    hasWitness: true,
    apps: ['app', 'app2'],
    users: [
      usersOf('writer', 'app', { ratePerSec: 0.6 }),
      usersOf('other', 'app2', { ratePerSec: 0.6, startSec: 0.2 }),
    ],
  }),
  inputs: [`${SPLIT_SEC}s partition writer,app,db1 | other,app2,db2,witness`],
  fromSec: 1.4,
  toSec: 10.2,
  stillSec: 9.2,
  control: {
    is: 'choice',
    label: 'When its lease expires, db1',
    options: [
      {
        label: 'Carries on',
        knobs: { 'dbs.ignoresLease': true },
        shows: [
          { node: 'db1', mode: 'primary' },
          { node: 'db2', mode: 'primary' },
          count('lostWrites', 4, 4),
        ],
      },
      {
        label: 'Stops',
        shows: [
          { node: 'db1', mode: 'fenced' },
          { node: 'db2', mode: 'primary' },
          count('lostWrites', 1, 1),
          count('db1.writes', 0, 0, { fromSec: 5 }),
        ],
      },
    ],
  },
  counters: [
    {
      read: (run) => ['db1', 'db2'].filter((id) => run.node(id).mode === 'primary').length,
      says: 'primaries',
      saysOne: 'primary',
    },
    LOST,
  ],
  parts: [
    flowOf(
      [
        { ...APP, at: [0.15, 0] },
        { ...WITNESS, at: [0.62, 0], phoneAt: [0, 0.62] },
        { ...appPlace('app2', 'App 2'), at: [1, 0], phoneAt: [0, 1] },
        { ...oldPrimary, gauge: leaseOf, phoneAt: [0, 0.24] },
        { ...newPrimary, gauge: leaseOf, phoneAt: [1, 0.78] },
      ],
      [copied, atRisk, lost],
      { phoneHeight: 440, messages: WITHIN_SIDES, legend: { heartbeat: 'lease renewal', cut: 'cut link' } },
    ),
  ],
};

const wait: StoryFigure = {
  id: 'wait',
  alt: 'db1 has crashed with three writes that db2 lacks. It had not called them saved. db2 has taken over, but with nobody to ack, its new writes wait.',
  system: PAIR,
  knobs: { ...BATCHES, 'apps.timeoutMs': 4300 },
  inputs: ['5.8s crash db1'],
  fromSec: 0.8,
  toSec: 14,
  stillSec: 13.45,
  control: {
    is: 'choice',
    label: 'The primary says “saved”',
    initial: 1,
    options: [
      { label: 'At once', shows: [count('lostWrites', 3, 3), takes(1000)] },
      {
        label: 'After the ack',
        knobs: { 'dbs.waitsFor': 'some' },
        shows: [
          NONE_LOST,
          count('writesAcknowledged', 2, 2),
          count('errorsPerSec', 3, MANY),
          takes(3000),
          { node: 'db2', mode: 'primary' },
        ],
      },
    ],
  },
  counters: [SAVED, LOST, WRITE_TIME],
  parts: [WAITING_FLOW],
};

const fallBack: StoryFigure = {
  id: 'fall-back',
  alt: 'The link to the replica is cut, and db1 has crashed. The writes that it saved without an ack are lost.',
  system: PAIR,
  knobs: { ...WAITS, 'apps.timeoutMs': 3800 },
  inputs: ['3.6s cut db1<->db2', '8.2s crash db1'],
  fromSec: 0.8,
  toSec: 16.4,
  stillSec: 16.3,
  control: {
    is: 'choice',
    label: 'When no ack comes',
    options: [
      { label: 'Keep waiting', shows: [NONE_LOST, count('writesAcknowledged', 0, 0, { fromSec: 4.2 })] },
      {
        label: 'Give up and say “saved”',
        knobs: { 'dbs.fallsBackMs': 1500 },
        shows: [count('lostWrites', 5, 5), count('errorsPerSec', 0, 0, { atSec: 8.2 })],
      },
    ],
    initial: 1,
  },
  counters: [SAVED, LOST, FAILED],
  parts: [WAITING_FLOW],
};

const [first, second, third] = databasePlaces(3).map((place) => ({
  ...place,
  phoneWidth: 145,
  cells: place.cells && { ...place.cells, wraps: true },
}));
const NONE_FAILED = count('errorsPerSec', 0, 0, { atSec: 6.4 });

const oneOfTwo: StoryFigure = {
  id: 'one-of-two',
  alt: 'db1 is down, and the witness has chosen db3. db2 has caught up, no saved write is lost, and db3 says “saved” to new writes.',
  system: systemOf({ databases: 3, hasWitness: true }),
  knobs: { ...WAITS, 'witness.answers': 2 },
  inputs: ['3.2s cut db1<->db2', '6.4s crash db1'],
  fromSec: 0.8,
  toSec: 14.4,
  stillSec: 13.75,
  control: {
    is: 'choice',
    label: 'The witness promotes',
    initial: 1,
    options: [
      {
        label: 'Any replica that is up',
        knobs: { 'witness.picksAnyone': true },
        shows: [NONE_FAILED, { node: 'db2', mode: 'primary' }, count('lostWrites', 2, 2)],
      },
      {
        label: 'The most complete log',
        shows: [
          NONE_FAILED,
          { node: 'db3', mode: 'primary' },
          NONE_LOST,
          count('writesAcknowledged', 2, MANY, { fromSec: 10 }),
        ],
      },
    ],
  },
  counters: [SAVED, LOST],
  parts: [
    flowOf(
      [
        APP,
        {
          ...WITNESS,
          at: [0.3, 1],
          phoneAt: [0.68, 1],
          width: 130,
          phoneWidth: 130,
          lines: [...(WITNESS.lines ?? []), reportOf('db3'), reportOf('db2')],
        },
        { ...first, at: [0, 0.47], phoneAt: [0, 0.17] },
        { ...second, phoneAt: [0, 0.69] },
        { ...third, phoneAt: [1, 0.44] },
      ],
      [copied, waiting, lost],
      { height: 380, phoneHeight: 620 },
    ),
  ],
};

export const figures: readonly StoryFigure[] = [
  alone,
  lag,
  ownWrite,
  failover,
  splitBrain,
  wait,
  fallBack,
  oneOfTwo,
];
