/**
 * While the run plays, all printed numbers come from one snapshot. When the worker marks a frame as a snapshot, cards,
 * charts and views request their data before the next tick, so all of it has that frame's time. It is shown in one render.
 * After a change of state, the messages and the clock wait for that render.
 */
import { flushSync } from 'react-dom';
import type { Frame } from '../../../protocol/messages';
import type { FrameBus } from './frame-bus';
import { frameLoad } from './frame-load';
import { storeHistory, storeNumbers } from './store-actions';

/** Requests data of the run on screen. The function that it resolves to shows that data. */
export type SnapshotReader = () => Promise<() => void>;

export class Snapshots {
  private readonly frames: FrameBus;
  private readonly readers = new Set<SnapshotReader>();
  /** The frame whose readers have not all answered yet. */
  private pending: Frame | null = null;
  private isReading = false;
  private hasNewReader = false;

  constructor(frames: FrameBus) {
    this.frames = frames;
  }

  /** Whether a reader waits for its first snapshot. */
  get isWanted(): boolean {
    return this.hasNewReader && !this.isReading;
  }

  /** @returns a function that unsubscribes */
  subscribe(reader: SnapshotReader): () => void {
    this.readers.add(reader);
    this.hasNewReader = true;
    return () => this.readers.delete(reader);
  }

  /** @param isPlayback false for the frame of a pause or a jump, which waits for no reader */
  show(frame: Frame, isPlayback: boolean): void {
    storeHistory(frame);
    if (isPlayback) void this.take(frame);
    else {
      this.storeAlone(frame);
      this.frames.release();
    }
  }

  /** Shows a frame together with the data of all readers. */
  private async take(frame: Frame): Promise<void> {
    // A reader that waits for its code to load must not freeze the cards.
    if (this.isReading) {
      this.storeAlone(frame);
      return;
    }
    frameLoad.noteSnapshot();
    this.pending = frame;
    this.isReading = true;
    // React first renders the frame's new inputs, which may replace readers.
    await Promise.resolve();
    this.hasNewReader = false;
    const readers = [...this.readers];
    const results = await Promise.all(readers.map((read) => read())).finally(() => {
      this.isReading = false;
    });
    // React could otherwise put off the render until after the messages are painted.
    flushSync(() => {
      this.flush();
      for (const [i, reader] of readers.entries()) if (this.readers.has(reader)) results[i]?.();
    });
    this.frames.release(frame);
    // A change of state that came during the reading has not reached the readers yet.
    const missed = this.frames.heldSnapshot;
    if (missed) void this.take(missed);
  }

  /** Shows a frame at once. A frame holds only what has changed, so an earlier one goes first. */
  private storeAlone(frame: Frame): void {
    this.flush();
    storeNumbers(frame);
  }

  /** Stops waiting for the readers of the last frame. */
  flush(): void {
    const frame = this.pending;
    this.pending = null;
    if (frame) storeNumbers(frame);
  }

  /** Forgets the pending frame, whose run has left the screen. */
  clear(): void {
    this.pending = null;
  }
}
