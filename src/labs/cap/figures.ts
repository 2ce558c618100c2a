import type { Counter, Shown, StoryFigure } from '../../scenario/lab/story-figure';
import { GUEST_FLOW, GUESTS_LOST } from './figure-guests';
import { count, errorsOf, flowOf, STALE, systemOf } from './figure-parts';
import { inBoth, TWO_WORLDS, WORLD_FLOWS } from './figure-worlds';

const MANY = 99;
const [ONE, TWO, THREE] = [['south'], ['north', 'south'], ['north', 'south', 'south2']];
const CUT_TWO = 'partition nora,north | sam,south';
const CUT_THREE = `${CUT_TWO},south2`;

const LOCAL = { 'store.readLevel': 'one', 'store.writeLevel': 'one', 'store.readRepair': 'off' };
const ASKS = { 'store.replicaTimeoutMs': 1500 };
const MAJORITY = { ...ASKS, 'store.whenSplit': 'majority' };

const [NORA, SAM] = [errorsOf('nora', 'Nora'), errorsOf('sam', 'Sam')];
const READ_TIME: Counter = {
  metric: 'nora.tookMs',
  stat: 'mean',
  times: 0.001,
  decimals: 1,
  unit: ' s',
  says: 'per answered read',
};

const NEVER_STALE = count('nora.outdatedReads', 0, 0);
const neverFails = (user: string): Shown[] => [count(`${user}.failed`, 0, 0), count(`${user}.unknown`, 0, 0)];
const isRefused = (user: string, fromSec: number): Shown[] => [
  count(`${user}.answered`, 0, 0, { fromSec }),
  count(`${user}.failed`, 1, MANY, { fromSec }),
];
const readTakes = (ms: number): Shown => ({
  metric: 'nora.tookMs',
  stat: 'mean',
  atLeast: ms - 1,
  atMost: ms + 40,
});

const oneCopy: StoryFigure = {
  id: 'one-copy',
  alt: 'Sam sets a price on a server in the south. The link from Nora is cut, and she gets an error.',
  system: systemOf(ONE),
  knobs: { 'nora.timeoutMs': 2300 },
  fromSec: 1.7,
  toSec: 13,
  stillSec: 12.3,
  control: {
    is: 'button',
    label: 'Cut the link',
    inputs: ['0s partition nora | sam,south'],
    atSec: 5.3,
    undo: { label: 'Repair it', inputs: ['0s heal'] },
    shows: [NEVER_STALE, ...isRefused('nora', 6), ...neverFails('sam')],
    showsWithout: [NEVER_STALE, readTakes(2000)],
  },
  counters: [READ_TIME, NORA],
  parts: [flowOf(ONE)],
};

const twoCopies: StoryFigure = {
  id: 'two-copies',
  alt: 'The link between two replicas is cut. Sam has saved a new price in the south, and Nora still reads an old one in the north.',
  system: systemOf(TWO),
  knobs: LOCAL,
  fromSec: 1.7,
  toSec: 13,
  stillSec: 12.6,
  control: {
    is: 'button',
    label: 'Cut the link',
    inputs: [`0s ${CUT_TWO}`],
    atSec: 5.3,
    undo: { label: 'Repair it', inputs: ['0s heal'] },
    shows: [count('nora.outdatedReads', 3, MANY), ...neverFails('nora'), ...neverFails('sam')],
    showsWithout: [NEVER_STALE, readTakes(800)],
  },
  counters: [READ_TIME, NORA, STALE],
  parts: [flowOf(TWO)],
};

const SAM_SAVES = count('sam.answered', 1, 1);

const twoWorlds: StoryFigure = {
  id: 'two-worlds',
  alt: 'Two worlds with a cut link. In one Sam has saved €15, in the other he has done nothing. North holds €10 and gives it to Nora in both: stale in the first, correct in the second.',
  system: TWO_WORLDS,
  knobs: inBoth({ ...LOCAL, 'store.whenSplit': 'goOn', 'sam.sessions': 0 }),
  inputs: ['0s partition nora,north,nora-b,north-b | sam,south,sam-b,south-b', '3.4s do sam write'],
  fromSec: 2.8,
  toSec: 8,
  stillSec: 6.35,
  control: {
    is: 'choice',
    label: 'Cut off from the south, North',
    options: [
      {
        label: 'Answers',
        shows: [
          SAM_SAVES,
          count('nora.outdatedReads', 2, MANY),
          count('nora-b.outdatedReads', 0, 0),
          ...neverFails('nora'),
          ...neverFails('nora-b'),
        ],
      },
      {
        label: 'Refuses',
        knobs: inBoth({ 'north.whenSplit': 'stop' }),
        shows: [SAM_SAVES, NEVER_STALE, ...isRefused('nora', 2.8), ...isRefused('nora-b', 2.8)],
      },
    ],
  },
  parts: [WORLD_FLOWS],
};

const majority: StoryFigure = {
  id: 'majority',
  alt: 'The two southern replicas see each other and save Sam’s prices. The northern one sees only itself and gives Nora an error.',
  system: systemOf(THREE),
  knobs: MAJORITY,
  inputs: [`4.7s ${CUT_THREE}`],
  fromSec: 1.7,
  toSec: 13,
  stillSec: 12.6,
  control: {
    is: 'choice',
    label: 'A majority is',
    options: [
      { label: 'Two of the three', shows: [NEVER_STALE, ...isRefused('nora', 6), ...neverFails('sam')] },
      {
        label: 'Most of those that respond',
        knobs: { 'store.countsReached': true },
        shows: [count('nora.outdatedReads', 2, MANY), ...neverFails('sam')],
      },
    ],
  },
  counters: [NORA, SAM, STALE],
  parts: [flowOf(THREE, true)],
};

const slower = (ms: number): string[] => ['south', 'south2'].map((id) => `0s latency north<->${id} ${ms}ms`);

const UNCUT = flowOf(THREE);

const slow: StoryFigure = {
  id: 'slow',
  alt: 'No link is cut, but those to the north are slow. The responses come too late, and Nora gets errors.',
  system: systemOf(THREE),
  knobs: { 'store.replicaTimeoutMs': 2500, 'sam.sessions': 0 },
  toSec: 12,
  stillSec: 11.2,
  control: {
    is: 'slider',
    label: 'Round trip to the south',
    initial: 3,
    options: [
      { label: '1.2 s', shows: [readTakes(2000), ...neverFails('nora')] },
      { label: '1.8 s', inputs: slower(300), shows: [readTakes(2600), ...neverFails('nora')] },
      { label: '2.4 s', inputs: slower(600), shows: [readTakes(3200), ...neverFails('nora')] },
      { label: '3 s', inputs: slower(900), shows: isRefused('nora', 0) },
    ],
  },
  counters: [READ_TIME, NORA],
  parts: [{ ...UNCUT, colours: [], places: UNCUT.places.filter(({ id }) => id !== 'sam') }],
};

const NOTHING_OVERWRITTEN = 'no-write-replaced-unseen';
const BOTH_SAVED = [count('nora.answered', 2, 2), count('sam.answered', 2, 2)];
const BY_HAND = {
  ...LOCAL,
  ...ASKS,
  'store.whenSplit': 'goOn',
  'store.handoff': 'hints',
  'users.sessions': 0,
};
const SALES = ['0.3s do nora read', '1.3s do nora write', '3s do sam read', '4s do sam write'];

const twoSales: StoryFigure = {
  id: 'two-sales',
  alt: 'The link is cut. Nora and Sam have each read an empty guest list and added a name. North holds only Ann, and South only Bob.',
  system: systemOf(TWO),
  knobs: BY_HAND,
  inputs: SALES,
  toSec: 6.5,
  stillSec: 6.4,
  control: {
    is: 'choice',
    label: 'The link',
    initial: 1,
    options: [
      { label: 'Works', shows: [...BOTH_SAVED, count('sam.outdatedReads', 0, 0)] },
      {
        label: 'Is cut',
        inputs: [`0s ${CUT_TWO}`],
        shows: [...BOTH_SAVED, count('sam.outdatedReads', 1, 1)],
      },
    ],
  },
  parts: [GUEST_FLOW],
};

const merge: StoryFigure = {
  id: 'merge',
  alt: 'The link is back. Both replicas hold the list with only Bob on it, and Ann is lost.',
  system: systemOf(TWO),
  knobs: BY_HAND,
  inputs: [`0s..7s ${CUT_TWO}`, ...SALES],
  fromSec: 5.6,
  toSec: 11,
  stillSec: 10.8,
  control: {
    is: 'choice',
    label: 'After the partition',
    options: [
      { label: 'Last write wins', shows: [...BOTH_SAVED, { promise: NOTHING_OVERWRITTEN, held: false }] },
      {
        label: 'Keep both',
        knobs: { 'store.conflicts': 'vectorClocks' },
        shows: [...BOTH_SAVED, { promise: NOTHING_OVERWRITTEN, held: true }],
      },
    ],
  },
  counters: [GUESTS_LOST],
  parts: [GUEST_FLOW],
};

const together: StoryFigure = {
  id: 'together',
  alt: 'During a partition Sam saves prices in the south. Nora gets the last price that the north knows, marked as possibly old.',
  system: systemOf(THREE),
  knobs: MAJORITY,
  inputs: [`4.7s ${CUT_THREE}`],
  fromSec: 1.7,
  toSec: 13,
  stillSec: 10.6,
  control: {
    is: 'choice',
    label: 'Without a majority, a read gets',
    initial: 1,
    options: [
      { label: 'An error', shows: [NEVER_STALE, ...isRefused('nora', 6), ...neverFails('sam')] },
      {
        label: 'The last known price',
        knobs: { 'store.whenSplit': 'readOnly' },
        shows: [
          count('nora.markedReads', 3, MANY),
          count('nora.outdatedReads', 1, MANY),
          count('nora.wrongAnswers', 0, 0),
          ...neverFails('nora'),
          ...neverFails('sam'),
        ],
      },
    ],
  },
  counters: [NORA, { metric: 'nora.markedReads', stat: 'count', says: 'marked “may be old”' }],
  parts: [flowOf(THREE, true)],
};

export const figures: readonly StoryFigure[] = [
  oneCopy,
  twoCopies,
  twoWorlds,
  majority,
  slow,
  twoSales,
  merge,
  together,
];
