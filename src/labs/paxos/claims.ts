import type { Board } from '../../nodes/display/view';
import type { Claim, Claims, RunView } from '../../scenario/lab/types';

function isSafe(run: RunView): boolean {
  return ['paxos-one-value', 'paxos-learnt-is-chosen', 'raft-linearizable'].every((id) => run.held(id));
}

function count(run: RunView, metric: string, fromSec = 0): number {
  return Math.round(run.count(metric, fromSec, run.untilSec));
}

/** The value of each ballot on the board that has a quorum of votes, the lowest ballot first. */
function chosen(run: RunView): string[] {
  const { rows } = run.picture<Board>('board');
  return rows.flatMap(({ framed = [], values = [] }) => (framed.length > 0 ? values[0].text : [])).reverse();
}

/** The ballots with a quorum have these values, and the last proposer took so many values over. */
function endsWith(values: readonly string[], takenOver: number): Claim {
  return (run) => {
    const [found, taken] = [chosen(run), count(run, 'valuesTakenOver')];
    const ballots = found.length === 1 ? 'One ballot' : `${found.length} ballots`;
    return {
      held: isSafe(run) && found.join() === values.join() && taken === takenOver,
      says: `${ballots} chose ${[...new Set(found)].join(' and ')}, and s3 proposed ${taken > 0 ? 'the value of s1' : 'its own value'}.`,
    };
  };
}

const twoValues: Claim = (run, other) => {
  const [own, beside] = [run, other].map((view) =>
    view.held('paxos-one-value') ? 'no slot got two values' : 'one slot got two values',
  );
  return {
    held: !run.held('paxos-one-value') && isSafe(other) && chosen(other).length > 0,
    says: `In this run ${own}; in the comparison run, ${beside}.`,
  };
};

export const claims: Claims = {
  'leader-crashes': (run) => {
    const [taken, failed] = [count(run, 'valuesTakenOver', 1.5), count(run, 'errorsPerSec')];
    const later = count(run, 'requests.completed', 3);
    return {
      held: isSafe(run) && taken > 0 && failed === 0 && later > 0,
      says: `Values that the next leader adopted: ${taken}. Requests that failed: ${failed}; that succeeded from 3 s on: ${later}. ${isSafe(run) ? 'Every invariant held' : 'An invariant was violated'}.`,
    };
  },
  'chosen-first': endsWith(['apple', 'apple'], 1),
  'vote-seen': endsWith(['apple'], 1),
  'vote-unseen': endsWith(['plum'], 0),
  duel: (run, other) => {
    const [own, beside] = [run, other].map(
      (view) => `${count(view, 'ballotsStarted')} ballots chose ${chosen(view).at(0) ?? 'nothing'}`,
    );
    return {
      held: chosen(run).length === 0 && count(run, 'ballotsStarted') > 30 && chosen(other).length > 0,
      says: `${own}; in the comparison run, ${beside}.`,
    };
  },
  flexible: (run, other) => {
    const [own, beside] = [run, other].map((view) => count(view, 'requests.completed', 1.2));
    return {
      held: isSafe(run) && own > 5 && beside === 0,
      says: `With three servers down, ${own} requests succeeded; in the comparison run, ${beside}.`,
    };
  },
  'b-without-a': (run) => {
    const log = [...new Set(chosen(run))].join(', ');
    return { held: isSafe(run) && log === 'x=3, x=2', says: `The chosen values are ${log}.` };
  },
  'forgets-vote': twoValues,
  'forgets-promise': twoValues,
  'keeps-old-promise': twoValues,
  'any-value': twoValues,
  'small-quorums': twoValues,
};
