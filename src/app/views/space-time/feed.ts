/** Fetches the visible part of the trace from the worker, with a margin, whenever the loaded data do not cover it. */
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { sight } from './geometry';
import { lensNow, takeData, useStage } from './stage';

const EVERY_MS = 120;
/** The maximum number of rows per request. */
const LIMIT = 120_000;
/** The additional data that are fetched on each side, as a share of the visible range. */
const AROUND = 0.6;

export class SpaceTimeFeed {
  private busy = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private asked = '';
  private about: unknown[] = [];

  /** Schedules a check for missing data, unless a check or a request is already pending. */
  wish(): void {
    if (this.timer !== undefined || this.busy) return;
    this.timer = setTimeout(() => {
      this.timer = undefined;
      void this.refresh();
    }, EVERY_MS);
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
    if (this.about[0] !== opened || this.about[1] !== branch) {
      this.about = [opened, branch];
      this.asked = '';
      takeData(null);
      useStage.setState({ chosen: null, hover: null });
    }
    const seen = sight(lensNow());
    const rebuild = life !== 'running';
    if (
      this.covers(
        { fromUs: Math.max(0, seen.fromUs), toUs: Math.min(us, seen.toUs) },
        events,
        seen.toUs >= us,
      )
    )
      return;
    const around = (seen.toUs - seen.fromUs) * AROUND;
    const ask = { fromUs: seen.fromUs - around, toUs: seen.toUs + around, limit: LIMIT, rebuild };
    const key = JSON.stringify([ask, events]);
    // The same request would return the same data.
    if (key === this.asked) return;
    this.busy = true;
    const slow = setTimeout(() => {
      useStage.setState({ rebuilding: rebuild });
    }, 2 * EVERY_MS);
    const data = await controller.tryRequest('spaceTime', ask);
    clearTimeout(slow);
    useStage.setState({ rebuilding: false });
    this.busy = false;
    if (data && this.about[0] === useLab.getState().opened) {
      this.asked = key;
      takeData(data);
    }
    this.wish();
  }

  /** Tells whether the loaded data cover the visible time range. Its newest part changes with every event. */
  private covers(seen: { fromUs: number; toUs: number }, events: number, live: boolean): boolean {
    const { data } = useStage.getState();
    if (!data || data.fromUs > seen.fromUs) return false;
    if (live || data.events > events) return data.events === events;
    return data.toUs >= seen.toUs;
  }
}
