/** The tally of a Raft candidate tells a vote that is given from one that is only asked for. */
import { expect, it } from 'vitest';
import { openLab } from '../../labs/testing/open-lab';
import { sessionOf } from '../../labs/testing/runs';
import { RAFT_SERVER } from '../../nodes/raft/kinds';
import { electionOf } from '../../nodes/raft/raft-server/votes';

it.each([1, 2, 3])(
  'a seat is only asked exactly while its server has not voted, with seed %i',
  async (seed) => {
    const session = sessionOf((await openLab('raft')).lab, { seed });
    const states = new Set<string>();
    for (let us = 0; us < 1_000_000; us += 1000) {
      session.advance(us);
      const { world } = session.sim;
      const ids = world.nodes.flatMap(({ id, kind, present }) => (kind === RAFT_SERVER && present ? id : []));
      const { counts, voters } = electionOf(world, ids);
      for (const { candidate, seats } of counts)
        for (const { id, state } of seats) {
          const answers = voters.find((voter) => voter.id === id)?.answers ?? [];
          expect(answers.some(({ isYes, to }) => isYes && to.includes(candidate))).toBe(state !== 'asked');
          states.add(state);
        }
    }
    expect([...states]).toEqual(expect.arrayContaining(['asked', 'awaited', 'counted']));
  },
);
