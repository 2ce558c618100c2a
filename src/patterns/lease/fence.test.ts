// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  acquire,
  admitRead,
  createLockTable,
  createObject,
  takeWrite,
  type FencedObject,
  type FenceRules,
} from './index';

const RULES: FenceRules = { ignoresTokens: false, readsDoNotCount: false };
const NO_FENCE: FenceRules = { ignoresTokens: true, readsDoNotCount: false };
const WRITES_ONLY: FenceRules = { ignoresTokens: false, readsDoNotCount: true };

let names = 0;
function add(object: FencedObject, token: number | null, basedOn: number, rules: FenceRules) {
  return takeWrite(object, { id: `w${++names}`, value: basedOn + 1, basedOn, token }, rules);
}

describe('a fence', () => {
  it('[LE11] GT P-12: who paused with token 33 is refused when 34 has written; without a fence one update is lost', () => {
    for (const rules of [RULES, NO_FENCE]) {
      const [table, object] = [createLockTable(32), createObject()];
      const first = acquire(table, 'a', 'one', 10, 0);
      expect(admitRead(object, first.token, rules)).toBe(true);
      const second = acquire(table, 'a', 'two', 10, 10);
      expect([first.token, second.token]).toEqual([33, 34]);
      expect(admitRead(object, second.token, rules)).toBe(true);
      expect(add(object, second.token, 0, rules)).toBe('taken');
      expect(add(object, first.token, 0, rules)).toBe(rules.ignoresTokens ? 'overwrote' : 'refused');
      expect(object).toMatchObject(
        rules.ignoresTokens ? { value: 1, version: 2, lost: 1 } : { value: 1, version: 1, lost: 0 },
      );
    }
  });

  it('[LE12] where only writes raise the token, a write between read and write of the next is undone', () => {
    const object = createObject();
    admitRead(object, 1, WRITES_ONLY);
    admitRead(object, 2, WRITES_ONLY);
    expect(add(object, 1, 0, WRITES_ONLY)).toBe('taken');
    expect(add(object, 2, 0, WRITES_ONLY)).toBe('overwrote');
    const fenced = createObject();
    admitRead(fenced, 1, RULES);
    admitRead(fenced, 2, RULES);
    expect(add(fenced, 1, 0, RULES)).toBe('refused');
    expect(admitRead(fenced, 1, RULES)).toBe(false);
    expect(add(fenced, 2, 0, RULES)).toBe('taken');
  });

  it('[LE10] lets in who has no token', () => {
    const object = createObject();
    admitRead(object, 5, RULES);
    expect([admitRead(object, null, RULES), add(object, null, 0, RULES)]).toEqual([true, 'taken']);
    expect(object.highest).toBe(5);
  });

  it('[LE13] takes a write once, however often it comes', () => {
    const object = createObject();
    const write = { id: 'w', value: 1, basedOn: 0, token: 1 };
    expect([takeWrite(object, write, RULES), takeWrite(object, write, RULES)]).toEqual(['taken', 'repeated']);
    add(object, 2, 1, RULES);
    expect(takeWrite(object, write, RULES)).toBe('repeated');
    expect(object).toMatchObject({ value: 2, version: 2, lost: 0 });
  });

  /**
   * Holders read and write with their tokens in any order. Each write is based on the version that its holder has
   * read.
   */
  function lostIn(steps: readonly [holder: number, writes: boolean][], rules: FenceRules): number {
    const object = createObject();
    const read = new Map<number, number>();
    for (const [holder, writes] of steps) {
      const basedOn = read.get(holder);
      if (!writes) {
        if (admitRead(object, holder, rules)) read.set(holder, object.version);
      } else if (basedOn !== undefined && add(object, holder, basedOn, rules) !== 'refused')
        read.delete(holder);
    }
    return object.lost;
  }

  it('[LE12] [LE14] loses nothing in any order of reads and writes, and something in some without its rules', async () => {
    const steps = fc.array(fc.tuple(fc.integer({ min: 1, max: 4 }), fc.boolean()), { maxLength: 30 });
    const lost = { ignoring: 0, writesOnly: 0 };
    await fc.assert(
      fc.property(steps, (order) => {
        expect(lostIn(order, RULES)).toBe(0);
        lost.ignoring += Math.min(1, lostIn(order, NO_FENCE));
        lost.writesOnly += Math.min(1, lostIn(order, WRITES_ONLY));
      }),
      { numRuns: 5_000, seed: 1 },
    );
    expect(lost.writesOnly).toBeGreaterThan(100);
    expect(lost.ignoring).toBeGreaterThan(lost.writesOnly);
  });
});
