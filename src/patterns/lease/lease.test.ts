// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  acquire,
  answerLease,
  askServers,
  createLease,
  createLockTable,
  letGo,
  majorityOf,
  renew,
  runOut,
  trustsLease,
  wantLease,
  type Answer,
  type Lease,
  type LeaseVerdict,
} from './index';

const TRUST = 80;
const yes = (token = 1): Answer => ({ agrees: true, token });
const no: Answer = { agrees: false, isSilent: false };
const silence: Answer = { agrees: false, isSilent: true };

/** Asks the lock servers at one time and receives their answers at another. @returns the verdicts */
function ask(lease: Lease, answers: readonly Answer[], atUs: number, heardUs = atUs): LeaseVerdict[] {
  const number = askServers(lease, answers.length, atUs, 'me');
  return answers.map((answer) => answerLease(lease, number, answer, TRUST, heardUs).verdict);
}

function held(answers: readonly Answer[] = [yes()]): Lease {
  const lease = createLease();
  wantLease(lease);
  ask(lease, answers, 0);
  return lease;
}

describe('a lease', () => {
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
  ])('[LE6] of %i servers %i must agree', (servers, majority) => {
    expect(majorityOf(servers)).toBe(majority);
  });

  it('[LE6] is held as soon as a majority agrees, and denied as soon as none can', () => {
    const lease = createLease();
    wantLease(lease);
    expect(ask(lease, [no, yes(), no, no, yes()], 0)).toEqual(['open', 'open', 'open', 'denied', 'open']);
    expect(ask(lease, [yes(), silence, yes(), yes(), no], 10)).toEqual([
      'open',
      'open',
      'open',
      'granted',
      'open',
    ]);
    expect(trustsLease(lease, 89)).toBe(true);
  });

  it('[LE6] [LE7] is trusted from when it was asked for: an answer after that comes too late', () => {
    const lease = createLease();
    wantLease(lease);
    expect(ask(lease, [yes()], 0, 80)).toEqual(['late']);
    expect(ask(lease, [yes()], 100, 170)).toEqual(['granted']);
    expect([trustsLease(lease, 179), trustsLease(lease, 180)]).toEqual([true, false]);
    expect([runOut(lease, 179), runOut(lease, 180)?.to]).toEqual([null, 'without']);
  });

  it('[LE8] is lost when most refuse, and kept while nobody answers', () => {
    const lease = held();
    expect(ask(lease, [silence], 20)).toEqual(['unsure']);
    expect(ask(lease, [yes()], 30)).toEqual(['renewed']);
    expect(trustsLease(lease, 109)).toBe(true);
    expect(ask(lease, [no], 50)).toEqual(['lost']);
    expect(trustsLease(lease, 50)).toBe(false);
  });

  it('[LE10] has the token of the only server, and none of several', () => {
    expect(held([yes(33)]).token).toBe(33);
    expect(held([yes(1), yes(7), yes(2)]).token).toBeNull();
  });

  it('does not hear answers to a question that is over', () => {
    const lease = createLease();
    wantLease(lease);
    const first = askServers(lease, 1, 0, 'first');
    askServers(lease, 1, 10, 'second');
    expect(answerLease(lease, first, yes(), TRUST, 11).verdict).toBe('open');
    expect([lease.owner, letGo(lease)?.to]).toEqual(['second', 'without']);
  });
});

/** The next action of a holder, and the true time that passes before it. */
type Move = readonly [holder: number, does: 'ask' | 'serve' | 'hear', waitUs: number];

/**
 * Three holders and one lock server. A request may be processed at any later time, and its answer may arrive at any
 * time after that. So messages can be slow and holders can pause.
 * @returns the highest number of holders that trusted the lease at the same time
 */
function mostAtOnce(moves: readonly Move[], rates: readonly number[], ttlUs: number): number {
  const table = createLockTable();
  const holders = rates.map((rate) => ({
    rate,
    lease: createLease(),
    asked: 0,
    answer: null as Answer | null,
  }));
  let [nowUs, most] = [0, 0];
  for (const [index, does, waitUs] of moves) {
    nowUs += waitUs;
    const holder = holders[index];
    const { lease } = holder;
    const clockUs = nowUs * holder.rate;
    runOut(lease, clockUs);
    if (does === 'ask') {
      if (lease.mode === 'without') wantLease(lease);
      holder.asked = askServers(lease, 1, clockUs, `${index}#${lease.rounds}`);
      holder.answer = null;
    } else if (does === 'serve' && lease.round !== null && holder.answer === null) {
      const serve = lease.mode === 'holding' ? renew : acquire;
      const { granted, token } = serve(table, 'a', lease.owner, ttlUs, nowUs);
      holder.answer = granted ? yes(token) : no;
    } else if (does === 'hear' && holder.answer !== null) {
      answerLease(lease, holder.asked, holder.answer, TRUST, clockUs);
    }
    most = Math.max(most, holders.filter((one) => trustsLease(one.lease, nowUs * one.rate)).length);
  }
  return most;
}

describe('mutual exclusion', () => {
  const moves = fc.array(
    fc.tuple(
      fc.integer({ min: 0, max: 2 }),
      fc.constantFrom('ask' as const, 'serve' as const, 'serve' as const, 'hear' as const, 'hear' as const),
      fc.integer({ min: 0, max: 30 }),
    ),
    { minLength: 20, maxLength: 120 },
  );

  it('[LE9] holds whatever is slow, while clocks run less than TTL ÷ trust apart, and not beyond', async () => {
    let broken = 0;
    await fc.assert(
      fc.property(moves, (order) => {
        // 100 ÷ 80 = 1.25. A holder whose clock is slower by slightly less than this factor is still safe.
        expect(mostAtOnce(order, [1, 0.81, 1.2], 100)).toBeLessThan(2);
        if (mostAtOnce(order, [1, 0.4, 1.2], 100) > 1) broken++;
      }),
      { numRuns: 3_000, seed: 1 },
    );
    expect(broken).toBeGreaterThan(5);
  });
});
