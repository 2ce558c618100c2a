/**
 * The page's RPC client for a worker: it sends requests and ticks, receives responses and frames, and detects a worker
 * that hangs or loads slowly.
 */
import type {
  ResponseOf,
  FollowMessage,
  Frame,
  FromWorker,
  RequestMessage,
  Requests,
  RequestType,
  RunId,
  TickMessage,
  ToWorker,
} from '../../../protocol/messages';
import { loadForPrograms } from '../programs/load';
import type { Watchdog } from '../programs/watchdog';

/** A request that the worker has rejected. The message is a sentence for the user. */
export class RequestProblem extends Error {
  override readonly name = 'RequestProblem';
  /** The run itself is broken and cannot continue. */
  readonly fatal: boolean;
  /** Code that the request needs could not be loaded. */
  readonly missing: boolean;
  /** The path to the invalid part of the scenario. */
  readonly path: readonly PropertyKey[];
  constructor(message: string, fatal: boolean, missing = false, path: readonly PropertyKey[] = []) {
    super(message);
    this.path = path;
    this.fatal = fatal;
    this.missing = missing;
  }
}

/** The worker has failed or was closed. Its owner knows already, so this error need not be reported. */
export class WorkerGone extends RequestProblem {}

/** Tells whether a request failed because code could not be loaded. */
export function isMissingCode(error: unknown): error is RequestProblem {
  return error instanceof RequestProblem && error.missing;
}

export interface ClientEvents {
  onFrame: (frame: Frame) => void;
  /**
   * Called when the worker can no longer be used: it was not loaded, has thrown an error, or does not answer. All its
   * requests have failed.
   */
  onBroken: (problem: string) => void;
  /**
   * Called with `true` when loading the code takes a while, and with `false` when it has ended. Without this callback
   * the user sees no progress, so the client gives up after a timeout.
   */
  onLoading?: (loading: boolean) => void;
}

interface PendingRequest {
  resolve: (value: never) => void;
  reject: (problem: RequestProblem) => void;
  sinceMs: number;
  run: RunId;
}

/** A worker that has a pending request and sends nothing for this time counts as hung. */
const HANGS_AFTER_MS = 8_000;
const CHECK_EVERY_MS = 1_000;
const GIVES_UP_LOADING_AFTER_MS = 30_000;
const NOT_LOADED =
  'The simulator could not be loaded. Its file is missing or blocked: allow scripts for this site, and try again.';
export const SLOW_LOAD_MESSAGE = 'The simulator has not arrived yet: check the network, or reload the page.';

/** Some browsers throw at once for a blocked worker, where others send an error event later. */
function startWorker(): Worker | null {
  try {
    return new Worker(new URL('../../../worker/main.ts', import.meta.url), { type: 'module' });
  } catch {
    return null;
  }
}

export class WorkerClient {
  /** Tells whether the worker has loaded its first files and runs. */
  loaded = false;
  watchdog: Watchdog | null = null;
  private readonly worker = startWorker();
  private readonly events: ClientEvents;
  private readonly pending = new Map<number, PendingRequest>();
  private healthTimer: ReturnType<typeof setInterval> | undefined;
  private requestCount = 0;
  private tickSinceMs = 0;
  private tickedRun: RunId = 0;
  private lastMessageMs = 0;
  private checkedAtMs = performance.now();
  /** Why the worker can no longer be used; null while it can. */
  private problem: string | null = null;
  private loadingSinceMs: number | null = null;

  constructor(events: ClientEvents) {
    this.events = events;
    this.watchHealth();
    if (!this.worker) return;
    this.worker.onmessage = (event: MessageEvent<FromWorker>) => {
      this.receive(event.data);
    };
    this.worker.onerror = (event) => {
      event.preventDefault();
      // An event without a message means that a file could not be loaded.
      if (!event.message) this.fail(NOT_LOADED);
      else if (this.loaded) this.fail(event.message);
      else
        this.fail(`The simulator failed at its start (${event.message}): try again, or use another browser.`);
    };
  }

  /** Tells whether a tick has been sent that no frame has answered yet. */
  get ticking(): boolean {
    return this.tickSinceMs > 0;
  }

  /** The number of requests so far; null while a request or tick is pending. */
  get settledRequests(): number | null {
    return this.pending.size > 0 || this.ticking ? null : this.requestCount;
  }

  /** Tells whether the worker can no longer be used. Its runs are lost. */
  get isGone(): boolean {
    return this.problem !== null;
  }

  /** The runs for which an answer or a frame is on its way. */
  get busyRuns(): RunId[] {
    return [...[...this.pending.values()].map(({ run }) => run), ...(this.ticking ? [this.tickedRun] : [])];
  }

  request<T extends RequestType>(type: T, run: RunId, params: Requests[T]['ask']): Promise<ResponseOf<T>> {
    const request = ++this.requestCount;
    return new Promise<ResponseOf<T>>((resolve, reject) => {
      if (this.problem !== null) {
        reject(new WorkerGone(this.problem, false));
        return;
      }
      this.pending.set(request, { resolve, reject, sinceMs: performance.now(), run });
      this.post({ type, request, run, ...params } as RequestMessage);
    });
  }

  tick(tick: Omit<TickMessage, 'type'>): void {
    // The time of the first unanswered tick is kept. So a repeated tick does not make a hanging worker look alive.
    if (!this.ticking) this.tickSinceMs = performance.now();
    this.tickedRun = tick.run;
    this.post({ type: 'tick', ...tick });
  }

  /** Moves a run that is not on screen to the time of the current run. */
  follow(follow: Omit<FollowMessage, 'type'>): void {
    if (this.problem === null) this.post({ type: 'follow', ...follow });
  }

  private post(message: ToWorker): void {
    this.watchHealth();
    this.worker?.postMessage(message);
  }

  private receive(message: FromWorker): void {
    this.lastMessageMs = performance.now();
    this.watchHealth();
    // A worker that starts a second time has lost its runs, and would reject every request.
    if (message.type === 'ready' && this.loaded) this.fail('The browser started the simulator twice.');
    else if (message.type === 'ready') {
      this.loaded = true;
      this.noteLoading(false);
    } else if (message.type === 'loading') this.noteLoading(message.loading);
    else if (message.type === 'guest') this.watchUserCode(message.isRunning);
    else if (message.type === 'frame') {
      if (message.run === this.tickedRun) this.tickSinceMs = 0;
      this.events.onFrame(message);
    } else if (message.type === 'failed') this.fail(message.problem);
    else if (message.type === 'answer') {
      const pending = this.pending.get(message.request);
      this.pending.delete(message.request);
      if (message.ok) pending?.resolve(message.value as never);
      else {
        pending?.reject(new RequestProblem(message.problem, message.fatal, message.missing, message.path));
        if (message.fatal) this.fail(message.problem);
      }
    }
  }

  /**
   * The worker reports user code itself, so no caller can forget the watchdog. If that cannot load, the worker ends.
   */
  private watchUserCode(isRunning: boolean): void {
    loadForPrograms().then(
      (parts) => {
        (this.watchdog ??= new parts.Watchdog()).onHeartbeat(isRunning);
        this.watchHealth();
      },
      () => {
        this.fail(NOT_LOADED);
      },
    );
  }

  private noteLoading(loading: boolean): void {
    if (loading === (this.loadingSinceMs !== null)) return;
    this.loadingSinceMs = loading ? performance.now() : null;
    this.events.onLoading?.(loading);
  }

  /** Checks the worker's health regularly, until it has nothing left to do. */
  private watchHealth(): void {
    if (this.healthTimer !== undefined || this.problem !== null) return;
    this.checkedAtMs = performance.now();
    this.healthTimer = setInterval(() => {
      this.checkHealth();
      const isLoading = !this.loaded || this.loadingSinceMs !== null;
      if (isLoading || this.settledRequests === null || this.watchdog?.isRunning) return;
      clearInterval(this.healthTimer);
      this.healthTimer = undefined;
    }, CHECK_EVERY_MS);
  }

  /**
   * Checks whether the worker hangs. Time in which the page was suspended does not count, and neither does the time
   * in which the worker loads its files.
   */
  private checkHealth(): void {
    const nowMs = performance.now();
    if (!this.worker) this.fail(NOT_LOADED);
    else if (!this.loaded) this.noteLoading(true);
    if (!this.events.onLoading && nowMs - (this.loadingSinceMs ?? nowMs) > GIVES_UP_LOADING_AFTER_MS)
      this.fail(SLOW_LOAD_MESSAGE);
    const hasSlept = nowMs - this.checkedAtMs > 2 * CHECK_EVERY_MS;
    this.checkedAtMs = nowMs;
    if (this.watchdog?.isRunning) {
      const alarm = this.watchdog.alarm(hasSlept);
      if (alarm === null) return;
      for (const { reject } of this.pending.values()) reject(new RequestProblem(alarm, true));
      this.fail(alarm);
      return;
    }
    if (hasSlept) {
      if (this.tickSinceMs > 0) this.tickSinceMs = nowMs;
      for (const pending of this.pending.values()) pending.sinceMs = nowMs;
      return;
    }
    const oldestPendingMs = Math.min(
      this.tickSinceMs > 0 ? this.tickSinceMs : Infinity,
      ...[...this.pending.values()].map((pending) => pending.sinceMs),
    );
    // A worker that sends messages is busy with a long task, such as running to a distant time.
    if (this.loaded && nowMs - Math.max(oldestPendingMs, this.lastMessageMs) > HANGS_AFTER_MS)
      this.fail('The simulator does not respond.');
  }

  private fail(problem: string): void {
    if (this.problem !== null) return;
    this.close(problem);
    this.events.onBroken(problem);
  }

  /** Ends the worker. Pending requests fail. */
  close(problem = 'The simulator was closed.'): void {
    this.problem ??= problem;
    clearInterval(this.healthTimer);
    this.worker?.terminate();
    this.noteLoading(false);
    for (const { reject } of this.pending.values()) reject(new WorkerGone(problem, false, !this.loaded));
    this.pending.clear();
  }
}
