import type { Shown, StoryFigure } from '../../scenario/lab/story-figure';
import {
  CLIENT,
  cluster,
  COMMITS,
  flow,
  logs,
  READER,
  SAVED,
  staleReads,
  terms,
  TIMER,
  triangle,
  TWO_MAJORITIES,
  VOTES,
} from './figure-parts';
import { NO_TIMEOUTS } from './setups';

/** s1 is leader before the client begins. */
const START = ['0s do s1 forceTimeout', '0s..200ms spike client 0x'];
const PACE = 0.1;
const LOG = logs(['s1', 's2', 's3']);
const CUT_OFF = (times: string): string[] => ['s2', 's3'].map((id) => `${times} cut s1<->${id}`);
/** s2 is the first to time out, so that the prose can name the new leader. */
const S2_FIRST = { 's2.electionTimeoutMaxMs': 320, 's3.electionTimeoutMinMs': 500 };

function count(
  metric: string,
  bounds: { atLeast?: number; atMost?: number; fromSec?: number; atSec?: number },
): Shown {
  return { metric, stat: 'count', ...bounds };
}

const oneServer: StoryFigure = {
  id: 'one-server',
  alt: 'A client writes numbers to one server, which keeps them in a log. The server has crashed, and the next write is lost on the way.',
  system: cluster(1),
  knobs: { 'servers.electionTimeoutMinMs': 10, 'servers.electionTimeoutMaxMs': 20, 'client.thinkTimeMs': 40 },
  toSec: 1.2,
  stillSec: 0.7,
  pace: PACE,
  control: {
    is: 'button',
    label: 'Crash the server',
    inputs: ['0s crash s1'],
    atSec: 0.58,
    undo: { label: 'Restart it', inputs: ['0s restart s1'] },
    shows: [count('client.answered', { atLeast: 4, atMost: 4 })],
    showsWithout: [count('client.answered', { atLeast: 8 })],
  },
  counters: [SAVED],
  parts: [
    flow(
      [
        { ...CLIENT, at: [0, 0.63], phoneAt: [0, 0.63] },
        {
          ...logs(['s1']),
          id: 's1',
          isRound: true,
          hasRowsAbove: true,
          at: [0.54, 0.63],
          phoneAt: [0.75, 0.63],
        },
      ],
      144,
      144,
    ),
  ],
};

const down = (ids: readonly string[]): string[] => ids.map((id) => `200ms crash ${id}`);

const majority: StoryFigure = {
  id: 'majority',
  alt: 'The leader s1 copies each write to s2, while s3 is down. Two of three logs have the writes, so they are committed.',
  system: cluster(3),
  knobs: {
    ...NO_TIMEOUTS,
    'servers.heartbeatIntervalMs': 10_000,
    'client.attemptTimeoutMs': 10_000,
    'client.firstServer': 's1',
  },
  inputs: START,
  fromSec: 0.2,
  toSec: 1.5,
  stillSec: 1.235,
  pace: PACE,
  control: {
    is: 'choice',
    label: 'Followers down',
    initial: 1,
    options: [
      { label: 'None', shows: [count('client.answered', { atLeast: 4, atMost: 5 })] },
      { label: 'One', inputs: down(['s3']), shows: [count('client.answered', { atLeast: 4, atMost: 5 })] },
      {
        label: 'Two',
        inputs: down(['s2', 's3']),
        shows: [
          count('client.answered', { atMost: 0 }),
          { metric: 's1.logEntries', stat: 'now', atLeast: 1 },
        ],
      },
    ],
  },
  counters: [SAVED],
  parts: [{ ...flow([CLIENT, ...triangle(LOG)]), colours: COMMITS }],
};

const election: StoryFigure = {
  id: 'election',
  alt: 'The leader s1 is down. The timer of s2 has run out, so it is a candidate in term 2, and s3 sends it a vote.',
  system: cluster(3),
  knobs: { ...S2_FIRST, 'client.sessions': 0 },
  inputs: START,
  fromSec: 0.2,
  toSec: 1.3,
  stillSec: 0.835,
  pace: PACE,
  control: {
    is: 'button',
    label: 'Crash the leader',
    inputs: ['0s crash s1'],
    atSec: 0.48,
    undo: { label: 'Restart s1', inputs: ['0s restart s1'] },
    shows: [
      { node: 's2', mode: 'candidate', atSec: 0.835 },
      { node: 's2', mode: 'leader', atSec: 0.98 },
      { metric: 's2.term', stat: 'now', atLeast: 2, atMost: 2 },
    ],
    showsWithout: [
      { node: 's1', mode: 'leader' },
      { metric: 's1.term', stat: 'now', atMost: 1 },
    ],
  },
  parts: [flow(triangle(VOTES), 280)],
};

const splitVote: StoryFigure = {
  id: 'split-vote',
  alt: 'With equal timeouts, s2 and s3 are candidates together in term after term, and each refuses the other its vote.',
  system: cluster(3),
  knobs: { 'client.sessions': 0 },
  inputs: [...START, '280ms crash s1'],
  fromSec: 0.3,
  toSec: 2.2,
  stillSec: 1.825,
  pace: 0.15,
  control: {
    is: 'choice',
    label: 'Election timeout',
    options: [
      {
        label: 'Always 300 ms',
        knobs: { 'servers.electionTimeoutMaxMs': 300 },
        shows: [
          ...['s2', 's3'].map((id) => count(`${id}.leaders`, { atMost: 0, atSec: 10 })),
          count('s2.splitVotes', { atLeast: 5 }),
        ],
      },
      {
        label: 'Random, 300 to 600 ms',
        shows: [count('s2.splitVotes', { atMost: 3, atSec: 10 })],
      },
    ],
  },
  counters: [
    { metric: 's2.splitVotes', stat: 'count', says: 'split votes', saysOne: 'split vote', colour: 'bad' },
  ],
  parts: [flow(triangle(VOTES), 280)],
};

const logCheck: StoryFigure = {
  id: 'log-check',
  alt: 's3 missed three writes and has become leader all the same. The saved writes 2, 3 and 4 are gone from the log of s2.',
  system: cluster(3),
  knobs: {
    'client.firstServer': 's1',
    'client.attemptTimeoutMs': 250,
    's2.electionTimeoutMinMs': 550,
    's3.electionTimeoutMinMs': 590,
  },
  inputs: [
    ...START,
    '500ms..1500ms crash s3',
    '1300ms..1450ms spike client 0x',
    '1480ms crash s1',
    '1600ms do s3 forceTimeout',
  ],
  fromSec: 1.5,
  toSec: 2.75,
  stillSec: 2.35,
  pace: PACE,
  control: {
    is: 'choice',
    label: 'Vote for',
    options: [
      {
        label: 'Whoever asks first',
        knobs: { 'servers.ignoresLogs': true },
        shows: [
          count('client.answered', { atSec: 1.5, atLeast: 4, atMost: 4 }),
          { node: 's3', mode: 'leader' },
          count('s2.overwritten', { atLeast: 3, atMost: 3 }),
        ],
      },
      {
        label: 'An up-to-date log',
        shows: [
          { node: 's2', mode: 'leader' },
          count('s2.overwritten', { atMost: 0 }),
          { metric: 's3.logEntries', stat: 'now', atLeast: 4 },
          { promise: 'raft-committed-survives', held: true },
        ],
      },
    ],
  },
  counters: [{ metric: 's2.overwritten', stat: 'count', says: 'saved writes erased', colour: 'bad' }],
  parts: [{ ...flow([CLIENT, ...triangle({ ...VOTES, ...LOG })], 350, 380), colours: terms(3) }],
};

const twoLeaders: StoryFigure = {
  id: 'two-leaders',
  alt: 's1 is cut off and still leader of term 1, with a write that it cannot commit. s2 is leader of term 2, and commits new writes with s3.',
  system: cluster(3),
  knobs: { ...S2_FIRST, 'client.firstServer': 's1' },
  inputs: START,
  fromSec: 0.55,
  toSec: 2.1,
  stillSec: 1.55,
  pace: PACE,
  control: {
    is: 'button',
    label: 'Cut off the leader',
    inputs: CUT_OFF('0s'),
    atSec: 0.76,
    undo: { label: 'Heal the network', inputs: ['0s heal'], atSec: 1.6 },
    shows: [
      { node: 's1', mode: 'leader', atSec: 1.55 },
      { node: 's2', mode: 'leader', atSec: 1.55 },
      { metric: 's1.commitIndex', stat: 'now', atMost: 2, atSec: 1.55 },
      { node: 's1', mode: 'follower' },
      count('s1.overwritten', { atLeast: 1 }),
      { promise: 'raft-committed-survives', held: true },
      { promise: 'raft-exactly-once', held: true },
    ],
  },
  parts: [{ ...flow([CLIENT, ...triangle({ ...TIMER, ...LOG })]), colours: terms(2) }],
};

const staleRead: StoryFigure = {
  id: 'stale-read',
  alt: 'The client has saved a new value through s2. The old leader s1 is cut off, and still gives a reader the old value.',
  system: cluster(3, true),
  knobs: { ...S2_FIRST, 'client.firstServer': 's1', 'reader.thinkTimeMs': 150 },
  inputs: [...START, '0s..600ms spike reader 0x', ...CUT_OFF('760ms')],
  fromSec: 1.1,
  toSec: 2.3,
  stillSec: 2.08,
  pace: PACE,
  control: {
    is: 'choice',
    label: 'A leader answers reads',
    options: [
      {
        label: 'At once',
        knobs: { 'servers.reads': 'local' },
        shows: [
          { promise: 'raft-reads-are-fresh', held: false },
          { metric: 's1.commitIndex', stat: 'now', atLeast: 2, atMost: 2 },
        ],
      },
      {
        label: 'After asking a majority',
        shows: [
          { promise: 'raft-reads-are-fresh', held: true },
          count('reader.answered', { fromSec: 1.1, atMost: 0 }),
        ],
      },
    ],
  },
  counters: [{ read: staleReads, says: 'stale reads', saysOne: 'stale read', colour: 'bad' }],
  parts: [
    {
      ...flow([{ ...CLIENT, phoneAt: [0, 0.38] }, READER, ...triangle({ ...TIMER, ...LOG })], 330, 410),
      colours: terms(2),
    },
  ],
};

const FOUR_SAVED = count('client.answered', { atSec: 1.5, atLeast: 4, atMost: 4 });
const entries = (id: string, length: number, atSec?: number): Shown => ({
  metric: `${id}.logEntries`,
  stat: 'now',
  atLeast: length,
  atMost: length,
  atSec,
});

const overlap: StoryFigure = {
  id: 'overlap',
  alt: 'Writes 2, 3 and 4 are on s1, s2 and s3. s1 and s2 are down, so a leader needs the votes of s3, s4 and s5. s4 lacks the writes and has only two votes, because s3, which is in both majorities, refuses it.',
  system: cluster(5),
  knobs: {
    'client.firstServer': 's1',
    's3.electionTimeoutMinMs': 550,
    's4.electionTimeoutMinMs': 590,
    's5.electionTimeoutMinMs': 590,
  },
  inputs: [
    ...START,
    ...['s4', 's5'].map((id) => `500ms..1500ms crash ${id}`),
    '1300ms..60s spike client 0x',
    ...['s1', 's2'].map((id) => `1440ms crash ${id}`),
    '1600ms do s4 forceTimeout',
  ],
  fromSec: 1.1,
  toSec: 2.6,
  stillSec: 1.85,
  pace: PACE,
  control: {
    is: 'choice',
    label: 'Crash',
    options: [
      {
        label: 's1 and s2',
        shows: [
          FOUR_SAVED,
          entries('s4', 1, 1.85),
          { node: 's4', mode: 'candidate', atSec: 1.85 },
          { node: 's3', mode: 'leader' },
          ...['s3', 's4', 's5'].map((id) => entries(id, 4)),
        ],
      },
      {
        label: 's1, s2 and s3',
        inputs: ['1440ms crash s3'],
        shows: [FOUR_SAVED, ...['s4', 's5'].map((id) => count(`${id}.leaders`, { atMost: 0, atSec: 10 }))],
      },
    ],
  },
  parts: [
    {
      ...flow(TWO_MAJORITIES, 340, 520),
      zones: [
        { label: 'Three copies of 2, 3 and 4', ids: ['s1', 's2', 's3'], colour: 0 },
        { label: 'Three votes to win', ids: ['s3', 's4', 's5'], colour: 'warn' },
      ],
    },
  ],
};

export const figures: readonly StoryFigure[] = [
  oneServer,
  majority,
  election,
  splitVote,
  logCheck,
  twoLeaders,
  staleRead,
  overlap,
];
