// @quick
import { describe, expect, it } from 'vitest';
import { differences, withFacts } from '../machine/testing/same-steps';
import { roleChart } from './index';
import { compiled, machine, type RoleEvent } from './machine';

const ROLES = ['stopped', 'follower', 'preCandidate', 'candidate', 'leader'] as const;

describe('the machine of roles', () => {
  it('[RAFT1] [MA1] the table of roles is that of XState', () => {
    const types = roleChart.edges.map(({ event }) => event);
    const events = withFacts<RoleEvent>(types, ['isMember', 'preVote', 'hasMajority']);
    expect(differences(machine, compiled, events)).toEqual([]);
  });

  it('[RAFT1] has five roles and starts stopped', () => {
    expect(roleChart.modes.map(({ id }) => id)).toEqual(ROLES);
    expect(roleChart.initial).toBe('stopped');
  });

  it('[RAFT6] only a candidate becomes leader, and only by votes', () => {
    const leading = roleChart.edges.filter(({ to, from }) => to === 'leader' && from !== to);
    expect(leading).toMatchObject([
      { from: 'candidate', event: 'voteArrives', guard: 'hasMajority', to: 'leader' },
    ]);
  });
});
