import type { Variant, Variants } from '../../scenario/lab/variants';

const code = ['countPromise', 'countVote'];

export const SPLIT = ['0s partition $leader,$1,c1 | $2,$3,$4,c2'];

const majority: Variant = {
  id: 'majority-quorums',
  title: 'Majority quorums',
  summary: 'Both phases need a majority, and any two majorities share a server.',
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
  title: 'Disjoint quorums',
  summary:
    'A deliberate bug: two votes choose a value, and a new leader may ask only the other three servers.',
  ...ofFiveServers(3, 2),
  code,
};

export const flexible: Variant = {
  id: 'flexible-quorums',
  title: 'Flexible quorums',
  summary:
    'Two votes choose a value, and a new leader asks four of five servers, so it meets one of the two.',
  keywords: ['Flexible Paxos'],
  ...ofFiveServers(4, 2),
  fault: { button: 'Crash three followers', inputs: ['0s crash $1', '0s crash $2', '0s crash $3'] },
  code,
};

export const variants: Variants = {
  title: 'Quorums',
  fault: { button: 'Partition two from three', inputs: SPLIT },
  list: [majority, disjoint, flexible],
};
