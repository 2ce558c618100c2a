/**
 * The protocol against numbers that were computed apart from it.
 * Sources:
 * - GO-1, GO-3: computed.
 * - GO-2, GO-2b: computed; the limit e/(e − 1) by A. Das, I. Gupta and A. Motivala, *SWIM*, DSN 2002.
 * - GO-4: computed; the model is from A. Demers et al., *Epidemic Algorithms for Replicated Database Maintenance*, PODC
 *   1987.
 * - GO-5: published in repository hashicorp/memberlist, `suspicion.go` and `util.go`.
 */
import { describe, expect, it } from 'vitest';
import { beginProbe, endProbe, nextTarget } from './probing';
import { answerContact, hearRumour, knowsRumour, loseInterest, openContact } from './rumour';
import type { RumourStyle, Teller } from './rumour';
import { suspicionPeriods } from './suspicion';
import { dice, Group } from './testing/group';

function meanOf(runs: number, run: () => number): number {
  let sum = 0;
  for (let i = 0; i < runs; i++) sum += run();
  return sum / runs;
}

function expectWithin(share: number, found: number, wanted: number): void {
  expect(Math.abs(found / wanted - 1), `${found} for ${wanted}`).toBeLessThan(share);
}

describe('the rounds until a member is first probed', () => {
  it.each([
    ['GO-2', 'random', 4, 1.42105],
    ['GO-2', 'random', 8, 1.51496],
    ['GO-2', 'random', 16, 1.55102],
    ['GO-2', 'random', 64, 1.57466],
    ['GO-2b', 'shuffled', 4, 1.35],
    ['GO-2b', 'shuffled', 10, 1.49],
    ['GO-2b', 'shuffled', 64, 1.56],
  ] as const)('GT %s: in %s order among %d members, %d', (_row, order, size, wanted) => {
    const group = new Group(size, { order });
    const ids = Object.keys(group.members);
    const turns = ids.map((id) => group.turnOf(id));
    const below = dice();
    // For every member and every round: the rounds from there to the next probe of that member.
    let [waits, sum] = [0, 0];
    for (let left = 100_000; left > 0; left -= 40 * size) {
      // The members are at different places of their passes.
      for (const turn of turns)
        for (let skipped = below(size - 1); skipped > 0; skipped--)
          if (order === 'shuffled') nextTarget(turn);
      const rounds = Array.from({ length: 50 }, () => new Set(turns.map(nextTarget)));
      for (const id of ids) {
        for (let from = 0; from < 40; from++) {
          const next = rounds.findIndex((probed, round) => round >= from && probed.has(id));
          sum += (next < 0 ? rounds.length : next) - from + 1;
          waits++;
        }
      }
    }
    expectWithin(0.01, sum / waits, wanted);
  });

  it('GT GO-2b: with a shuffled list of m others, two probes of a member are at most 2m − 1 periods apart', () => {
    const turn = new Group(5).turnOf('m1');
    const periods = Array.from({ length: 2000 }, (_, i) => i).filter(() => nextTarget(turn) === 'm2');
    expect(Math.max(...periods.slice(1).map((period, i) => period - periods[i]))).toBe(2 * 4 - 1);
  });
});

/** The exact chance that a probe fails: it is run once for each way in which its messages can be lost. */
function probabilityToFail(loss: number, helpers: number, fates: readonly boolean[] = []): number {
  const group = new Group(5, { helpers });
  let sent = 0;
  const arrives = (): boolean => fates.at(sent++) ?? false;
  const begun = group.step('m1', beginProbe);
  group.deliver('m1', begun, arrives);
  group.deliver('m1', group.endTimers('m1', begun), arrives);
  if (sent <= fates.length) return Number(group.step('m1', endProbe).some((one) => one.do === 'fail'));
  const [lost, arrived] = [false, true].map((fate) => probabilityToFail(loss, helpers, [...fates, fate]));
  return loss * lost + (1 - loss) * arrived;
}

it.each([
  [0.05, 0, 0.0975],
  [0.05, 1, 0.0181],
  [0.05, 3, 0.00062],
  [0.1, 0, 0.19],
  [0.1, 1, 0.0653],
  [0.1, 3, 0.0077],
  [0.2, 0, 0.36],
  [0.2, 1, 0.2125],
  [0.2, 3, 0.0741],
])(
  'GT GO-3: with loss %d and %d helpers, a probe of a healthy member fails with chance %d',
  (loss, helpers, wanted) => {
    const [probability, q] = [probabilityToFail(loss, helpers), 1 - loss];
    expect(probability).toBeCloseTo((1 - q ** 2) * (1 - q ** 4) ** helpers, 12);
    expectWithin(0.01, probability, wanted);
  },
);

it('GT GO-5: a suspicion lasts 4 periods up to 10 members, 5.9 among 30 and 8 among 100; alone six times that', () => {
  const periods = [5, 10, 30, 100].map((size) =>
    [2, 0].map((more) => suspicionPeriods(4, size, more).toFixed(1)),
  );
  expect(periods.map((pair) => pair.join(' '))).toEqual(['4.0 24.0', '4.0 24.0', '5.9 35.5', '8.0 48.0']);
});

describe('a rumour', () => {
  const tellersOf = (size: number): Teller[] =>
    Array.from({ length: size }, (_, i) => ({ rumour: i === 0 ? 'spreading' : 'unaware' }));

  it.each<[RumourStyle, number, number]>([
    ['push', 10, 6.6],
    ['push', 100, 12.4],
    ['push', 1000, 18.1],
    ['both', 10, 3.8],
    ['both', 100, 6.6],
    ['both', 1000, 9.2],
  ])('[GS12] GT GO-1: by %s it reaches all of %d members in %d rounds', (style, size, wanted) => {
    const below = dice();
    const rounds = meanOf(Math.max(100, 30_000 / size), () => {
      const tellers = tellersOf(size);
      let round = 0;
      for (; !tellers.every(knowsRumour); round++) {
        const hearers: Teller[] = [];
        for (const teller of tellers) {
          const [contact, other] = [openContact(teller, style), tellers[below(size)]];
          if (contact?.tells) hearers.push(other);
          if (contact && answerContact(other, contact).tells) hearers.push(teller);
        }
        hearers.forEach(hearRumour);
      }
      return round;
    });
    expectWithin(0.02, rounds, wanted);
  });

  it.each([
    [1, 0.203],
    [2, 0.06],
    [3, 0.02],
  ])('[GS13] GT GO-4: with patience %d it misses %d of 1,000 members', (patience, wanted) => {
    const below = dice();
    const missed = meanOf(300, () => {
      const tellers = tellersOf(1000);
      const waiting = [tellers[0]];
      for (let teller = waiting.pop(); teller; teller = waiting.pop()) {
        for (let contact = openContact(teller, 'push'); contact; contact = openContact(teller, 'push')) {
          const other = tellers[below(1000)];
          if (answerContact(other, contact).knew) loseInterest(teller, patience, below);
          else waiting.push(other);
          hearRumour(other);
        }
      }
      return tellers.filter((teller) => !knowsRumour(teller)).length / 1000;
    });
    expectWithin(0.05, missed, wanted);
  });
});
