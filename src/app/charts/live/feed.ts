/** Keeps a row of charts up to date: with each snapshot of a playing run, and otherwise whenever a dependency changes. */
import { isGuideLeading, useGuide } from '../../state/guide';
import { controller } from '../../state/run/controller';
import { useForecast } from '../../state/run/forecast';
import { usePinnedRun } from '../../state/run/pinned-run';
import type { SnapshotReader } from '../../state/run/snapshots';
import { comparisonRunOf, useLab } from '../../state/run/store';
import type { Row } from '../../../drawing/charts/row';
import { useLinkZoom } from './link-zoom';
import { playheadNow, type RowReader } from './row-reader';
import { useChartView, useSpreads } from './view';

/** The minimum wall-clock interval between requests while the run is paused, as during a drag of the playhead. */
const MIN_INTERVAL_MS = 30;

function dependencies(): readonly unknown[] {
  const state = useLab.getState();
  const { branch, us, events } = playheadNow();
  const { zoom, scrubbed, held } = useChartView.getState();
  const stores = [useForecast, useLinkZoom, useSpreads].map((store) => store.getState());
  const { opened, life, clips, marks, step } = state;
  return [
    opened,
    life === 'running',
    clips,
    marks,
    state.narration,
    isGuideLeading(useGuide.getState()),
    step === null,
    state.life === 'running',
    comparisonRunOf(state)?.run,
    usePinnedRun.getState().us,
    branch,
    us,
    events,
    zoom,
    scrubbed,
    held,
    ...stores,
  ];
}

/** Calls `show` with a new row whenever it may have changed. Returns a function that unsubscribes. */
export function subscribeToRow(reader: RowReader, show: (row: Row) => void): () => void {
  let lastDependencies: readonly unknown[] = [];
  let requestedAtMs = -Infinity;
  /** Set from the scheduling of a request until its response. */
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isUnsubscribed = false;
  let reads = 0;
  const read: SnapshotReader = async () => {
    [lastDependencies, requestedAtMs] = [dependencies(), performance.now()];
    const [{ opened }, number] = [useLab.getState(), ++reads];
    const row = await reader.read();
    return () => {
      if (row && number === reads && !isUnsubscribed && opened === useLab.getState().opened) show(row);
    };
  };
  const request = async (): Promise<void> => {
    if (useLab.getState().life !== 'running') (await read())();
    timer = undefined;
    schedule();
  };
  const schedule = (): void => {
    const { life } = useLab.getState();
    // While a run is being opened, the page and the worker may be on different labs.
    if ((life !== 'paused' && life !== 'seeking') || document.hidden || timer !== undefined || isUnsubscribed)
      return;
    if (!reader.isUnfinished && dependencies().every((one, i) => one === lastDependencies[i])) return;
    timer = setTimeout(
      () => void request(),
      Math.max(0, requestedAtMs + MIN_INTERVAL_MS - performance.now()),
    );
  };
  const stores = [
    useLab,
    controller.frames,
    useChartView,
    useForecast,
    useLinkZoom,
    useSpreads,
    usePinnedRun,
    useGuide,
  ];
  const unsubscribers = [
    ...stores.map((store) => store.subscribe(schedule)),
    controller.snapshots.subscribe(read),
  ];
  document.addEventListener('visibilitychange', schedule);
  schedule();
  return () => {
    isUnsubscribed = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', schedule);
    for (const unsubscribe of unsubscribers) unsubscribe();
  };
}
