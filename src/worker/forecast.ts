/**
 * Simulates a copy of the run ahead, to preview an input in the charts. Each request advances the copy for a short
 * time, so that the page can draw partial results.
 */
import type { Requests, ChartRowData } from '../protocol/messages';
import type { ReplayableRun } from '../run/metrics/exact-count';
import { advanceForecast, beginForecast } from '../run/metrics/forecast';
import { chartRowData } from '../run/metrics/row';
import type { Session } from '../run/session';

/** Computing time per request. Less would make the page draw more often, which delays the whole forecast. */
const BUDGET_MS = 150;

const forecasts = new WeakMap<Session, { key: string; inputs: unknown; run: ReplayableRun }>();

export function handleForecast(
  session: Session,
  { acts, row }: Requests['forecast']['ask'],
  clockMs: () => number,
): ChartRowData {
  const endMs = clockMs() + BUDGET_MS;
  const { inputs } = session.branch;
  const key = JSON.stringify([acts, session.playheadUs, session.sim.world.events]);
  const cached = forecasts.get(session);
  const run = cached?.key === key && cached.inputs === inputs ? cached.run : beginForecast(session, acts);
  forecasts.set(session, { key, inputs, run });
  advanceForecast(run, row.range.toUs, () => clockMs() < endMs);
  return chartRowData(run, row);
}
