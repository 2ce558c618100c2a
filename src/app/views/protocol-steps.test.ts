/** Where the steps of the protocols pause, the data behind the marks shows what the narration claims. */
import { expect, it } from 'vitest';
import type { Transactions } from '../../nodes/commit/view';
import type { Board, Clash } from '../../nodes/display/view';
import { snapshotNode } from '../../run/cards/summaries';
import { runViewOf } from '../../run/metrics/view';
import type { Session } from '../../run/session';
import { pausedStep, stepStartsOf } from '../../drawing/widgets/testing/steps';
import { valueArrowMarks } from '../../drawing/views/board/value-arrows';
import { layOutBoard, reorderTable } from '../../drawing/views/board/layout';
import { boardOf, outcomeOf } from '../../drawing/views/transactions/board';
import { terminationOutcomeOf, roundsOf, chooseTransaction } from '../../drawing/views/transactions/trip';

const PRESSES = stepStartsOf(7);

const clashesOf = ({ sim }: Session) =>
  sim.world.nodes.flatMap(
    (node) => snapshotNode<Clash>(sim, node, { name: 'clash', ask: null }).picture ?? [],
  );

it.each([...PRESSES, { seed: 7, atSec: 0.8 }])(
  'Raft: two clients are told different writes for one place, %o',
  async (press) => {
    const [one, other] = clashesOf((await pausedStep('raft', 2, press)).session);
    expect(one.at).toBe(other.at);
    expect([one.told?.client, other.told?.client].sort()).toEqual(['c1', 'c2']);
    expect(one.told?.write).not.toBe(other.told?.write);
  },
);

it.each(PRESSES)('Zab: the follower has as many wrong entries as the chart counts, %o', async (press) => {
  const { session } = await pausedStep('zab', 2, press);
  const [{ skipped }] = clashesOf(session);
  expect(skipped?.count).toBe(runViewOf(session).count('conflicts'));
  expect(skipped?.early).not.toBe(skipped?.late);
});

it.each(PRESSES)(
  'two-phase commit: the shown trip is blocked, ended by the peers, and then costs a round, %o',
  async (press) => {
    const [broken, cured, paid] = await Promise.all(
      [0, 1, 2].map(async (index) => {
        const { sim } = (await pausedStep('two-phase-commit', index, press)).session;
        const ask = { name: 'transactions', ask: null } as const;
        const board = boardOf(sim.world.nodes.map((node) => snapshotNode<Transactions>(sim, node, ask)));
        const trip = board && chooseTransaction(board);
        if (!board || !trip) throw new Error('No trip is shown.');
        const rounds = roundsOf(board, trip);
        return {
          trip,
          rounds,
          answer: terminationOutcomeOf(rounds[rounds.length - 1], board.hasPreCommit).says,
        };
      }),
    );
    expect(cured.trip.id).toBe(broken.trip.id);
    const [votes, same] = [broken, cured].map(({ rounds }) =>
      rounds[0].hops.map(({ says, fate }) => `${says} ${String(fate)}`),
    );
    expect(same).toEqual(votes);
    expect(broken.answer).toBe('No peer knows, so all must wait');
    expect(cured.answer).toMatch(
      outcomeOf(cured.trip) === 'all booked' ? /commit is safe$/ : /abort is safe$|knows the outcome$/,
    );
    expect(cured.trip.blockedSinceUs).toBeUndefined();
    expect(cured.rounds.map(({ id }) => id)).toEqual(['vote', 'pre', 'decide', 'ask']);
    expect(paid.rounds.map(({ id, hops }) => `${id} ${hops.length}`)).toEqual([
      'vote 6',
      'pre 6',
      'decide 6',
    ]);
  },
);

it.each(PRESSES)(
  'PBFT: a committed request has a quorum in both rounds, and only the last step has two, %o',
  async (press) => {
    for (const [index, winners] of [
      [0, 1],
      [2, 2],
    ]) {
      const { rows } = runViewOf((await pausedStep('pbft', index, press)).session).picture<Board>('board');
      const committed = rows.filter(({ edge }) => edge?.text === 'committed');
      expect(committed.filter(({ remark }) => remark === 'rival')).toHaveLength(winners);
      for (const { marks, needs } of committed.flatMap(({ rounds = [] }) => rounds))
        expect(marks.replaceAll(' ', '').length).toBeGreaterThanOrEqual(needs);
    }
  },
);

it.each(PRESSES)(
  'Paxos: an arrow leads from the answers to the new leader into its proposal, %o',
  async (press) => {
    for (const index of [0, 2]) {
      const { frame, rows } = runViewOf((await pausedStep('paxos', index, press)).session).picture<Board>(
        'board',
      );
      if (!frame) throw new Error('The board has no frame.');
      const table = reorderTable({ frame, rows }, []);
      expect(valueArrowMarks(table, layOutBoard(table, 1216, 380))).not.toEqual([]);
      if (index === 2)
        expect(frame.verdict?.text).toMatch(/got two values: .+ and .+\. No server voted on both/);
    }
  },
);

it.each(PRESSES)(
  'gossip: at one moment m7 is declared dead, or only suspected with time left, %o',
  async (press) => {
    const [broken, cured] = await Promise.all(
      [0, 1].map(async (index) => {
        const { details } = await pausedStep('gossip', index, press);
        const [{ lines }] = Object.values(details.cards).flatMap(
          (card) => card?.widgets.flatMap((one) => (one.is === 'circle' ? [one] : [])) ?? [],
        );
        return { nowUs: details.nowUs, lines };
      }),
    );
    expect(cured.nowUs).toBe(broken.nowUs);
    expect(broken.lines.some(({ tone }) => tone === 'hurts')).toBe(true);
    expect(cured.lines[0].says).toBe('m7 is alive, only paused');
    expect(cured.lines.filter(({ tone }) => tone === 'hurts')).toEqual([]);
    expect(cured.lines.find(({ left }) => left !== undefined)?.left).toBeGreaterThan(0);
  },
);
