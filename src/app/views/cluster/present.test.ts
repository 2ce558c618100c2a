/** Under random faults, what is shown of a cluster's members follows from their present state. */
import { expect, it } from 'vitest';
import { stateOf } from '../../../kernel/node/kinds';
import type { Simulation } from '../../../kernel/simulation';
import { randomFaults, type Pick } from '../../../labs/testing/listening';
import { openLab } from '../../../labs/testing/open-lab';
import { sessionOf } from '../../../labs/testing/runs';
import { PBFT_REPLICA } from '../../../nodes/pbft/kinds';
import { params } from '../../../nodes/pbft/pbft-replica/params';
import { summary } from '../../../nodes/pbft/pbft-replica/summary';
import { randomOf } from '../../../nodes/raft/raft-server/testing/schedules';
import type { Board, Election, Membership, ReplicatedLog } from '../../../nodes/display/view';
import { snapshotNode } from '../../../run/cards/summaries';
import { valueText } from '../../../scenario/text/wording';
import { runViewOf } from '../../../run/metrics/view';
import { buildBoardTable } from '../../../drawing/views/board/layout';
import { stallSecOf, withoutOldDecisions } from '../../../drawing/views/board/stall';
import { isElecting, leaderOf, logsOf } from '../../../drawing/views/log-grid/logs';
import { memberOf, staleLeaders } from './members';

async function forEachMoment(
  labId: string,
  ids: readonly string[],
  inputs: readonly string[],
  check: (sim: Simulation) => void,
): Promise<void> {
  const { lab } = await openLab(labId);
  for (let seed = 1; seed <= 12; seed++) {
    const random = randomOf(seed);
    const pick: Pick = (options) => options[Math.floor(random() * options.length)];
    const session = sessionOf(lab, { seed, inputs: [...inputs, ...randomFaults(pick, lab, ids)] });
    for (let us = 100_000; us <= 4e6; us += 100_000) {
      session.advance(us);
      check(session.sim);
    }
  }
}

it.each(['zab', 'raft'])('%s shows no votes of an election that has had its leader', async (labId) => {
  const ids = ['s1', 's2', 's3', 's4', 's5'];
  const seen = new Set<string>();
  await forEachMoment(labId, ids, ['1500ms crash s5'], (sim) => {
    const nodes = ids.map((id) => sim.node(id));
    const ask = { from: null, count: 1 };
    const logs = logsOf(
      nodes.map((node) => snapshotNode<ReplicatedLog>(sim, node, { name: 'replicated-log', ask })),
    );
    const election = snapshotNode<Election>(sim, nodes[0], { name: 'election', ask: ids }).picture;
    const hasHadLeader = election?.counts.some(({ says }) => /and (leads|led) /.test(says[1]));
    if (isElecting(logs, election)) seen.add(hasHadLeader ? 'old votes' : 'votes');
    else if (hasHadLeader && !leaderOf(logs)) seen.add('no votes after the leader is gone');
  });
  expect(seen).toEqual(new Set(['votes', 'no votes after the leader is gone']));
});

it('PBFT marks a replica that has equivocated as faulty in every role, and no setting calls it honest', async () => {
  const roles = new Set<string>();
  await forEachMoment('pbft', ['r1', 'r2', 'r3', 'r4'], ['50ms do r1 lie'], (sim) => {
    const state = stateOf(sim.node('r1'), PBFT_REPLICA);
    if (!state?.durable.hasLied) return;
    roles.add(state.role);
    expect(summary(state).chip?.tone).toBe('bad');
    expect(valueText(params.behaviour, state.settings.behaviour)).not.toMatch(/honest/i);
  });
  expect(roles).toEqual(new Set(['primary', 'changing', 'backup']));
});

it.each([
  ['pbft', ['r1', 'r2', 'r3', 'r4']],
  ['paxos', ['s1', 's2', 's3', 's4', 's5']],
])('the board of %s shows decisions only while clients get answers', async (labId, ids) => {
  const { lab } = await openLab(labId);
  const outage = ids.slice(2).flatMap((id) => [`2s crash ${id}`, `5s restart ${id}`]);
  const session = sessionOf(lab, { inputs: outage });
  const hasDecisionAt = (sec: number): boolean => {
    session.advance(sec * 1e6);
    const picture = runViewOf(session).picture<Board>('board');
    const table = buildBoardTable([{ id: '', up: true, picture }]);
    const rows = table ? withoutOldDecisions(table, stallSecOf(table, sec * 1e6)).rows : [];
    expect(rows).not.toEqual([]);
    return rows.some(({ edge }) => edge?.tone === 'good');
  };
  expect([1, 2, 3.5, 5, 15].map(hasDecisionAt)).toEqual([true, true, false, false, true]);
});

it('of two Paxos leaders without traffic, the one in the minority is stale', async () => {
  const session = sessionOf((await openLab('paxos')).lab, {
    inputs: ['1s crash c1', '1s crash c2', '2s partition s4,s5 | s1,s2,s3'],
  });
  const leadersAt = (sec: number): { all: number; stale: string[] } => {
    session.advance(sec * 1e6);
    const members = ['s1', 's2', 's3', 's4', 's5'].map((id) =>
      memberOf(
        snapshotNode<Membership>(session.sim, session.sim.node(id), { name: 'membership', ask: null }),
      ),
    );
    return { all: members.filter(({ mode }) => mode?.id === 'leader').length, stale: staleLeaders(members) };
  };
  expect(leadersAt(1.9)).toEqual({ all: 1, stale: [] });
  expect(leadersAt(5)).toEqual({ all: 2, stale: ['s4'] });
});
