/** Runs in which the invariants of this module break. */
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'paxos-learnt-is-chosen': { lab: 'paxos', experiment: 'forgets-vote' },
  'paxos-one-value': { lab: 'paxos', experiment: 'forgets-vote' },
};
