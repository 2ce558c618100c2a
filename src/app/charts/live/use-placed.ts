/** Computes the layout of a live chart, and staggers redraws during playback. */
import { useEffect, useMemo, useState } from 'react';
import { useLab } from '../../state/run/store';
import type { Chart, Frame } from '../model/chart';
import { layoutChart, type Layout, type Look } from '../model/layout';

export interface Placed {
  chart: Chart;
  frame: Frame;
  look: Look;
  layout: Layout;
}

/** During playback each chart is redrawn this much later than the previous one, to keep animation frames short. */
const TURN_MS = 45;
const TURNS = 4;
/**
 * While the time range stays the same, only the incomplete window changes, so all charts but the first redraw at this
 * longer interval.
 */
const PENDING_MS = 450;

export function usePlaced(chart: Chart, frame: Frame, look: Look | null, turn: number): Placed | null {
  const [late, setLate] = useState({ chart, frame, atMs: 0 });
  const isSameRange = late.frame.range.toUs === frame.range.toUs;
  const dueMs = turn > 0 && isSameRange ? late.atMs + PENDING_MS : 0;
  const isDrawn = late.chart === chart;
  const isPlaying = useLab(({ life }) => life === 'running');
  useEffect(() => {
    if (isDrawn) return undefined;
    const waitMs = isPlaying ? Math.max((turn % TURNS) * TURN_MS, dueMs - performance.now()) : 0;
    const timer = setTimeout(() => {
      setLate({ chart, frame, atMs: performance.now() });
    }, waitMs);
    return () => {
      clearTimeout(timer);
    };
  }, [chart, frame, turn, dueMs, isDrawn, isPlaying]);
  return useMemo(
    () => look && { ...late, look, layout: layoutChart(late.chart, late.frame, look) },
    [late, look],
  );
}
