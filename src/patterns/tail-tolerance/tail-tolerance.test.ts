// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  createHedging,
  forgetsCopy,
  beforeAttempt,
  adaptDelay,
  noteBegun,
  onDeadline,
  onShardResult,
  startGathering,
  useHedgeSettings,
  type HedgeSettings,
} from './index';

const settings: HedgeSettings = {
  by: 'delay',
  delayUs: 1_000,
  quantile: 0.95,
  budget: false,
  budgetRatio: 0.1,
  budgetTokens: 2,
};

/** Numbers on [0, 1) that are the same in every run. */
function random(): () => number {
  let x = 1;
  return () => (x = (x * 16_807) % 2_147_483_647) / 2_147_483_647;
}

describe('hedging', () => {
  it('[TT2] a fixed delay stays, and changes when it is set anew', () => {
    const hedging = createHedging(settings);
    for (let i = 0; i < 50; i++) adaptDelay(hedging, settings, 5_000, hedging.delayUs, true);
    expect(hedging.delayUs).toBe(1_000);
    useHedgeSettings(hedging, { ...settings, delayUs: 300 });
    expect(hedging.delayUs).toBe(300);
  });

  it.each([
    [0.5, 1],
    [0.95, 1],
    [0.95, 20],
    [0.99, 0.2],
  ])('[TT2] the delay comes to rest where a share %f of the answers is quicker', (quantile, slower) => {
    const following = { ...settings, by: 'percentile' as const, quantile };
    const hedging = createHedging(following);
    const draw = random();
    let late = 0;
    for (let i = 0; i < 60_000; i++) {
      const tookUs = -Math.log(1 - draw()) * 1_000 * slower;
      if (i >= 20_000 && tookUs > hedging.delayUs) late++;
      adaptDelay(hedging, following, tookUs, hedging.delayUs, true);
    }
    expect(late / 40_000 / (1 - quantile)).toBeGreaterThan(0.9);
    expect(late / 40_000 / (1 - quantile)).toBeLessThan(1.1);
  });

  it('[TT3] what was given up early says nothing, and late it says late', () => {
    const following = { ...settings, by: 'percentile' as const };
    const hedging = createHedging(following);
    adaptDelay(hedging, following, 500, 1_000, false);
    expect(hedging.delayUs).toBe(1_000);
    adaptDelay(hedging, following, 1_500, 1_000, false);
    expect(hedging.delayUs).toBeGreaterThan(1_000);
  });

  it('[TT4] copies stay a share of the requests, and what was stored', async () => {
    const limited = { ...settings, budget: true };
    await fc.assert(
      fc.property(fc.array(fc.boolean(), { maxLength: 300 }), (lates) => {
        const hedging = createHedging(limited);
        let copies = 0;
        for (const late of lates) {
          beforeAttempt(hedging, limited, 0);
          if (late && beforeAttempt(hedging, limited, 1) === 'sendHedge') copies++;
        }
        expect(copies).toBeLessThanOrEqual(0.1 * lates.length + 2);
      }),
    );
    const hedging = createHedging(limited);
    expect([1, 2, 3].map(() => beforeAttempt(hedging, limited, 1) === 'sendHedge')).toEqual([
      true,
      true,
      false,
    ]);
  });
});

describe('gathering', () => {
  it('[TT5] [TT6] [TT7] answers with the part that was wanted last, or as soon as too few can come', async () => {
    const ends = fc.array(fc.boolean(), { minLength: 1, maxLength: 12 });
    await fc.assert(
      fc.property(ends, fc.option(fc.integer({ min: 1, max: 14 })), (goods, enough) => {
        const gathering = startGathering(goods.length, enough);
        const wanted = Math.min(goods.length, enough ?? goods.length);
        const good = (until: number): number => goods.slice(0, until).filter(Boolean).length;
        const said = goods.map((one) => onShardResult(gathering, one));
        const answered = goods.findIndex((_, i) => good(i + 1) >= wanted);
        const short = goods.findIndex((_, i) => good(i + 1) + goods.length - i - 1 < wanted);
        expect(said.indexOf('respond')).toBe(answered);
        expect(said.indexOf('fail')).toBe(short);
        expect(answered < 0).toBe(short >= 0);
      }),
    );
  });
});

describe('tied requests', () => {
  const copy = { from: 'root', call: 7, attempt: 2 };

  it('[TT8] a copy that was begun elsewhere is forgotten once, and no other', () => {
    const begun = new Set<string>();
    noteBegun(begun, copy);
    expect(forgetsCopy(begun, { ...copy, attempt: 1 })).toBe(false);
    expect(forgetsCopy(begun, { ...copy, from: 'other' })).toBe(false);
    expect([forgetsCopy(begun, copy), forgetsCopy(begun, copy)]).toEqual([true, false]);
  });

  it('[TT8] what never comes is remembered for a while only', () => {
    const begun = new Set<string>();
    for (let call = 1; call <= 5_000; call++) noteBegun(begun, { ...copy, call });
    expect(begun.size).toBe(1_000);
    expect(forgetsCopy(begun, { ...copy, call: 5_000 })).toBe(true);
    expect(forgetsCopy(begun, { ...copy, call: 1 })).toBe(false);
  });
});

it('[TT9] enough parts make an answer only from the deadline on', () => {
  const [early, late] = [startGathering(2, 1, true), startGathering(2, 1, true)];
  expect([onShardResult(early, true), onDeadline(early)]).toEqual(['wait', 'respond']);
  expect([onDeadline(late), onShardResult(late, true)]).toEqual(['wait', 'respond']);
});
