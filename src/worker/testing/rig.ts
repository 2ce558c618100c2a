/** A test harness around `Host`, with a fake clock and a manual scheduler. */
import type {
  ResponseOf,
  Frame,
  FromWorker,
  JobRequest,
  JobKind,
  Jobs,
  RequestType,
  Requests,
} from '../../protocol/messages';
import { createLog } from '../../run/shared/log';
import type { RunSpec } from '../../run/session';
import { chain } from '../../run/testing/sessions';
import type { Claims } from '../../scenario/lab/types';
import { Host } from '../host';
import './parts';

/** The spec of a run of the chain, which has three nodes in a row. */
export function chainSpec(change: Partial<RunSpec> = {}): RunSpec {
  return { scenario: chain, knobs: {}, seed: 3, invariants: [], log: createLog(), ...change };
}

type AnswerMessage = FromWorker & { type: 'answer' };

export class Rig {
  readonly posted: FromWorker[] = [];
  readonly transferred: (ArrayBufferLike[] | undefined)[] = [];
  readonly host: Host;
  /** Real milliseconds that pass at every read of the clock. A high value simulates a slow machine. */
  msPerClockRead = 0;
  nowMs = 0;
  private readonly waiting: (() => void)[] = [];
  private requests = 0;

  constructor(loadClaims: (lab: string) => Promise<Claims> = () => Promise.resolve({})) {
    this.host = new Host({
      post: (message, transfer) => {
        this.posted.push(message);
        this.transferred.push(transfer);
      },
      clockMs: () => (this.nowMs += this.msPerClockRead),
      later: (action) => this.waiting.push(action),
      loadClaims,
    });
  }

  get frames(): Frame[] {
    return this.posted.filter((message) => message.type === 'frame');
  }

  get lastFrame(): Frame {
    const frame = this.frames.at(-1);
    if (!frame) throw new Error('There has been no frame.');
    return frame;
  }

  /** The host has scheduled a callback that has not run yet. */
  get busy(): boolean {
    return this.waiting.length > 0;
  }

  /** Runs the host's next scheduled callback. */
  runNext(): void {
    this.waiting.shift()?.();
  }

  /** Sends a tick for a run, and calls the host until it has no more work. */
  tick(elapsedMs: number, speed: number, run = 1): void {
    this.send(elapsedMs, speed, run);
    while (this.busy) this.runNext();
  }

  /** Sends a tick without calling the host again. */
  send(elapsedMs: number, speed: number, run = 1): void {
    this.host.receive({ type: 'tick', run, elapsedMs, speed });
  }

  /** Sends a request, and runs the host until it responds, with a result or an error. */
  async reply(message: object, run = 1): Promise<AnswerMessage> {
    const request = ++this.requests;
    this.host.receive({ ...message, run, request } as Parameters<Host['receive']>[0]);
    for (;;) {
      const found = await this.answerTo(request);
      if (found) return found;
      if (!this.busy) throw new Error('The host owes an answer and does nothing.');
      this.runNext();
    }
  }

  /** Sends a request and returns its result. Throws when the request is rejected. */
  async ask<T extends RequestType>(type: T, ask: Requests[T]['ask'], run = 1): Promise<ResponseOf<T>> {
    const answer = await this.reply({ type, ...ask }, run);
    if (!answer.ok) throw new Error(answer.problem);
    return answer.value as ResponseOf<T>;
  }

  job<K extends JobKind>(kind: K, plan: Jobs[K]['plan'], job: Jobs[K]['job']): Promise<Jobs[K]['result']> {
    return this.ask('job', { kind, plan, job } as JobRequest);
  }

  /** The number of `busy` heartbeats that the host has sent. */
  get heartbeats(): number {
    return this.posted.filter(({ type }) => type === 'busy').length;
  }

  /** The response to a request, if it arrives after a few microtasks. No scheduled callback is run. */
  async answerTo(request: number): Promise<AnswerMessage | undefined> {
    for (let i = 0; i < 8; i++) await Promise.resolve();
    return this.posted.find((one): one is AnswerMessage => one.type === 'answer' && one.request === request);
  }
}

/** A rig with one open run. */
export async function rigWithRun(spec: RunSpec = chainSpec()): Promise<Rig> {
  const rig = new Rig();
  await rig.ask('open', { lab: 'none', spec, at: null });
  return rig;
}
