/** The client of the SQLite worker. It runs one search at a time, and queues only the newest text meanwhile. */
import type { Results } from './search';
import type { FromEngine } from './sqlite';

export type Heard = { text: string; results: Results | 'tooLong' } | 'forbidden' | 'missing';

/** A recursive query can run for ever, so searches time out. Slow devices need over a second for a plain query. */
const LONGEST_MS = 3000;

export class Engine {
  private readonly hear: (heard: Heard) => void;
  private worker: Worker | null = null;
  private isReady = false;
  private waiting: string | null = null;
  private running: { text: string; timer: ReturnType<typeof setTimeout> } | null = null;

  constructor(hear: (heard: Heard) => void) {
    this.hear = hear;
  }

  ask(text: string): void {
    this.waiting = text;
    this.goOn();
  }

  end(): void {
    clearTimeout(this.running?.timer);
    this.worker?.terminate();
    this.worker = this.running = null;
    this.isReady = false;
  }

  private start(): Worker {
    const worker = new Worker(new URL('./sqlite.ts', import.meta.url), { type: 'module' });
    worker.onmessage = ({ data }: MessageEvent<FromEngine>) => {
      this.take(data);
    };
    worker.onerror = () => {
      this.take('missing');
    };
    return worker;
  }

  private take(message: FromEngine): void {
    if (message === 'forbidden' || message === 'missing') {
      this.end();
      this.hear(message);
      return;
    }
    if (message === 'ready') this.isReady = true;
    else if (this.running) {
      clearTimeout(this.running.timer);
      this.hear({ text: this.running.text, results: message });
      this.running = null;
    }
    this.goOn();
  }

  private goOn(): void {
    const text = this.waiting;
    if (text === null) return;
    this.worker ??= this.start();
    if (!this.isReady || this.running) return;
    this.waiting = null;
    const timer = setTimeout(() => {
      this.end();
      this.hear({ text, results: 'tooLong' });
      this.goOn();
    }, LONGEST_MS);
    this.running = { text, timer };
    this.worker.postMessage(text);
  }
}
