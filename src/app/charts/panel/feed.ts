/**
 * Requests the data of the visible charts from the worker, one chart at a time, so that redrawing never causes a long
 * task. While the run continues, the charts are requested in turn. While it is paused, each chart is requested once
 * after every change.
 */
import type { ChartData } from '../../../protocol/messages';
import type { ChartSpec } from '../../../scenario/types';
import { usePrefs } from '../../state/storage/prefs';
import { usePinnedRun } from '../../state/run/pinned-run';
import { controller } from '../../state/run/controller';
import { besideOf, NONE, useLab, type LabState, type Trial } from '../../state/run/store';
import { sameRange } from './ranges';
import { askFor, type Range } from '../time-axis';
import { shotOf } from './shot';
import { nextTurn, takeTurn, waitMs, type TurnBudget } from '../turns';
import { clearCharts, spreadsOf, useChartView, useShots, useSpreads, wantedRange, whereAbouts } from './view';

/** The data of the compared run for one chart. */
interface BesideData {
  run: number;
  range: Range;
  /** The playhead of the pinned run. Other compared runs have already been run to their end. */
  atUs: number;
  data: ChartData;
  endSec: number;
  /** The run has made no progress since the last check. */
  rests: boolean;
}

export class ChartFeed {
  private readonly specs: readonly ChartSpec[];
  private readonly stale: Set<string>;
  /** Charts for which another request would give the same data, as long as the run only continues. */
  private readonly settled = new Set<string>();
  private readonly beside = new Map<string, BesideData>();
  private last = -1;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private asking = false;
  private budget: TurnBudget = { saved: 0, atMs: 0 };
  private ended = false;

  constructor(specs: readonly ChartSpec[]) {
    this.specs = specs;
    this.stale = new Set(specs.map(({ id }) => id));
  }

  /**
   * Starts the requests.
   * @returns a function that ends them
   */
  start(): () => void {
    const ends = [
      useLab.subscribe((state, before) => {
        if (state.opened !== before.opened) clearCharts();
        if (isNews(state, before)) this.refresh();
      }),
      useChartView.subscribe((view, before) => {
        if (view.zoom !== before.zoom) this.refresh();
      }),
      useSpreads.subscribe(() => {
        this.refresh();
      }),
      usePinnedRun.subscribe(() => {
        // The pinned run reaches the playhead of a paused run a little later.
        if (useLab.getState().life !== 'running') this.refresh();
      }),
      usePrefs.subscribe((prefs, before) => {
        if (prefs.hiddenLines !== before.hiddenLines) this.refresh();
      }),
    ];
    const onVisible = (): void => {
      this.plan();
    };
    document.addEventListener('visibilitychange', onVisible);
    this.plan();
    return () => {
      this.ended = true;
      clearTimeout(this.timer);
      document.removeEventListener('visibilitychange', onVisible);
      for (const end of ends) end();
    };
  }

  /** Makes sure that every chart is requested again. */
  private refresh(): void {
    for (const { id } of this.specs) this.stale.add(id);
    this.settled.clear();
    this.plan();
  }

  private plan(): void {
    const { life } = useLab.getState();
    // While a run is being opened, the page may already show another lab than the worker.
    if (life === 'loading' || life === 'failed' || document.hidden) return;
    if (this.timer !== undefined || this.asking || this.ended) return;
    const next = this.next(life === 'running');
    if (!next) return;
    this.timer = setTimeout(
      () => {
        this.timer = undefined;
        void this.turn(next);
      },
      waitMs(this.budget, performance.now()),
    );
  }

  private next(running: boolean): ChartSpec | undefined {
    const wants = (index: number): boolean => {
      const id = this.specs[index]?.id ?? '';
      return this.stale.has(id) || (running && !this.settled.has(id));
    };
    return this.specs[nextTurn(this.specs.length, this.last, wants)];
  }

  private async turn(spec: ChartSpec): Promise<void> {
    this.last = this.specs.indexOf(spec);
    this.asking = true;
    this.budget = takeTurn(this.budget, this.specs.length, performance.now());
    this.stale.delete(spec.id);
    const { opened } = useLab.getState();
    const shown = await this.look(spec);
    this.asking = false;
    if (this.ended) return;
    if (shown && opened === useLab.getState().opened) useShots.setState({ [spec.id]: shown });
    this.plan();
  }

  private async look(spec: ChartSpec) {
    const state = useLab.getState();
    const { opened } = state;
    const besideRun = besideOf(state);
    const range = wantedRange();
    const { playheadUs } = whereAbouts();
    const ask = { specs: [spec], ...askFor(range) };
    const [own, beside] = await Promise.all([
      controller.look('charts', ask),
      this.lookBeside(spec, range, besideRun, besideRun === state.baseline ? usePinnedRun.getState().us : 0),
    ]);
    const data = own?.[0];
    if (!data) return null;
    if (playheadUs >= range.toUs && (beside?.rests ?? true)) this.settled.add(spec.id);
    return shotOf({
      spec,
      nodes: opened?.nodes ?? NONE,
      absent: absentNodes(),
      hidden: usePrefs.getState().hiddenLines,
      range,
      headUs: whereAbouts().headUs,
      data,
      beside: beside && besideRun ? { title: besideRun.title, data: beside.data } : null,
      spreads: spreadsOf(spec.id, range),
      before: useShots.getState()[spec.id],
    });
  }

  /** Requests the data of the compared run, only if it may have made progress or the time range is another one. */
  private async lookBeside(
    spec: ChartSpec,
    range: Range,
    beside: NonNullable<Trial['beside']> | null,
    atUs: number,
  ): Promise<BesideData | null> {
    if (!beside) return null;
    const known = this.beside.get(spec.id);
    const same = known?.run === beside.run && known.atUs === atUs && sameRange(known.range, range);
    if (known && same && known.rests) return known;
    const ask = { specs: [spec], ...askFor(range) };
    const answer = await controller.look('charts', ask, beside.run);
    const data = answer?.[0];
    if (!data) return known?.run === beside.run ? known : null;
    const endSec = endOf(data);
    const stands = same && endSec > 0 && endSec === known.endSec;
    const rests = stands || endSec * 1e6 >= range.toUs;
    const found = { run: beside.run, range, atUs, data, endSec, rests };
    this.beside.set(spec.id, found);
    return found;
  }
}

/**
 * Tells whether a change of the state can change the charts. While the run continues, they are requested in turn
 * anyway.
 */
function isNews(state: LabState, before: LabState): boolean {
  const { life, position } = state;
  if (life !== before.life || state.opened !== before.opened) return true;
  if (besideOf(state)?.run !== besideOf(before)?.run) return true;
  if (life === 'running') return false;
  return (
    state.log !== before.log ||
    position.events !== before.position.events ||
    position.us !== before.position.us ||
    position.branch !== before.position.branch
  );
}

function absentNodes(): ReadonlySet<string> {
  const faces = Object.values(useLab.getState().faces);
  return new Set(faces.filter(({ life }) => life === 'absent').map(({ id }) => id));
}

/** The last time that any line of a chart reaches, in seconds. */
function endOf({ lines }: ChartData): number {
  return Math.max(0, ...lines.map(({ points }) => points[points.length - 2] ?? 0));
}
