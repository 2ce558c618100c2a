/** Raft, Multi-Paxos and Zab with the same clients, links and faults. The labs of all three offer it in *Compare*. */
import type { SideBySide } from '../scenario/lab/types';
import { bWithoutA } from './b-without-a';
import { clusterOf } from './clusters';

const B_WITHOUT_A = bWithoutA(10);
const SERVERS = ['s1', 's2', 's3', 's4', 's5'];

/** Zab elects the last server by itself. In the others an action makes that server the first leader. */
function system(
  title: string,
  usedBy: string,
  kind: string,
  params: Record<string, number>,
  leadAction?: string,
) {
  const { nodes, links } = clusterOf(
    { kind, group: 'servers', ids: SERVERS, present: 5, latencyMs: 30, params: { ...params, diskMs: 0 } },
    {
      kind: 'raft-client',
      latencyMs: 20,
      params: { sessions: 0, thinkTimeMs: 100, writeRatio: 1, casRatio: 0, giveUpAfterMs: 0 },
    },
  );
  // With equal delays the first server of the list would win every race.
  const varying = links.map((link) => ({ ...link, latencyShape: 'lognormal' as const, latencyCv: 0.1 }));
  return {
    title,
    usedBy,
    leadAction,
    scenario: { version: 2, title, seed: 1, pace: 1, nodes, links: varying } as const,
  };
}

export const sideBySide: SideBySide = {
  question: 'Raft, Multi-Paxos or Zab?',
  seeds: 20,
  note: 'All have the same clients and faults, five servers unless stated, and a timeout of 1 s. Raft and Multi-Paxos add up to 0.3 s at random, and Zab 0.2 s for late votes.',
  systems: [
    system(
      'Raft',
      'etcd and TiKV',
      'raft-server',
      { heartbeatIntervalMs: 200, electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 1300 },
      'forceTimeout',
    ),
    system(
      'Multi-Paxos',
      'Chubby and Spanner',
      'paxos-server',
      { heartbeatMs: 200, patienceMs: 1000, spreadMs: 300 },
      'lead',
    ),
    system('Zab', 'ZooKeeper', 'zab-server', { tickMs: 200, silentTicks: 5, settleMs: 200 }),
  ],
  rows: [
    {
      title: 'Downtime after a crash',
      help: 'The leader crashes',
      why: 'All wait for a timeout, and then elect. A new Zab leader also synchronises its followers before it serves.',
      leader: 's5',
      knobs: { 'clients.sessions': 2 },
      inputs: ['2s crash s5'],
      fromSec: 2,
      untilSec: 7,
      metric: 'requests.completed',
      reads: { as: 'pause' },
    },
    {
      title: 'Acknowledged write lost',
      help: 'The leader and one more server crash',
      why: 'Three of five servers have each acknowledged write, so a copy survives, and the new leader finds it.',
      leader: 's5',
      // The only writer swaps the value that it wrote last. That fails only when this write is gone.
      knobs: { 'c1.sessions': 1, 'c1.casRatio': 1, 'c1.keys': 1 },
      inputs: ['2s crash s5', '2s crash s4'],
      fromSec: 0,
      untilSec: 7,
      metric: 'c1.refusedSwaps',
      reads: { as: 'runs', isHarm: true },
    },
    {
      title: 'Uncommitted write kept',
      help: 'One follower has it, and the leader crashes',
      why: 'It is kept if that follower wins (Raft), is in the new quorum (Multi-Paxos), or is up (Zab).',
      leader: 's5',
      knobs: { 'clients.keys': 1, 'c1.to': 's5', 'c1.giveUpAfterMs': 1 },
      inputs: [
        ...['s2', 's3', 's4'].map((id) => `2s cut s5->${id}`),
        '2s do c1 write',
        '2.1s crash s5',
        // The swap expects no value, so it fails when the write has survived.
        '2.1s do c2 cas',
      ],
      fromSec: 2,
      untilSec: 8,
      metric: 'c2.refusedSwaps',
      reads: { as: 'runs', isHarm: false },
    },
    {
      title: 'Only the later write kept',
      help: 'Three servers; an isolated leader gets two writes',
      why: 'Multi-Paxos decides each slot separately. Raft and Zab keep an entry only with all that precede it.',
      leader: 's3',
      knobs: B_WITHOUT_A.knobs,
      // The swap expects C, so it fails when B was applied after C.
      inputs: [...B_WITHOUT_A.inputs, '10s do c2 cas'],
      fromSec: 10,
      untilSec: 18,
      metric: 'c2.refusedSwaps',
      reads: { as: 'runs', isHarm: true },
    },
    {
      title: 'Messages per write',
      help: 'Between servers, without heartbeats',
      why: 'Each of four followers gets the write and acknowledges it. Zab sends the commit as a third message.',
      leader: 's5',
      knobs: { 'c1.to': 's5' },
      inputs: ['2.2s do c1 write'],
      fromSec: 1,
      untilSec: 3,
      metric: 'serverMessages',
      reads: { as: 'rise' },
    },
  ],
};
