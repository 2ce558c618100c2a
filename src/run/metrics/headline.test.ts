/** The period that the headline figures cover. */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { freePlays, labsForLaws } from '../../labs/testing/free-play';
import { sessionOf } from '../../labs/testing/runs';
import { everyNth } from '../../kernel/testing/effort';
import { PLAIN_GRID, scopeOf } from '../../scenario/lab/signals';
import { balancing, openSession } from '../testing/sessions';
import { lastWindow, signalsIn, signalsNow, type MeasuredRun } from './signals';

describe.each(everyNth(await labsForLaws(), 2))('the headline figures of $id', async ({ lab }) => {
  it.each((await freePlays(lab, [6, 12], 1)).map((inputs) => ({ inputs })))(
    'are the signals of one period for charts and cards, which reaches across none of $inputs',
    ({ inputs }) => {
      const session = sessionOf(lab, { inputs });
      const times = session.branch.inputs.flatMap(({ atUs, untilUs }) => [atUs, untilUs ?? Infinity]);
      for (let us = 300_000; us < 20 * US_PER_S; us += 700_000) {
        session.advance(us);
        const now = signalsNow(session, scopeOf(lab), PLAIN_GRID);
        const { fromUs, toUs, inFlight, waitingMs } = now;
        const last = lastWindow(session, PLAIN_GRID);
        expect(now).toEqual({
          ...signalsIn(session, scopeOf(lab), [{ fromUs, toUs }])[0],
          inFlight,
          waitingMs,
        });
        expect([toUs, toUs - fromUs <= 5 * US_PER_S]).toEqual([last.toUs, true]);
        if (fromUs < last.fromUs) expect(times.filter((one) => one > fromUs && one < toUs)).toEqual([]);
        for (const { id } of session.model.nodes)
          expect(signalsNow(session, { node: id }, PLAIN_GRID)).toMatchObject({ fromUs, toUs });
      }
    },
  );
});

describe.each([1, 2, 3, 4, 5])('with seed %i, the period', (seed) => {
  const open = (ratePerSec: number) =>
    openSession(balancing, { seed, knobs: { 'clients.ratePerSec': ratePerSec } });

  it.each([
    [5, 5],
    [20, 2],
    [60, 1],
  ])('at %i req/s is mostly %i s', (rate, sec) => {
    const session = open(rate);
    const lengths = Array.from({ length: 21 }, (_, i) => {
      session.advance((5 + i) * US_PER_S);
      const { fromUs, toUs } = signalsNow(session, {}, PLAIN_GRID);
      return (toUs - fromUs) / US_PER_S;
    });
    expect(lengths.toSorted()[10]).toBe(sec);
  });

  it('covers only an outage within 3 s, also if no input marks its start', () => {
    const session = open(6);
    session.advance(10 * US_PER_S);
    session.act({ action: 'crash', target: 'lb', args: [] });
    session.advance(13 * US_PER_S);
    const { model, playheadUs, sim } = session;
    const unmarked: MeasuredRun = { model, playheadUs, sim: { world: sim.world, edges: [] } };
    expect(signalsNow(unmarked, {}, PLAIN_GRID).fromUs).toBeGreaterThanOrEqual(10 * US_PER_S);
  });
});
