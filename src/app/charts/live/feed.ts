/** Keeps a row of charts up to date by requesting its data from the worker whenever a dependency changes. */
import { controller } from '../../state/run/controller';
import { useForecast } from '../../state/run/forecast';
import { usePinnedRun } from '../../state/run/pinned-run';
import { comparisonRunOf, useLab } from '../../state/run/store';
import type { Row } from '../model/row';
import { useLinkZoom } from './link-zoom';
import { playheadNow, type RowReader } from './row-reader';
import { useChartView, useSpreads } from './view';

/** The minimum wall-clock interval between requests. Nobody reads a changing number faster. */
const MIN_INTERVAL_MS = { playing: 250, paused: 30 };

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
    state.life === 'running',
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

/** Calls `show` with a new row whenever it may have changed. Returns a function that unsubscribes. */
export function subscribeToRow(reader: RowReader, show: (row: Row) => void): () => void {
  let lastDependencies: readonly unknown[] = [];
  let requestedAtMs = -Infinity;
  /** Set from the scheduling of a request until its response. */
  let timer: ReturnType<typeof setTimeout> | undefined;
  let [isReading, isUnsubscribed] = [false, false];
  const request = async (): Promise<void> => {
    [lastDependencies, requestedAtMs] = [dependencies(), performance.now()];
    const { opened } = useLab.getState();
    isReading = true;
    const row = await reader.read();
    isReading = false;
    if (row && !isUnsubscribed && opened === useLab.getState().opened) show(row);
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
    if (life === 'loading' || life === 'failed' || document.hidden || timer !== undefined || isUnsubscribed)
      return;
    if (!reader.isUnfinished && dependencies().every((one, i) => one === lastDependencies[i])) return;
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
    isUnsubscribed = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', schedule);
    for (const unsubscribe of unsubscribers) unsubscribe();
  };
}
