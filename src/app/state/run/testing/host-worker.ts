/** An in-process fake of the Web Worker, for tests. */
import type { FromWorker, ToWorker } from '../../../../protocol/messages';
import { Host } from '../../../../worker/host';
import '../../../../worker/testing/parts';

/** A worker that contains a real host and can be made to hang. Messages arrive one turn later, in both directions. */
export class HostWorker {
  /** Every worker created so far, oldest first. */
  static made: HostWorker[] = [];
  /** Schedules an action for a later turn. A test may replace this function to control the turns. */
  static soon: (action: () => void) => void = (action) => setTimeout(action);
  /** The messages that the page has sent to this worker. */
  readonly got: ToWorker[] = [];
  /** Tells whether the files of new workers can be loaded. */
  static served = true;
  hangs = false;
  ended = false;
  onmessage: ((event: { data: FromWorker }) => void) | null = null;
  onerror: ((event: { message: string; preventDefault: () => void }) => void) | null = null;
  private readonly host: Host;

  constructor() {
    HostWorker.made.push(this);
    this.hangs = !HostWorker.served;
    if (this.hangs) {
      HostWorker.soon(() => {
        this.throws('');
      });
    }
    this.host = new Host({
      post: (message) => {
        const data = structuredClone(message);
        this.soon(() => {
          this.says(data);
        });
      },
      clockMs: () => performance.now(),
      later: (action) => {
        this.soon(action);
      },
      loadClaims: () => Promise.resolve({ front: () => ({ held: true, says: 'nobody was served.' }) }),
    });
  }

  private soon(action: () => void): void {
    HostWorker.soon(() => {
      if (!this.ended && !this.hangs) action();
    });
  }

  postMessage(message: ToWorker): void {
    this.got.push(message);
    const arrived = structuredClone(message);
    this.soon(() => {
      this.host.receive(arrived);
    });
  }

  terminate(): void {
    this.ended = true;
  }

  /** Simulates an uncaught error in the worker. */
  throws(message: string): void {
    this.onerror?.({ message, preventDefault: () => undefined });
  }

  /** Delivers a message from the worker to the page. */
  says(message: FromWorker): void {
    this.onmessage?.({ data: message });
  }
}
