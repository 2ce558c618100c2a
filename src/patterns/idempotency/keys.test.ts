import { describe, expect, it } from 'vitest';
import { findNonPlainData } from '../../kernel/plain';
import {
  ask,
  createKeyStore,
  keepAnswer,
  leaveInDoubt,
  recover,
  release,
  type Doubt,
  type KeyRules,
  type KeyStore,
} from './index';

const RULES: KeyRules = { locks: true, compares: true, ttlUs: 1000 };
const PAY = 17;
const OTHER = 18;

/** A store in which the request with key `a` was completed at time 0, with the answer `first`. */
function withDone(): KeyStore {
  const store = createKeyStore();
  ask(store, RULES, 'a', PAY, 0);
  keepAnswer(store, 'a', PAY, 'first', 10);
  return store;
}

describe('the life of a key', () => {
  it('[IK1] [IK3] a new key is worked on once; a repeat gets the first answer', () => {
    const store = createKeyStore();
    expect(ask(store, RULES, 'a', PAY, 0)).toEqual({ do: 'work' });
    keepAnswer(store, 'a', PAY, 'first', 10);
    expect(ask(store, RULES, 'a', PAY, 20)).toEqual({ do: 'repeat', answer: 'first' });
    expect(ask(store, RULES, 'b', PAY, 20)).toEqual({ do: 'work' });
    expect(findNonPlainData(store)).toEqual([]);
  });

  it('[IK2] while the first is in flight another has to wait; without a lock it is worked on too', () => {
    const verdicts = [true, false].map((locks) => {
      const store = createKeyStore();
      return [0, 1, 2].map((nowUs) => ask(store, { ...RULES, locks }, 'a', PAY, nowUs).do);
    });
    expect(verdicts).toEqual([
      ['work', 'wait', 'wait'],
      ['work', 'work', 'work'],
    ]);
  });

  it('[IK3] of two that were worked on, the first answer stays', () => {
    const store = withDone();
    keepAnswer(store, 'a', PAY, 'second', 12);
    expect(ask(store, RULES, 'a', PAY, 20)).toEqual({ do: 'repeat', answer: 'first' });
  });

  it('[IK4] a key that asks for something else is refused, in flight and done, and changes nothing', () => {
    const store = withDone();
    ask(store, RULES, 'b', PAY, 0);
    expect(['a', 'b'].map((key) => ask(store, RULES, key, OTHER, 20).do)).toEqual(['refuse', 'refuse']);
    expect(['a', 'b'].map((key) => ask(store, RULES, key, PAY, 20).do)).toEqual(['repeat', 'wait']);
    const careless = { ...RULES, compares: false };
    expect(ask(store, careless, 'a', OTHER, 20)).toEqual({ do: 'repeat', answer: 'first' });
  });

  it('[IK5] work that was refused gives its key free, and none that is done', () => {
    const store = withDone();
    ask(store, RULES, 'b', PAY, 0);
    for (const key of ['a', 'b', 'c']) release(store, key);
    expect(['a', 'b'].map((key) => ask(store, RULES, key, PAY, 20).do)).toEqual(['repeat', 'work']);
  });

  it.each([
    ['again', { do: 'work' }],
    ['done', { do: 'repeat', answer: null }],
    ['locked', { do: 'wait' }],
  ] as const)('[IK6] what is in doubt: %s', (doubt: Doubt, verdict) => {
    const [asked, crashed] = [createKeyStore(), withDone()];
    ask(asked, RULES, 'b', PAY, 0);
    leaveInDoubt(asked, 'b', doubt);
    ask(crashed, RULES, 'b', PAY, 0);
    expect(recover(crashed, doubt)).toBe(1);
    expect([asked, crashed].map((store) => ask(store, RULES, 'b', PAY, 20))).toEqual([verdict, verdict]);
    expect(ask(crashed, RULES, 'a', PAY, 20).do).toBe('repeat');
  });

  it('[IK7] a key is forgotten when its time has passed since the first request, and not before', () => {
    const store = withDone();
    ask(store, RULES, 'b', PAY, 500);
    expect(ask(store, RULES, 'a', PAY, 999).do).toBe('repeat');
    expect(ask(store, RULES, 'a', PAY, 1000).do).toBe('work');
    expect(ask(store, RULES, 'b', PAY, 1499).do).toBe('wait');
    expect(ask(store, RULES, 'b', PAY, 1500).do).toBe('work');
  });

  it('[IK8] key and effect in one step are never in flight', () => {
    const store = createKeyStore();
    const transaction = (nowUs: number): string => {
      const verdict = ask(store, { ...RULES, locks: false }, 'a', PAY, nowUs);
      if (verdict.do === 'work') keepAnswer(store, 'a', PAY, 'first', nowUs);
      expect(recover(store, 'again')).toBe(0);
      return verdict.do;
    };
    expect([0, 1, 2].map(transaction)).toEqual(['work', 'repeat', 'repeat']);
  });
});
