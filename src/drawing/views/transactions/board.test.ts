import { describe, expect, it } from 'vitest';
import type { OpenTransaction, Transactions } from '../../../nodes/commit/view';
import { nodeSnapshot } from '../../../app/views/cluster/testing/node-snapshot';
import { boardOf, outcomeOf } from './board';

const nothing = { transactions: [], ended: [], log: [], locks: [] };
const open = (id: number, mode: OpenTransaction['mode'], blocked = false): OpenTransaction => ({
  id,
  row: 4,
  mode,
  sinceUs: id * 1000,
  blocked,
});

describe('the board', () => {
  it('is empty where nobody tells of transactions', () => {
    expect(boardOf([nodeSnapshot<Transactions>('web', null)])).toBeNull();
  });

  it('shows who holds a lock, in doubt or not, and who waits behind', () => {
    const board = boardOf([
      nodeSnapshot<Transactions>('hotel', {
        ...nothing,
        role: 'participant',
        transactions: [open(3, 'prepared', true), open(5, 'working')],
        locks: [
          { row: 4, holder: 3, waiting: [-1, -2, 5, -3] },
          { row: 1, holder: 0, waiting: [] },
          { row: 2, holder: -4, waiting: [] },
        ],
      }),
      nodeSnapshot<Transactions>('coordinator', {
        ...nothing,
        role: 'coordinator',
        transactions: [open(5, 'asking')],
      }),
    ]);
    expect(board?.nodes.map(({ id }) => id)).toEqual(['coordinator', 'hotel']);
    expect(board?.locks.map(({ row, cells }) => [row, cells[0]?.map(({ name }) => name)])).toEqual([
      [1, []],
      [2, ['guest']],
      [4, ['trip 3', 'guests', 'trip 5', 'guest']],
    ]);
    expect(board?.locks[2]?.cells[0]?.map(({ count }) => count)).toEqual([1, 2, 1, 1]);
    expect(board?.locks[2]?.cells[0]?.[0]?.standing).toBe('blocked');
    expect(board?.transactions.map(({ id, cells }) => [id, ...cells.map(({ says }) => says)])).toEqual([
      [3, 'no decision', 'voted yes, waits'],
      [5, 'requests votes', 'waits for lock'],
    ]);
  });

  it('has the followed transaction on top, however old it is', () => {
    const transactions = Array.from({ length: 50 }, (_, i) => open(i + 1, 'prepared', i === 7));
    const board = boardOf(
      [nodeSnapshot<Transactions>('car', { ...nothing, role: 'participant', transactions })],
      2,
    );
    expect(board?.transactions.slice(0, 3).map(({ id }) => id)).toEqual([2, 8, 50]);
  });

  it('knows what a participant that is down has promised', () => {
    const ended = [{ transaction: 1, committed: true, row: 0, atUs: 50 }];
    const log = [
      { transaction: 1, record: 'committed', row: 0, atUs: 40 } as const,
      { transaction: 2, record: 'prepared', row: 3, atUs: 60 } as const,
    ];
    const board = boardOf([
      nodeSnapshot<Transactions>('car', { ...nothing, role: 'participant', ended, log }, { up: false }),
    ]);
    expect(board?.transactions.map(outcomeOf)).toEqual(['under way', 'all booked']);
    expect(board?.participants).toEqual([{ id: 'car', up: false }]);
    expect(board?.transactions).toEqual([
      {
        id: 2,
        row: 3,
        atUs: 60,
        blockedSinceUs: 60,
        isOnlyOnDisk: true,
        cells: [{ standing: 'blocked', says: 'voted yes' }],
      },
      { id: 1, row: 0, atUs: 50, cells: [{ standing: 'committed', says: 'committed' }] },
    ]);
  });
});

it.each([
  { fates: [], says: 'decided, not sent', isBlocked: true },
  { fates: ['on-its-way'], says: 'committed', isBlocked: false },
  { fates: ['lost'], says: 'committed', isBlocked: true },
] as const)('says $says of a crashed coordinator whose commits are $fates', ({ fates, says, isBlocked }) => {
  const hops = fates.map(
    (fate) => ({ from: 'coordinator', to: 'hotel', says: 'commit', atUs: 0, fate }) as const,
  );
  const coordinator = nodeSnapshot<Transactions>('coordinator', {
    ...nothing,
    role: 'coordinator',
    ended: [{ transaction: 3, committed: true, row: 4, atUs: 0 }],
    hops: [[3, hops]],
  });
  const hotel = nodeSnapshot<Transactions>('hotel', {
    ...nothing,
    role: 'participant',
    transactions: [open(3, 'prepared')],
  });
  const trip = boardOf([{ ...coordinator, up: false }, hotel])?.transactions[0];
  expect([trip?.cells[0]?.says, trip?.blockedSinceUs !== undefined]).toEqual([says, isBlocked]);
});
