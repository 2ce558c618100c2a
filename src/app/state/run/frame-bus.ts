/** Passes frames to the components that draw at display rate, without React state. */
import type { Frame } from '../../../protocol/messages';

type Listener = (frame: Frame) => void;

export class FrameBus {
  latest: Frame | null = null;
  private readonly listeners = new Set<Listener>();

  /** Tells whether there are listeners. */
  get hasListeners(): boolean {
    return this.listeners.size > 0;
  }

  emit(frame: Frame): void {
    this.latest = frame;
    for (const listener of this.listeners) listener(frame);
  }

  /**
   * Calls back with the latest frame at once, and then with every frame.
   * @returns a function that unsubscribes
   */
  subscribe(listener: Listener): () => void {
    this.listeners.add(listener);
    if (this.latest) listener(this.latest);
    return () => this.listeners.delete(listener);
  }

  clear(): void {
    this.latest = null;
  }
}
