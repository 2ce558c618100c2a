/** Experiments with deliberate errors. Each switch breaks one rule of the protocol, which breaks an invariant. */
import type { Experiment } from '../../scenario/lab/types';
import { NO_TIMEOUTS, S1_LEADS } from './setups';
import { quorumOfTwo } from './variants';

/** Cuts the links from a server to others. */
function mute(times: string, from: string, to: readonly string[]): string[] {
  return to.map((id) => `${times} cut ${from}->${id}`);
}

export const brokenRules: readonly Experiment[] = [
  {
    id: 'votes-twice',
    title: 'Deliberate bug: vote twice',
    expect:
      'Two servers become candidates at the same moment. s4 and s5 vote for both, so one term has two leaders. With one vote per term it has at most one.',
    knobs: { 'servers.votesTwice': true },
    inputs: [S1_LEADS, '1200ms crash s1', '1250ms do s2 forceTimeout', '1250ms do s3 forceTimeout'],
    beside: { title: 'one vote per term', knobs: { 'servers.votesTwice': false } },
    untilSec: 4,
    nodes: ['s2', 's3'],
  },
  {
    id: 'ignores-logs',
    title: 'Deliberate bug: no log check on votes',
    expect:
      'Server s5 missed two seconds of writes and is elected all the same: the leader lacks committed entries. With the log check no server votes for s5.',
    knobs: { 'servers.ignoresLogs': true },
    inputs: [S1_LEADS, '1200ms..3200ms isolate s5'],
    beside: { title: 'with the check', knobs: { 'servers.ignoresLogs': false } },
    untilSec: 5,
    nodes: ['s5'],
  },
  {
    id: 'figure-8',
    title: 'Figure 8: commit entries of old terms by counting',
    expect:
      'When s1 commits an entry of an old term by counting replicas, s5 can overwrite it. In correct Raft, s1 commits nothing before an entry of its own term is on a majority.',
    knobs: {
      ...NO_TIMEOUTS,
      'servers.noOp': false,
      'servers.countsOldTerms': true,
      'clients.sessions': 0,
      'clients.attemptTimeoutMs': 200,
      'clients.giveUpAfterMs': 200,
      'c1.to': 's1',
      'c2.to': 's5',
    },
    inputs: [
      // (a) s1 leads and has an entry committed. It leads again, and copies the next entry to s2 only.
      S1_LEADS,
      '300ms do c1 write',
      '600ms..650ms crash s1',
      '700ms do s1 forceTimeout',
      ...mute('900ms..1450ms', 's1', ['s3', 's4', 's5']),
      '1s do c1 write',
      '1300ms..2400ms crash s1',
      // (b) s3 and s4 elect s5. It takes an entry and sends it to no server.
      '1500ms do s5 forceTimeout',
      ...mute('1550ms..2300ms', 's5', ['s1', 's2', 's3', 's4']),
      '1700ms do c2 write',
      '2s..3800ms crash s5',
      // (c) s1 is elected again, at the second attempt, and copies its old entry to s3.
      '2500ms do s1 forceTimeout',
      '2700ms do s1 forceTimeout',
      ...mute('2750ms..3700ms', 's1', ['s4']),
      '3500ms crash s1',
      // (d) s5 is elected, at the second attempt, and overwrites the entry.
      '3900ms do s5 forceTimeout',
      '4100ms do s5 forceTimeout',
      '4500ms do c2 write',
    ],
    beside: { title: 'correct protocol', knobs: { 'servers.countsOldTerms': false } },
    untilSec: 6,
    nodes: ['s1', 's5'],
  },
  {
    id: 'half-is-enough',
    title: 'Deliberate bug: half is a majority',
    expect:
      'Two of five servers keep committing without the other three, so the two sides apply different entries. With a true majority only the three commit.',
    knobs: quorumOfTwo.knobs,
    inputs: [S1_LEADS, '1200ms..3200ms partition s1,s2,c1 | s3,s4,s5,c2'],
    beside: { title: 'three of five', knobs: { 'servers.halfIsEnough': false } },
    untilSec: 5,
  },
  {
    id: 'loses-disk',
    title: 'Deliberate bug: restart without disk',
    expect:
      'Three servers had the newest entries. Two of them lose them in a restart and elect a server that never had them, so committed writes are lost. With a disk none is lost.',
    knobs: { 'servers.losesDisk': true },
    inputs: [
      S1_LEADS,
      '1200ms..2500ms isolate s4',
      '1200ms..2500ms isolate s5',
      '2400ms crash s1',
      '2400ms..2500ms crash s2',
      '2400ms..2500ms crash s3',
    ],
    beside: { title: 'with a disk', knobs: { 'servers.losesDisk': false } },
    untilSec: 5,
    nodes: ['s2', 's3'],
  },
  {
    id: 'puts-off',
    title: 'Deliberate bug: every vote request resets the election timer',
    expect:
      'Server s5 missed entries and cannot win, but its vote requests keep resetting the timers of the others: there is no leader within ten timeouts. In correct Raft another server soon becomes a candidate and wins.',
    knobs: {
      'servers.electionTimeoutMinMs': 500,
      's5.electionTimeoutMinMs': 300,
      's5.electionTimeoutMaxMs': 350,
      'servers.putsOffForEveryone': true,
    },
    inputs: [S1_LEADS, '800ms..2s isolate s5', '1990ms crash s1'],
    beside: { title: 'correct protocol', knobs: { 'servers.putsOffForEveryone': false } },
    pace: 0.4,
    untilSec: 10,
    nodes: ['s5'],
  },
  {
    id: 'changes-too-early',
    title: 'Deliberate bug: change membership too early',
    expect:
      'Leader s1 adds s5, while s2, leader of a later term, removes s1. Both commit, with two majorities that have no server in common. In correct Raft s2 has to wait and cannot remove s1.',
    knobs: {
      ...NO_TIMEOUTS,
      'servers.present': 4,
      'servers.membership': 'single',
      'servers.changesTooEarly': true,
      'clients.sessions': 0,
    },
    inputs: [
      S1_LEADS,
      '500ms join s5',
      ...mute('600ms..2s', 's1', ['s2', 's3', 's4']),
      '700ms do s1 addMember s5',
      // s3 and s4 elect s2. After that s4 receives nothing from s2.
      '1s do s2 forceTimeout',
      ...mute('1050ms..4s', 's2', ['s1', 's4', 's5']),
      '1300ms do s2 removeMember s1',
      '1800ms..1900ms crash s1',
      ...mute('1900ms..4s', 's3', ['s1', 's4', 's5']),
      '2100ms do s1 forceTimeout',
    ],
    beside: { title: 'correct protocol', knobs: { 'servers.changesTooEarly': false } },
    needsSeed: 'The messages of two leaders must arrive in one exact order.',
    untilSec: 4,
    nodes: ['s1', 's2'],
  },
  {
    id: 'forgets-sessions',
    title: 'Deliberate bug: forget sessions',
    expect:
      'For a second c1 gets no responses, so it retries its commands, and they are applied again. With sessions each command is applied once.',
    knobs: {
      'servers.forgetsSessions': true,
      'clients.attemptTimeoutMs': 200,
      'clients.thinkTimeMs': 100,
      'c1.writeRatio': 1,
    },
    inputs: [S1_LEADS, '1200ms..2200ms cut s1->c1'],
    beside: { title: 'with sessions', knobs: { 'servers.forgetsSessions': false } },
    untilSec: 4,
    nodes: ['c1'],
  },
];
