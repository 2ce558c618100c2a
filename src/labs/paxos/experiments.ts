/** The times of the schedules follow from the delay of 30 ms: a ballot gets promises after 60 ms and votes after 90. */
import type { Experiment } from '../../scenario/lab/types';
import { bWithoutA } from '../b-without-a';
import { disjoint, flexible } from './variants';

/** A schedule needs every message to take exactly the mean delay. */
const EXACT_DELAYS = { 'links.latencyCv': 0 };

/** No server starts a ballot unless it is told to, and no client sends anything. */
const QUIET = { ...EXACT_DELAYS, 'servers.patienceMs': 60_000, 'clients.sessions': 0 };
export const BY_HAND = { ...QUIET, 'servers.present': 3 };

/** s1 and s2 start a higher ballot every 100 ms. */
export const DUEL = { ...QUIET, 'servers.spreadMs': 0, 's1.patienceMs': 100, 's2.patienceMs': 100 };
export const RIVALS = ['10ms do s1 propose', '60ms do s2 propose'];

const B_WITHOUT_A = bWithoutA(4);
const S1_LEADS = '100ms do s1 lead';
const SLOWLY = 0.1;

/** s1 and s2 choose apple. s1 crashes before it knows that, and s3 has heard only the first question. */
const APPLE_CHOSEN = ['100ms do s1 propose', '140ms..300ms cut s1->s3', '200ms crash s1'];

/** s1 votes for apple, and its proposal reaches nobody. */
const APPLE_AT_S1 = ['100ms do s1 propose', '170ms..300ms isolate s1'];

const rivals: readonly Experiment[] = [
  {
    id: 'chosen-first',
    title: 'Two proposers: the first value is chosen',
    expect:
      'Apple is chosen, but s1 crashes before anybody knows. s3 wants plum, hears of the vote of s2, and has to propose apple.',
    inputs: [...APPLE_CHOSEN, '500ms do s3 propose'],
  },
  {
    id: 'vote-seen',
    title: 'Two proposers: one vote, and it is seen',
    expect:
      'Only s1 has voted for apple. s3 hears of that vote and cannot know that it is the only one, so apple is chosen.',
    inputs: [...APPLE_AT_S1, '170ms..400ms crash s1', '400ms isolate s2', '500ms do s3 propose'],
  },
  {
    id: 'vote-unseen',
    title: 'Two proposers: one vote, and it is not seen',
    expect:
      'Only s1 has voted for apple, and s1 is down. s3 hears of no vote, so its own value is chosen: plum.',
    inputs: [...APPLE_AT_S1, '170ms crash s1', '500ms do s3 propose'],
  },
].map((experiment) => ({ ...experiment, knobs: BY_HAND, pace: SLOWLY, untilSec: 1, nodes: ['s1', 's3'] }));

function brokenRule(
  param: string,
  experiment: Pick<Experiment, 'id' | 'title' | 'expect' | 'inputs' | 'knobs' | 'nodes'>,
): Experiment {
  return {
    ...experiment,
    title: `Deliberate bug: ${experiment.title}`,
    knobs: { ...BY_HAND, ...experiment.knobs, [`servers.${param}`]: true },
    beside: { title: 'correct protocol', knobs: { [`servers.${param}`]: false } },
    pace: 2 * SLOWLY,
    untilSec: 1.5,
  };
}

const brokenRules: readonly Experiment[] = [
  brokenRule('forgetsVotes', {
    id: 'forgets-vote',
    title: 'forget a vote',
    expect: 'Apple is chosen. s2 restarts and forgets its vote, so s3 hears of none, and plum is chosen too.',
    inputs: [...APPLE_CHOSEN, '300ms..400ms crash s2', '500ms do s3 propose'],
    nodes: ['s2'],
  }),
  brokenRule('forgetsPromise', {
    id: 'forgets-promise',
    title: 'forget a promise',
    expect:
      'Server s2 promises ballot 2, restarts, and votes in ballot 1 all the same. Apple is chosen there, and plum in ballot 2.',
    inputs: [
      '100ms do s1 propose',
      '140ms cut s1<->s3',
      '170ms..700ms cut s1->s2',
      '300ms do s3 propose',
      '370ms..900ms cut s3->s2',
      '500ms..600ms crash s2',
    ],
    nodes: ['s2'],
  }),
  brokenRule('votesWithoutPromise', {
    id: 'keeps-old-promise',
    title: 'a vote keeps the old promise',
    expect:
      'Plum is chosen in ballot 2 with the vote of s2. A late proposal of ballot 1 overwrites that vote, so ballot 3 finds only apple, and chooses it too.',
    // Among three servers that vote for their own proposals at once, this mistake does no harm.
    knobs: { 'servers.present': 5 },
    inputs: [
      '100ms do s1 propose',
      '170ms..700ms isolate s1',
      '300ms do s5 propose plum',
      '300ms..350ms cut s5->s2',
      '370ms cut s5->s3',
      '400ms crash s5',
      '400ms crash s4',
      '1s do s3 lead',
    ],
    nodes: ['s2'],
  }),
  brokenRule('takesAnyValue', {
    id: 'any-value',
    title: 'take any reported value',
    expect:
      'Plum is chosen in ballot 2. Ballot 3 hears of apple from ballot 1 and of plum, takes apple, and so apple is chosen too.',
    inputs: [
      ...APPLE_AT_S1,
      '170ms..300ms crash s1',
      '400ms do s3 propose',
      '440ms cut s1<->s3',
      '500ms crash s3',
      '800ms do s1 lead',
    ],
    nodes: ['s1'],
  }),
  {
    id: 'small-quorums',
    title: 'Deliberate bug: quorums that need not intersect',
    expect:
      'Two votes choose a value, and three promises make a leader. So both sides of a partition choose values for the same slot. With four promises only one side does.',
    knobs: disjoint.knobs,
    inputs: [S1_LEADS, '1s partition s1,s2,c1 | s3,s4,s5,c2'],
    beside: { title: 'four promises', knobs: { 'servers.promiseQuorum': 4 } },
    untilSec: 5,
  },
];

export const experiments: readonly Experiment[] = [
  {
    id: 'leader-crashes',
    title: 'The leader crashes',
    expect:
      'The leader crashes while a write is on its way to the others. The next leader finds their votes and proposes that write again. No request fails.',
    inputs: [S1_LEADS, '1500ms do c1 write', '1530ms crash s1'],
    untilSec: 4,
    nodes: ['s1'],
  },
  ...rivals,
  {
    id: 'duel',
    title: 'Duelling proposers',
    expect:
      'Each of s1 and s2 starts a higher ballot before the votes of the other arrive, so nothing is ever ' +
      'chosen: a livelock. With twice the election timeout a value is chosen at once.',
    knobs: DUEL,
    inputs: RIVALS,
    beside: { title: 'timeout of 200 ms', knobs: { 's1.patienceMs': 200, 's2.patienceMs': 200 } },
    pace: SLOWLY,
    untilSec: 2,
    nodes: ['s1', 's2'],
  },
  {
    id: 'flexible',
    title: 'Two votes are enough',
    expect:
      'With four promises and two votes, writes continue while three of five servers are down. With majorities they stop.',
    knobs: flexible.knobs,
    inputs: [S1_LEADS, '1s crash s3', '1s crash s4', '1s crash s5'],
    beside: { title: 'majorities', knobs: { 'servers.promiseQuorum': 0, 'servers.voteQuorum': 0 } },
    untilSec: 4,
  },
  {
    id: 'b-without-a',
    title: 'B without A',
    expect:
      'The leader s3 is isolated and votes for x=1 (A) and x=2 (B). The others choose x=3 in the slot of A. A third leader finds the vote for B, so B is chosen without A.',
    knobs: { ...EXACT_DELAYS, ...B_WITHOUT_A.knobs },
    inputs: ['100ms do s3 lead', ...B_WITHOUT_A.inputs],
    pace: 0.7,
    untilSec: 5.5,
    nodes: ['s3'],
  },
  ...brokenRules,
];
