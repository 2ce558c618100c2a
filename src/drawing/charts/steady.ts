/** Keeps a row of charts calm while a run plays: its axes, the look of its headlines, and what each chart plots. */
import type { Effect } from '../../protocol/messages';
import { nextAxis, withFixedAxis, withTop, type FixedAxes, type ShownAxis } from './axes';
import type { Chart, EarlierChart, Frame } from './chart';
import { rowOf, type Row, type RowInput } from './row';

/** After a change of its words or colours, or of what it plots, a chart stays as it is for this long in real time. */
const HOLD_MS = 1_000;
/** Until the user's next action, the first chart leaves an effect for an earlier plot only after this long. */
const RETURN_MS = 10_000;

/** What the first chart plots, and what the narration has told since when. */
interface ShownEffect {
  effect: Effect | undefined;
  told: { key: string; sinceMs: number };
  /** The keys of the effects that it has plotted since the user's last action. */
  plotted: ReadonlySet<string>;
  inputCount: number;
  atUs: number;
}

/** An effect stays the same if only its period changes. */
const keyOf = (effect?: Effect): string => JSON.stringify({ ...effect, sinceUs: 0 });

interface ShownChart extends ShownAxis {
  /** The number of inputs, which tells whether the user has acted since. */
  inputCount: number;
  changedMs: number;
}

/** The caption of the lesson's number agrees with it in number, so it is not held. */
function lookOf({ title, plots, isLesson, readings }: Chart): string {
  return [title, plots, ...readings.flatMap(({ id, ink, words }) => [id, ink, isLesson ? '' : words])].join();
}

/** The current numbers in the places, colours and words of an earlier chart. */
function withLookOf(earlier: Chart, chart: Chart): Chart {
  const all = [...chart.readings, ...(chart.hiddenReadings ?? [])];
  const readings = earlier.readings.flatMap(({ id, ink, words }) => {
    const reading = all.find((one) => one.id === id);
    return reading ? { ...reading, ink, words: chart.isLesson ? reading.words : words } : [];
  });
  return { ...chart, readings };
}

/** Remembers the charts of one run from row to row. */
export class SteadyCharts {
  private readonly shown = new Map<string, ShownChart>();
  private shownEffect: ShownEffect | null = null;

  /** The effect to plot. While the run plays, it follows the narration only where that has told the same for a while. */
  nextEffect(
    told: Effect | undefined,
    inputCount: number,
    atUs: number,
    playingMs: number | null,
  ): Effect | undefined {
    const [key, nowMs] = [keyOf(told), playingMs ?? Infinity];
    const last =
      playingMs !== null && this.shownEffect && this.shownEffect.atUs <= atUs ? this.shownEffect : null;
    const sinceMs = Math.min(nowMs, last?.told.key === key ? last.told.sinceMs : Infinity);
    const plotted = new Set(last?.inputCount === inputCount ? last.plotted : []);
    const isDue =
      nowMs - sinceMs >= (last?.effect && plotted.has(key) ? RETURN_MS : HOLD_MS) &&
      nowMs - (this.shown.get('lesson')?.changedMs ?? -Infinity) >= HOLD_MS;
    const effect = !last || isDue || keyOf(last.effect) === key ? told : last.effect;
    this.shownEffect = {
      effect,
      told: { key, sinceMs },
      plotted: plotted.add(keyOf(effect)),
      inputCount,
      atUs,
    };
    return effect;
  }

  /** @param playingMs the real time while the run plays; null while it is paused */
  nextRow(input: RowInput, playingMs: number | null, fixed: FixedAxes): Row {
    // A paused row depends on its moment alone, so that a link shows what its sender saw.
    if (playingMs === null) this.shown.clear();
    const nowMs = playingMs ?? 0;
    const earlier = (id: string): EarlierChart | undefined => {
      const shown = this.shown.get(id);
      if (shown?.inputCount !== input.clips.length || shown.frame.playheadUs > input.data.atUs)
        return undefined;
      return { plots: shown.chart.plots, isHeld: nowMs - shown.changedMs < HOLD_MS };
    };
    const row = rowOf({ ...input, earlier });
    const steady = (built: Chart): Chart => {
      const shown = this.shown.get(built.id);
      const isHeld = earlier(built.id)?.isHeld === true && shown?.chart.title === built.title;
      const held = isHeld ? withLookOf(shown.chart, built) : built;
      const { chart, lowSinceMs } = withAxis(held, row.frame, shown, nowMs, fixed);
      const isSame = shown !== undefined && lookOf(shown.chart) === lookOf(chart);
      const changedMs = !shown ? -Infinity : isSame ? shown.changedMs : nowMs;
      this.shown.set(chart.id, {
        chart,
        frame: row.frame,
        lowSinceMs,
        inputCount: input.clips.length,
        changedMs,
      });
      return chart;
    };
    return { ...row, first: row.first.map(steady), more: row.more.map(steady) };
  }
}

function withAxis(
  chart: Chart,
  frame: Frame,
  shown: ShownAxis | undefined,
  nowMs: number,
  fixed: FixedAxes,
): Omit<ShownAxis, 'frame'> {
  const fixedChart = withFixedAxis(chart, frame, fixed);
  if (fixedChart) return { chart: fixedChart };
  const { top, lowSinceMs } = nextAxis(chart, frame, shown, nowMs);
  return { chart: withTop(chart, top), lowSinceMs };
}
