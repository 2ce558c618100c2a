// @quick
import { describe, expect, it } from 'vitest';
import { acquire, createLockTable, lockAt, renew, unlock } from './index';

const TTL = 100;

describe('a lock table', () => {
  it('[LE1] grants a free lock, and one whose time is over, each with the next token', () => {
    const table = createLockTable();
    expect(acquire(table, 'a', 'one', TTL, 0)).toEqual({ granted: true, token: 1, owner: 'one' });
    expect(acquire(table, 'b', 'two', TTL, 0)).toEqual({ granted: true, token: 2, owner: 'two' });
    expect(acquire(table, 'a', 'two', TTL, 99)).toEqual({ granted: false, token: 0, owner: 'one' });
    expect(acquire(table, 'a', 'two', TTL, 100)).toEqual({ granted: true, token: 3, owner: 'two' });
  });

  it('[LE2] grants its owner the same again, for a full time', () => {
    const table = createLockTable();
    acquire(table, 'a', 'one', TTL, 0);
    expect(acquire(table, 'a', 'one', TTL, 60)).toEqual({ granted: true, token: 1, owner: 'one' });
    expect(lockAt(table, 'a', 159)?.owner).toBe('one');
    expect(lockAt(table, 'a', 160)).toBeNull();
  });

  it('[LE3] renews for the owner, and only what lasts', () => {
    const table = createLockTable();
    acquire(table, 'a', 'one', TTL, 0);
    expect(renew(table, 'a', 'two', TTL, 50)).toEqual({ granted: false, token: 0, owner: 'one' });
    expect(renew(table, 'a', 'one', TTL, 50).granted).toBe(true);
    expect(lockAt(table, 'a', 149)).not.toBeNull();
    expect(renew(table, 'a', 'one', TTL, 150)).toEqual({ granted: false, token: 0, owner: '' });
  });

  it('[LE4] is freed by its owner, and by anybody who does not say who it is', () => {
    const table = createLockTable();
    acquire(table, 'a', 'one', TTL, 0);
    expect(unlock(table, 'a', 'two', 1)).toBeNull();
    expect(unlock(table, 'a', '', 1)?.owner).toBe('one');
    expect(unlock(table, 'a', '', 1)).toBeNull();
    acquire(table, 'a', 'two', TTL, 2);
    expect(unlock(table, 'a', 'two', 3)?.token).toBe(2);
  });
});
