/**
 * Requests the data of charts from the worker, one chart at a time, so that redrawing never causes a long task. A chart
 * is requested only when something has changed on which its data depend.
 */
import { controller } from '../state/run/controller';
import { useLab } from '../state/run/store';
import { nextTurn, takeTurn, waitMs, type TurnBudget } from './turns';

/** A chart that a feed keeps up to date. */
export interface FedChart {
  /** All values on which the data depend, besides the run and its inputs. Null while the chart wants no data. */
  dependencies: () => readonly unknown[] | null;
  /** Requests the data. The result is a function that shows them, or null. */
  request: () => Promise<(() => void) | null>;
}

interface Store {
  subscribe: (listener: () => void) => () => void;
}

/**
 * Keeps charts up to date.
 * @param stores those that the dependencies read, besides the store of the lab
 * @param clear removes the data of the previous run
 * @returns a function that ends the requests
 */
export function startFeed(
  charts: readonly FedChart[],
  stores: readonly Store[],
  clear: () => void,
): () => void {
  const requested = new Map<FedChart, readonly unknown[] | null>();
  let budget: TurnBudget = { saved: 0, atMs: 0 };
  let last = -1;
  /** Set from the planning of a turn until its answer. */
  let timer: ReturnType<typeof setTimeout> | undefined;
  let ended = false;

  const isStale = (index: number): boolean => {
    const chart = charts[index];
    return !!chart && !!dependenciesOf(chart)?.some((one, i) => one !== requested.get(chart)?.[i]);
  };
  const turn = async (chart: FedChart): Promise<void> => {
    budget = takeTurn(budget, charts.length, performance.now());
    requested.set(chart, dependenciesOf(chart));
    const { opened } = useLab.getState();
    const show = await chart.request();
    if (!ended && opened === useLab.getState().opened) show?.();
    timer = undefined;
    plan();
  };
  const plan = (): void => {
    const { life } = useLab.getState();
    // While a run is being opened, the page may already show another lab than the worker.
    if (life === 'loading' || life === 'failed' || document.hidden || timer !== undefined || ended) return;
    const next = nextTurn(charts.length, last, isStale);
    const chart = charts[next];
    if (!chart) return;
    last = next;
    timer = setTimeout(() => void turn(chart), waitMs(budget, performance.now()));
  };

  const ends = [
    useLab.subscribe((state, before) => {
      if (state.opened !== before.opened) clear();
      plan();
    }),
    ...[controller.frames, ...stores].map((store) => store.subscribe(plan)),
  ];
  document.addEventListener('visibilitychange', plan);
  plan();
  return () => {
    ended = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', plan);
    for (const end of ends) end();
  };
}

function dependenciesOf(chart: FedChart): readonly unknown[] | null {
  const { opened, log } = useLab.getState();
  const own = chart.dependencies();
  return own && [opened, log, ...own];
}

/** The newest known position of the playhead, as dependencies. */
export function playheadDependencies(): readonly unknown[] {
  const { branch, us, events } = controller.frames.latest?.position ?? useLab.getState().position;
  return [branch, us, events];
}

/** The newest known playhead and end of the run. */
export function whereAbouts(): { playheadUs: number; headUs: number } {
  const { latest } = controller.frames;
  const { position, headUs } = useLab.getState();
  return { playheadUs: latest?.position.us ?? position.us, headUs: latest?.headUs ?? headUs };
}
