/** Keeps a row of charts up to date by requesting its data from the worker whenever a dependency changes. */
import type { ChartRowRequest, ChartRowData } from '../../../protocol/messages';
import { fixOnScreen } from '../../state/resilience/on-screen';
import { controller } from '../../state/run/controller';
import { useForecast } from '../../state/run/forecast';
import { usePinnedRun } from '../../state/run/pinned-run';
import { comparisonRunOf, useLab } from '../../state/run/store';
import { namedClips, titledClips } from '../bands';
import { comparisonRequestOf, rowRequestOf, type RowConfig } from '../model/request';
import type { Chart } from '../model/chart';
import { withSpreads } from '../model/lab-chart';
import { forecastRange, rangeAt } from '../model/ranges';
import { rowOf, type Row, type RowInput } from '../model/row';
import { stepAt } from '../model/subject';
import type { Range } from '../time-axis';
import { chosenRange, useLinkZoom } from './link-zoom';
import { spreadsOf, useChartView, useSpreads } from './view';

/** For a scripted run: a fixed time range that covers all of it, and labels for some inputs, by input id. */
export interface Script {
  range: Range;
  names: ReadonlyMap<string, string>;
}

/** The minimum wall-clock interval between requests. Nobody reads a changing number faster. */
const MIN_INTERVAL_MS = { playing: 250, paused: 30 };

function playheadNow(): { branch: string; us: number; events: number } {
  return controller.frames.latest?.position ?? useLab.getState().position;
}

function dependencies(): readonly unknown[] {
  const state = useLab.getState();
  const { branch, us, events } = playheadNow();
  const { zoom, scrubbed } = useChartView.getState();
  const stores = [useForecast, useLinkZoom, useSpreads].map((store) => store.getState());
  const { opened, clips, marks, step } = state;
  return [
    opened,
    clips,
    marks,
    step === null,
    comparisonRunOf(state)?.run,
    usePinnedRun.getState().us,
    branch,
    us,
    events,
    zoom,
    scrubbed,
    ...stores,
  ];
}

/** Fetches the data of the current run and builds the row from it. Caches what does not change between reads. */
export class RowReader {
  /** True if the last row lacked data that the worker was still computing. */
  isUnfinished = false;
  private readonly setting: RowConfig;
  private readonly script: Script | undefined;
  private firstRun: ChartRowData | null = null;
  private comparedUs = -1;
  private last: Row | null = null;

  constructor(setting: RowConfig, script?: Script) {
    this.setting = setting;
    this.script = script;
  }

  async read(): Promise<Row | null> {
    const { setting, script } = this;
    const { held } = useForecast.getState();
    const { us } = playheadNow();
    const range = held ? forecastRange(us) : this.rangeAt(us);
    const rowRequest = rowRequestOf(setting, range, us, held !== null);
    this.isUnfinished = false;
    const [data, forecast, other] = await Promise.all([
      controller.tryRequest('row', rowRequest),
      held && controller.tryRequest('forecast', { act: held.act, row: rowRequest }),
      held ? undefined : this.otherRun(rowRequest, us),
    ]);
    if (!data) return null;
    this.isUnfinished ||= forecast !== null && forecast.atUs < range.toUs;
    const { clips, marks, summaries } = useLab.getState();
    const isContinuation =
      !held && this.last && this.last.frame.forecast === undefined && this.last.atUs <= data.atUs;
    const row = rowOf({
      ...{ ...setting, range, data, marks, other },
      clips: script ? namedClips(clips, script.names) : titledClips(clips, setting.opened),
      absent: new Set(Object.values(summaries).flatMap(({ id, life }) => (life === 'absent' ? id : []))),
      forecast: held && forecast ? { words: held.words, data: forecast } : undefined,
      earlier: isContinuation && stepAt(setting.subject, us) ? this.last?.first : undefined,
    });
    const spread = (chart: Chart): Chart => withSpreads(chart, held ? [] : spreadsOf(chart.id, data.stepUs));
    return (this.last = { ...row, first: row.first.map(spread), more: row.more.map(spread) });
  }

  private rangeAt(us: number): Range {
    const isStepping = useLab.getState().step !== null;
    return (
      useChartView.getState().scrubbed ??
      chosenRange(us) ??
      this.script?.range ??
      rangeAt(this.setting.subject, us, isStepping)
    );
  }

  private async otherRun(rowRequest: ChartRowRequest, us: number): Promise<RowInput['other']> {
    const state = useLab.getState();
    const comparison = comparisonRunOf(state);
    if (comparison) {
      const data = await controller.tryRequest('row', rowRequest, comparison.run);
      this.isUnfinished = data !== null && data.atUs < us && data.atUs !== this.comparedUs;
      this.comparedUs = data?.atUs ?? -1;
      return data ? { name: comparison.title, data, isFirstRun: false } : undefined;
    }
    // The worker computes these comparison runs (`ghost`) to their end, so each is fetched only once.
    const [step, unfixed] = [stepAt(this.setting.subject, us), fixOnScreen(state)?.ghost];
    const whole = (fromUs: number, toUs: number): ChartRowRequest => ({
      ...rowRequest,
      range: { fromUs, toUs },
    });
    if (step?.firstRun) {
      const row = comparisonRequestOf(rowRequest, step);
      this.firstRun ??= await controller.tryRequest('ghost', { ...step.firstRun.ask, row });
      return this.firstRun
        ? { name: step.firstRun.names.before, data: this.firstRun, isFirstRun: true }
        : undefined;
    }
    if (!unfixed || us > unfixed.toUs) return undefined;
    this.firstRun ??= await controller.tryRequest('ghost', { ...unfixed, row: whole(0, unfixed.toUs) });
    return this.firstRun ? { name: 'without the fix', data: this.firstRun, isFirstRun: false } : undefined;
  }
}

/** Calls `show` with a new row whenever it may have changed. Returns a function that unsubscribes. */
export function subscribeToRow(reader: RowReader, show: (row: Row) => void): () => void {
  let requested: readonly unknown[] = [];
  let requestedAtMs = -Infinity;
  /** Set from the scheduling of a request until its response. */
  let timer: ReturnType<typeof setTimeout> | undefined;
  let [isReading, hasEnded] = [false, false];
  const request = async (): Promise<void> => {
    [requested, requestedAtMs] = [dependencies(), performance.now()];
    const { opened } = useLab.getState();
    isReading = true;
    const row = await reader.read();
    isReading = false;
    if (row && !hasEnded && opened === useLab.getState().opened) show(row);
    timer = undefined;
    schedule();
  };
  const schedule = (): void => {
    const { life } = useLab.getState();
    // A request that was scheduled at the slower playback interval would delay a forecast.
    if (!isReading && useForecast.getState().held) {
      clearTimeout(timer);
      timer = undefined;
    }
    // While a run is being opened, the page and the worker may be on different labs.
    if (life === 'loading' || life === 'failed' || document.hidden || timer !== undefined || hasEnded) return;
    if (!reader.isUnfinished && dependencies().every((one, i) => one === requested[i])) return;
    const dueMs =
      requestedAtMs +
      (life === 'running' ? MIN_INTERVAL_MS.playing : MIN_INTERVAL_MS.paused) -
      performance.now();
    timer = setTimeout(() => void request(), Math.max(0, dueMs));
  };
  const stores = [
    useLab,
    controller.frames,
    useChartView,
    useForecast,
    useLinkZoom,
    useSpreads,
    usePinnedRun,
  ];
  const unsubscribers = stores.map((store) => store.subscribe(schedule));
  document.addEventListener('visibilitychange', schedule);
  schedule();
  return () => {
    hasEnded = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', schedule);
    for (const unsubscribe of unsubscribers) unsubscribe();
  };
}
