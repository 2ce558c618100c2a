import type { Variant, Variants } from '../../scenario/lab/variants';
import { FLEXIBLE_PAXOS, PARTITION, situations } from './situations';

const TAKADA = {
  title: 'Takada: Distributed Systems for Fun and Profit, chapter 2',
  url: 'https://github.com/mixu/distsysbook/blob/4c86e54b1e60/input/2_abstractions.md',
};

const code = ['countPromise', 'countVote'];

const majority: Variant = {
  id: 'majority-quorums',
  title: 'Majority quorums',
  summary: 'Both phases need a majority, and any two majorities share a server.',
  brief: 'Three of five elect and commit.',
  chooseWhen: { says: 'any minority may fail, even the leader', source: TAKADA },
  usual: FLEXIBLE_PAXOS,
  knobs: {},
  when: { 'servers.promiseQuorum': 0, 'servers.voteQuorum': 0 },
};

/** Whether quorums of these sizes overlap depends on the size of the cluster. */
function ofFiveServers(promises: number, votes: number): Pick<Variant, 'knobs' | 'when'> {
  const knobs = { 'servers.promiseQuorum': promises, 'servers.voteQuorum': votes };
  return { knobs, when: { ...knobs, 'servers.present': 5 } };
}

export const disjoint: Variant = {
  id: 'disjoint-quorums',
  title: 'Disjoint (3 elect, 2 commit)',
  summary:
    'A deliberate bug: two votes choose a value, and a new leader may ask only the other three servers.',
  brief: 'Of five, three elect, two commit.',
  exception: { kind: 'bug', says: 'Its two quorums need not overlap.' },
  keywords: ['disjoint quorums'],
  ...ofFiveServers(3, 2),
  code,
};

export const flexible: Variant = {
  id: 'flexible-quorums',
  title: 'Flexible (4 elect, 2 commit)',
  summary:
    'Two votes choose a value, and a new leader asks four of five servers, so it meets one of the two.',
  brief: 'Of five, four elect, two commit.',
  chooseWhen: { says: 'commit speed matters more than failover', source: FLEXIBLE_PAXOS },
  keywords: ['Flexible Paxos', 'flexible quorums'],
  ...ofFiveServers(4, 2),
  fault: { button: 'Crash three followers', inputs: ['0s crash $1', '0s crash $2', '0s crash $3'] },
  code,
};

export const variants: Variants = {
  title: 'Quorums',
  question: 'Of five servers, how many should elect and commit?',
  situations,
  fault: { button: 'Partition two from three', inputs: PARTITION },
  list: [majority, disjoint, flexible],
};
