/** Fetches the rows of the event log from the worker, page by page, and keeps them current during playback. */
import { createStore } from 'zustand/vanilla';
import type { TraceQuery } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import {
  firstRows,
  newest,
  NO_ROWS,
  PAGE,
  reaches,
  withNewer,
  withOlder,
  withoutWaiting,
  withWaiting,
  type LogRows,
} from './log-rows';

/** The filter of the log. */
export type LogFilter = Pick<TraceQuery, 'text' | 'node' | 'kinds'>;

export class LogFeed {
  readonly rows = createStore<LogRows>(() => NO_ROWS);
  /** The user has scrolled down, so the rows must not move. */
  private scrolled = false;
  private pointed = false;
  private filter: LogFilter | null = null;
  /** The run and the branch that the loaded rows belong to. */
  private about: unknown[] = [];
  /** Numbers the requests, so that a stale response is ignored. */
  private asked = 0;

  /** Fetches new rows. If the filter, the run or the branch has changed, all rows are fetched again. */
  async refresh(filter: LogFilter): Promise<void> {
    const { opened, life, position } = useLab.getState();
    const { branch, events } = controller.frames.latest?.position ?? position;
    const about = [opened, branch];
    const held = this.rows.getState();
    const same = this.filter === filter && about.every((part, i) => part === this.about[i]);
    const running = life === 'running';
    if (same && !running && reaches(held, events)) {
      if (events <= newest(held.shown, -1)) this.rows.setState(withoutWaiting, true);
      else this.release();
      return;
    }
    if (same && held.gap && this.reading(running)) return;
    const onward = same && held.upTo <= events;
    const ask = ++this.asked;
    const before = null;
    const after = onward ? held.upTo : -1;
    const rows = await controller.tryRequest('trace', { ...filter, before, after, limit: PAGE });
    if (!rows || ask !== this.asked) return;
    this.filter = filter;
    this.about = about;
    const log = this.rows.getState();
    this.rows.setState(
      onward ? withNewer(log, rows, events, this.reading(running)) : firstRows(rows, events),
      true,
    );
  }

  /** Fetches rows that are older than all loaded ones. */
  async older(): Promise<void> {
    const { shown, ended } = this.rows.getState();
    const oldest = shown[shown.length - 1];
    if (ended || !oldest || !this.filter) return;
    const ask = ++this.asked;
    const rows = await controller.tryRequest('trace', { ...this.filter, before: oldest.event, limit: PAGE });
    if (rows && ask === this.asked) this.rows.setState((log) => withOlder(log, rows), true);
  }

  /** Records whether the list is scrolled away from its top. */
  scroll(away: boolean): void {
    this.scrolled = away;
    this.release();
  }

  /** Records whether the pointer is over the rows. */
  point(over: boolean): void {
    this.pointed = over;
    this.release();
  }

  /** Shows the buffered rows, unless the user is still reading. */
  private release(): void {
    if (!this.scrolled && !this.pointed) this.rows.setState(withWaiting, true);
  }

  /** True while new rows must be buffered. Rows must not move under the pointer, or a click would hit the wrong one. */
  private reading(running: boolean): boolean {
    return this.scrolled || (running && this.pointed);
  }
}
