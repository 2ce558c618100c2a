import { expect, it } from 'vitest';
import { openLab } from '../../../labs/testing/open-lab';
import { sessionOf } from '../../../labs/testing/runs';
import type { Transactions } from '../../../nodes/commit/view';
import { snapshotNode } from '../../../run/cards/summaries';
import { boardOf, outcomeOf, type Board } from '../../../drawing/views/transactions/board';
import { nextListing, withoutOldTrips, type Listing } from './listing';

/** The listing four times a second, from second 10 to second 20. */
async function play(inputs: string[], isPointedAt = false): Promise<{ board: Board; listing: Listing }[]> {
  const session = sessionOf((await openLab('two-phase-commit')).lab, { inputs });
  const shown: { board: Board; listing: Listing }[] = [];
  for (let sec = 10; sec <= 20; sec += 0.25) {
    session.advance(sec * 1e6);
    const { sim } = session;
    const request = { name: 'transactions', ask: null } as const;
    const board = boardOf(sim.world.nodes.map((node) => snapshotNode<Transactions>(sim, node, request)));
    if (board)
      shown.push({ board, listing: nextListing(shown.at(-1)?.listing ?? null, board, sec, isPointedAt) });
  }
  return shown;
}

const ordersOf = (shown: { listing: Listing }[]): Set<string> =>
  new Set(shown.map(({ listing }) => listing.rows.map(({ id }) => id).join()));

it('renews the list and the drawn trip every two seconds, and lists the present outcomes', async () => {
  const shown = await play([]);
  expect(ordersOf(shown).size).toBe(6);
  expect(new Set(shown.map(({ listing }) => listing.drawn?.id)).size).toBe(6);
  for (const { board, listing } of shown)
    for (const row of listing.rows)
      expect(outcomeOf(row)).toBe(outcomeOf(board.transactions.find(({ id }) => id === row.id) ?? row));
});

it('lists the drawn trip during a spike too, and draws another at most once a second', async () => {
  const listings = (await play(['11s spike trips 10x 5s'])).map(({ listing }) => listing);
  for (const { rows, drawn } of listings) expect(rows.map(({ id }) => id)).toContain(drawn?.id);
  const changes = listings.flatMap(({ drawn }, i) => (drawn?.id === listings[i - 1]?.drawn?.id ? [] : i));
  for (const [i, at] of changes.slice(1).entries()) expect(at - changes[i]).toBeGreaterThanOrEqual(4);
});

it('moves no row while the pointer is on the list', async () => {
  expect(ordersOf(await play(['13s crash coordinator'], true)).size).toBe(1);
});

it('draws and lists a blocked trip at once', async () => {
  const blocked = (await play(['12.3s set coordinator.crashAt afterPrepare'])).filter(({ board }) =>
    board.transactions.some(({ blockedSinceUs }) => blockedSinceUs !== undefined),
  );
  expect(blocked).not.toEqual([]);
  for (const { listing } of blocked)
    expect(listing.rows.find(({ id }) => id === listing.drawn?.id)?.blockedSinceUs).toBeDefined();
});

it('lists no booked trip during an outage, but keeps those that are blocked', async () => {
  const outcomesAtEnd = async (inputs: string[]): Promise<string[]> =>
    (await play(inputs))
      .slice(-1)
      .flatMap(({ board }) => withoutOldTrips(board, 18e6, null).transactions)
      .map((trip) => (trip.blockedSinceUs === undefined ? outcomeOf(trip) : 'blocked'));
  expect(await outcomesAtEnd([])).toContain('all booked');
  expect(await outcomesAtEnd(['12s crash trips'])).toEqual([]);
  const stalled = await outcomesAtEnd(['12s crash coordinator']);
  expect(stalled).toContain('blocked');
  expect(stalled).not.toContain('all booked');
});
