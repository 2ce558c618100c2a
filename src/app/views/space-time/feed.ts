/** Fetches the visible part of the trace from the worker, with a margin, whenever the loaded data do not cover it. */
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { visibleRange } from './geometry';
import { currentViewport, setTraceData, useSpaceTime } from './store';

const REFRESH_DELAY_MS = 120;
/** The maximum number of rows per request. */
const MAX_ROWS = 120_000;
/** The additional data that are fetched on each side, as a share of the visible range. */
const PREFETCH_SHARE = 0.6;

export class SpaceTimeFeed {
  private busy = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private lastRequestKey = '';
  private runAndBranch: unknown[] = [];

  /** Schedules a check for missing data, unless a check or a request is already pending. */
  scheduleRefresh(): void {
    if (this.timer !== undefined || this.busy) return;
    this.timer = setTimeout(() => {
      this.timer = undefined;
      void this.refresh();
    }, REFRESH_DELAY_MS);
  }

  stop(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  private async refresh(): Promise<void> {
    const { life, opened } = useLab.getState();
    const { latest } = controller.frames;
    if (!latest || document.hidden || (life !== 'running' && life !== 'paused')) return;
    const { branch, us, events } = latest.position;
    if (this.runAndBranch[0] !== opened || this.runAndBranch[1] !== branch) {
      this.runAndBranch = [opened, branch];
      this.lastRequestKey = '';
      setTraceData(null);
      useSpaceTime.setState({ chosen: null, hover: null });
    }
    const visible = visibleRange(currentViewport());
    const rebuild = life !== 'running';
    if (
      this.covers(
        { fromUs: Math.max(0, visible.fromUs), toUs: Math.min(us, visible.toUs) },
        events,
        visible.toUs >= us,
      )
    )
      return;
    const marginUs = (visible.toUs - visible.fromUs) * PREFETCH_SHARE;
    const request = {
      fromUs: visible.fromUs - marginUs,
      toUs: visible.toUs + marginUs,
      limit: MAX_ROWS,
      rebuild,
    };
    const key = JSON.stringify([request, events]);
    // The same request would return the same data.
    if (key === this.lastRequestKey) return;
    this.busy = true;
    const slowTimer = setTimeout(() => {
      useSpaceTime.setState({ rebuilding: rebuild });
    }, 2 * REFRESH_DELAY_MS);
    const data = await controller.tryRequest('spaceTime', request);
    clearTimeout(slowTimer);
    useSpaceTime.setState({ rebuilding: false });
    this.busy = false;
    if (data && this.runAndBranch[0] === useLab.getState().opened) {
      this.lastRequestKey = key;
      setTraceData(data);
    }
    this.scheduleRefresh();
  }

  /** Tells whether the loaded data cover the visible time range. Its newest part changes with every event. */
  private covers(visible: { fromUs: number; toUs: number }, events: number, showsNow: boolean): boolean {
    const { data } = useSpaceTime.getState();
    if (!data || data.fromUs > visible.fromUs) return false;
    if (showsNow || data.events > events) return data.events === events;
    return data.toUs >= visible.toUs;
  }
}
