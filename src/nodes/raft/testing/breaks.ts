/** Runs in which the invariants of this module break. */
import { invariant } from '../invariants/raft-leader-append-only';
import { searchSchedules } from './invariants';
import type { Breaks } from '../../testing/breaks';

export const breaks: Breaks = {
  'raft-committed-survives': { lab: 'raft', experiment: 'figure-8' },
  'raft-election-safety': { lab: 'raft', experiment: 'votes-twice' },
  'raft-exactly-once': { lab: 'raft', experiment: 'half-is-enough' },
  'raft-leader-append-only': () =>
    searchSchedules(invariant, { votesTwice: true }, { from: 130, to: 160 }).seed > 0,
  'raft-leader-completeness': { lab: 'raft', experiment: 'changes-too-early' },
  'raft-leader-in-time': { lab: 'raft', experiment: 'narrow-timeouts' },
  'raft-linearizable': { lab: 'raft', experiment: 'stale-read' },
  'raft-log-matching': { lab: 'raft', experiment: 'votes-twice' },
  'raft-reads-are-fresh': { lab: 'raft', experiment: 'stale-read' },
  'raft-state-machine-safety': { lab: 'raft', experiment: 'changes-too-early' },
};
