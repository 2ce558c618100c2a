/** The client of the SQLite worker. It runs one search at a time, and queues only the newest text meanwhile. */
import type { Results } from './search';
import type { EngineMessage } from './sqlite';

/** `tooLong`: the search timed out. `forbidden` and `missing` are as in `EngineMessage`. */
export type SearchOutcome = { text: string; results: Results | 'tooLong' } | 'forbidden' | 'missing';

/** A recursive query can run for ever, so searches time out. Slow devices need over a second for a plain query. */
const TIMEOUT_MS = 3000;

export class Engine {
  private readonly onOutcome: (outcome: SearchOutcome) => void;
  private worker: Worker | null = null;
  private isReady = false;
  private queuedText: string | null = null;
  private running: { text: string; timer: ReturnType<typeof setTimeout> } | null = null;

  constructor(onOutcome: (outcome: SearchOutcome) => void) {
    this.onOutcome = onOutcome;
  }

  submit(text: string): void {
    this.queuedText = text;
    this.runNext();
  }

  terminate(): void {
    clearTimeout(this.running?.timer);
    this.worker?.terminate();
    this.worker = this.running = null;
    this.isReady = false;
  }

  private start(): Worker {
    const worker = new Worker(new URL('./sqlite.ts', import.meta.url), { type: 'module' });
    worker.onmessage = ({ data }: MessageEvent<EngineMessage>) => {
      this.handleMessage(data);
    };
    worker.onerror = () => {
      this.handleMessage('missing');
    };
    return worker;
  }

  private handleMessage(message: EngineMessage): void {
    if (message === 'forbidden' || message === 'missing') {
      this.terminate();
      this.onOutcome(message);
      return;
    }
    if (message === 'ready') this.isReady = true;
    else if (this.running) {
      clearTimeout(this.running.timer);
      this.onOutcome({ text: this.running.text, results: message });
      this.running = null;
    }
    this.runNext();
  }

  private runNext(): void {
    const text = this.queuedText;
    if (text === null) return;
    this.worker ??= this.start();
    if (!this.isReady || this.running) return;
    this.queuedText = null;
    const timer = setTimeout(() => {
      this.terminate();
      this.onOutcome({ text, results: 'tooLong' });
      this.runNext();
    }, TIMEOUT_MS);
    this.running = { text, timer };
    this.worker.postMessage(text);
  }
}
