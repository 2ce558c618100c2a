// @quick
import { describe, expect, it } from 'vitest';
import { findNonPlainData } from '../../kernel/plain';
import {
  checkKey,
  createKeyStore,
  saveResponse,
  leaveInDoubt,
  recover,
  release,
  type Doubt,
  type KeyRules,
  type KeyStore,
} from './index';

const RULES: KeyRules = { locks: true, checksFingerprint: true, ttlUs: 1000 };
const PAY = 17;
const OTHER = 18;

/** A store in which the request with key `a` was completed at time 0, with the answer `first`. */
function withDone(): KeyStore {
  const store = createKeyStore();
  checkKey(store, RULES, 'a', PAY, 0);
  saveResponse(store, 'a', PAY, 'first', 10);
  return store;
}

describe('the life of a key', () => {
  it('[IK1] [IK3] a new key is worked on once; a repeat gets the first answer', () => {
    const store = createKeyStore();
    expect(checkKey(store, RULES, 'a', PAY, 0)).toEqual({ action: 'process' });
    saveResponse(store, 'a', PAY, 'first', 10);
    expect(checkKey(store, RULES, 'a', PAY, 20)).toEqual({ action: 'replay', response: 'first' });
    expect(checkKey(store, RULES, 'b', PAY, 20)).toEqual({ action: 'process' });
    expect(findNonPlainData(store)).toEqual([]);
  });

  it('[IK2] while the first is in flight another has to wait; without a lock it is worked on too', () => {
    const verdicts = [true, false].map((locks) => {
      const store = createKeyStore();
      return [0, 1, 2].map((nowUs) => checkKey(store, { ...RULES, locks }, 'a', PAY, nowUs).action);
    });
    expect(verdicts).toEqual([
      ['process', 'conflict', 'conflict'],
      ['process', 'process', 'process'],
    ]);
  });

  it('[IK3] of two that were worked on, the first answer stays', () => {
    const store = withDone();
    saveResponse(store, 'a', PAY, 'second', 12);
    expect(checkKey(store, RULES, 'a', PAY, 20)).toEqual({ action: 'replay', response: 'first' });
  });

  it('[IK4] a key that asks for something else is refused, in flight and done, and changes nothing', () => {
    const store = withDone();
    checkKey(store, RULES, 'b', PAY, 0);
    expect(['a', 'b'].map((key) => checkKey(store, RULES, key, OTHER, 20).action)).toEqual([
      'mismatch',
      'mismatch',
    ]);
    expect(['a', 'b'].map((key) => checkKey(store, RULES, key, PAY, 20).action)).toEqual([
      'replay',
      'conflict',
    ]);
    const careless = { ...RULES, checksFingerprint: false };
    expect(checkKey(store, careless, 'a', OTHER, 20)).toEqual({ action: 'replay', response: 'first' });
  });

  it('[IK5] work that was refused gives its key free, and none that is done', () => {
    const store = withDone();
    checkKey(store, RULES, 'b', PAY, 0);
    for (const key of ['a', 'b', 'c']) release(store, key);
    expect(['a', 'b'].map((key) => checkKey(store, RULES, key, PAY, 20).action)).toEqual([
      'replay',
      'process',
    ]);
  });

  it.each([
    ['again', { action: 'process' }],
    ['done', { action: 'replay', response: null }],
    ['locked', { action: 'conflict' }],
  ] as const)('[IK6] what is in doubt: %s', (doubt: Doubt, verdict) => {
    const [asked, crashed] = [createKeyStore(), withDone()];
    checkKey(asked, RULES, 'b', PAY, 0);
    leaveInDoubt(asked, 'b', doubt);
    checkKey(crashed, RULES, 'b', PAY, 0);
    expect(recover(crashed, doubt)).toBe(1);
    expect([asked, crashed].map((store) => checkKey(store, RULES, 'b', PAY, 20))).toEqual([verdict, verdict]);
    expect(checkKey(crashed, RULES, 'a', PAY, 20).action).toBe('replay');
  });

  it('[IK7] a key is forgotten when its time has passed since the first request, and not before', () => {
    const store = withDone();
    checkKey(store, RULES, 'b', PAY, 500);
    expect(checkKey(store, RULES, 'a', PAY, 999).action).toBe('replay');
    expect(checkKey(store, RULES, 'a', PAY, 1000).action).toBe('process');
    expect(checkKey(store, RULES, 'b', PAY, 1499).action).toBe('conflict');
    expect(checkKey(store, RULES, 'b', PAY, 1500).action).toBe('process');
  });

  it('[IK8] key and effect in one step are never in flight', () => {
    const store = createKeyStore();
    const transaction = (nowUs: number): string => {
      const verdict = checkKey(store, { ...RULES, locks: false }, 'a', PAY, nowUs);
      if (verdict.action === 'process') saveResponse(store, 'a', PAY, 'first', nowUs);
      expect(recover(store, 'again')).toBe(0);
      return verdict.action;
    };
    expect([0, 1, 2].map(transaction)).toEqual(['process', 'replay', 'replay']);
  });
});
