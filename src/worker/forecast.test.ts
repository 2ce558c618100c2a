/** The law of the forecast: it equals the run after release. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { US_PER_S } from '../kernel/shared/time';
import { freePlays, labsForLaws } from '../labs/testing/free-play';
import { extremesOf, placesOfKnob } from '../labs/testing/knobs';
import { sessionOf } from '../labs/testing/runs';
import { chartRowData, type ChartRowRequest, type ChartRowData } from '../run/metrics/row';
import type { ActionRequest, Session } from '../run/session';
import { momentOf } from '../run/testing/sessions';
import { PLAIN_GRID, scopeOf } from '../scenario/lab/signals';
import type { Lab } from '../scenario/lab/types';
import { handleForecast } from './forecast';

const HEAD_SEC = isLong ? 12 : 5;
/** The charts ask for 20 s. A forecast that goes wrong does so at its start, so CI looks less far. */
const AHEAD_US = (isLong ? 20 : 5) * US_PER_S;

/** The inputs that a held control can give. */
function settingsOf(lab: Lab): ActionRequest[] {
  const isLive = (target: string): boolean =>
    placesOfKnob(lab, target).every(({ spec }) => spec !== null && spec.restarts !== true);
  return extremesOf(lab)
    .flatMap((values) => Object.entries(values))
    .filter(([target]) => isLive(target))
    .map(([target, value]) => ({ action: 'set', target, args: [value] }));
}

function askAt(lab: Lab, us: number): ChartRowRequest {
  return {
    range: { fromUs: 0, toUs: Math.ceil(us / US_PER_S) * US_PER_S + AHEAD_US },
    grid: PLAIN_GRID,
    scope: scopeOf(lab),
    lesson: { figure: null },
    specs: lab.charts,
  };
}

/** Asks as the page does, until the forecast is whole. The clock lets each answer compute only a few slices. */
function forecastOf(session: Session, acts: ActionRequest[], row: ChartRowRequest): ChartRowData {
  let nowMs = 0;
  for (;;) {
    const data = handleForecast(session, { acts, row }, () => (nowMs += 4));
    if (data.atUs >= row.range.toUs) return data;
  }
}

const CASES = [
  { name: 'at the head of the run', isPast: false, isChanged: true },
  { name: 'in the past, where the later inputs are left behind', isPast: true, isChanged: true },
  { name: 'in the past at the old value, where they stay', isPast: true, isChanged: false },
];

describe.each(await labsForLaws())('the forecast in $id', async ({ lab }) => {
  const plays = await freePlays(lab, [1, HEAD_SEC], CASES.length);
  const act = fc.constantFrom(...settingsOf(lab));
  const pastUs = fc.noBias(fc.integer({ min: US_PER_S, max: (HEAD_SEC - 1) * US_PER_S }));
  const holds = await fc.sample(
    fc.record({ passed: act, last: fc.array(act, { minLength: 1, maxLength: 2 }), pastUs }),
    { seed: 56, numRuns: CASES.length },
  );

  it.each(CASES.map((one, i) => ({ ...one, ...holds[i], inputs: plays[i] })))(
    'equals the run after release, $name',
    ({ isPast, isChanged, passed, last, pastUs, inputs }) => {
      const session = sessionOf(lab, { inputs, lookMs: 5 });
      session.advance(HEAD_SEC * US_PER_S);
      if (isPast) session.seek(pastUs);
      const [row, moment, { log }] = [askAt(lab, session.playheadUs), momentOf(session), session];
      // The drag passes another value on its way.
      handleForecast(session, { acts: [passed], row }, () => Infinity);
      const forecast = forecastOf(session, isChanged ? last : [], row);
      expect(momentOf(session)).toEqual(moment);
      expect(session.log).toBe(log);

      if (isChanged) for (const one of last) session.act(one);
      session.advance(row.range.toUs);
      expect(forecast).toEqual(chartRowData(session, row));
    },
  );
});
