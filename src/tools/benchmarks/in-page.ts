/// <reference lib="dom" />
/**
 * Functions that measure a running page. Each function is sent to the page as text, so it uses nothing outside itself.
 */

/** The activity of the page since the last call of `takeDoings`. */
export interface Doings {
  /** Number of animation frames that ran a callback. */
  frames: number;
  /** Number of messages from the worker, and number of frames among them. */
  messages: number;
  pictures: number;
  /** Number of messages in flight in the last frame of the worker. */
  inFlight: number;
  /** The simulated time of that frame. */
  atUs: number;
  /** The real time of the tick that this frame answers. */
  tickMs: number;
  /** How far the latest data for the charts reach. In a forecast that is beyond the frame. */
  chartsUs: number;
  /** Lengths of tasks that took longer than 50 ms, in milliseconds. */
  longTasks: number[];
}

declare global {
  var doings: Doings;
}

/**
 * Starts the counters. Must run before the page's own script. @param stride number of values per message in a frame
 */
export function watch(stride: number): void {
  const doings: Doings = {
    frames: 0,
    messages: 0,
    pictures: 0,
    inFlight: 0,
    atUs: 0,
    tickMs: 0,
    chartsUs: 0,
    longTasks: [],
  };
  globalThis.doings = doings;
  const request = requestAnimationFrame.bind(globalThis);
  globalThis.requestAnimationFrame = (callback) =>
    request((ms) => {
      doings.frames++;
      callback(ms);
    });
  let tickMs = 0;
  globalThis.Worker = class extends Worker {
    override postMessage(
      message: { type?: string },
      options?: StructuredSerializeOptions | Transferable[],
    ): void {
      if (message.type === 'tick') tickMs = performance.now();
      super.postMessage(message, Array.isArray(options) ? { transfer: options } : options);
    }

    constructor(address: string | URL, options?: WorkerOptions) {
      super(address, options);
      this.addEventListener(
        'message',
        ({
          data,
        }: MessageEvent<{
          messages?: Float64Array;
          position: { us: number };
          value?: { signals?: object; atUs: number } | null;
        }>) => {
          doings.messages++;
          if (data.value?.signals) doings.chartsUs = data.value.atUs;
          if (!data.messages) return;
          doings.pictures++;
          doings.atUs = data.position.us;
          doings.tickMs = tickMs;
          doings.inFlight = data.messages.length / stride;
        },
      );
    }
  };
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) doings.longTasks.push(duration);
  }).observe({ type: 'longtask' });
}

/** Lets the page run for this many milliseconds. @returns times from one animation frame to the next */
export function timeFrames(ms: number): Promise<number[]> {
  return new Promise((resolve) => {
    const gaps: number[] = [];
    let first = 0;
    let last = 0;
    const onFrame = (nowMs: number): void => {
      if (last > 0) gaps.push(nowMs - last);
      else first = nowMs;
      last = nowMs;
      if (nowMs - first < ms) requestAnimationFrame(onFrame);
      else resolve(gaps);
    };
    requestAnimationFrame(onFrame);
  });
}

/** Returns the activity since the last call. */
export function takeDoings(): Doings {
  const taken = { ...globalThis.doings };
  Object.assign(globalThis.doings, { frames: 0, messages: 0, pictures: 0, longTasks: [] });
  return taken;
}

export function pasteText(text: string): void {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', text);
  document.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
}

/** Milliseconds from the start of the navigation to the first frame after the front page has drawn its text. */
export async function timeUntilText(): Promise<number> {
  const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);
  while (!document.querySelector('main h1')?.textContent.startsWith('Break distributed systems')) {
    if (performance.now() > 60_000) throw new Error('The front page has no text.');
    await nextFrame();
  }
  await nextFrame();
  return performance.now();
}

/** Milliseconds from the start of the navigation until a lab shows its nodes, and its time advances. Needs `watch`. */
export async function timeUntilMoving(): Promise<number> {
  const times = new Set<number>();
  while (times.size < 2) {
    if (performance.now() > 60_000) throw new Error('The lab does not move.');
    await new Promise(requestAnimationFrame);
    const { pictures, atUs } = globalThis.doings;
    if (pictures > 0 && document.querySelector('.react-flow__node, [data-node]')) times.add(atUs);
  }
  return performance.now();
}

/**
 * Milliseconds from the next press of the pointer until the charts have drawn a whole forecast. Needs `watch`.
 * @returns an object, so that the caller can press while the time is still open
 */
export function timeForecast(aheadUs: number): { ms: Promise<number> } {
  const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);
  const pressed = new Promise<Event>((resolve) => {
    addEventListener('pointerdown', resolve, { once: true, capture: true });
  });
  const ms = pressed.then(async ({ timeStamp }) => {
    while (globalThis.doings.chartsUs < globalThis.doings.atUs + aheadUs) {
      if (performance.now() - timeStamp > 60_000) throw new Error('The forecast does not end.');
      await nextFrame();
    }
    await nextFrame();
    return performance.now() - timeStamp;
  });
  return { ms };
}

/** Milliseconds from the next key until the Code panel has been busy, and has drawn its answer. */
export function timeCode(): { ms: Promise<number> } {
  const panel = document.querySelector('[aria-label="Code"] [aria-busy]');
  if (!panel) throw new Error('The Code panel is not open.');
  const pressed = new Promise<Event>((resolve) => {
    addEventListener('keydown', resolve, { once: true, capture: true });
  });
  const answered = new Promise<void>((resolve, reject) => {
    setTimeout(reject, 10_000, new Error('The step shows no code.'));
    new MutationObserver((_changes, observer) => {
      if (panel.ariaBusy === 'true') return;
      observer.disconnect();
      resolve();
    }).observe(panel, { attributeFilter: ['aria-busy'] });
  });
  const ms = Promise.all([pressed, answered]).then(async ([{ timeStamp }]) => {
    await new Promise(requestAnimationFrame);
    return performance.now() - timeStamp;
  });
  return { ms };
}

/** The animation frames and the milliseconds from the next click until a frame draws this node as down. */
export function timeEffect(id: string): { effect: Promise<{ frames: number; ms: number }> } {
  const isDown = (): boolean =>
    document.querySelector(`[data-id="${id}"] > [data-fault="down"], [data-id="${id}"][data-mode="down"]`) !==
    null;
  const pressed = new Promise<Event>((resolve) => {
    addEventListener('pointerup', resolve, { once: true, capture: true });
  });
  const effect = pressed.then(async ({ timeStamp }) => {
    let frames = 0;
    do {
      if (performance.now() - timeStamp > 60_000) throw new Error(`${id} does not go down.`);
      await new Promise(requestAnimationFrame);
      frames++;
    } while (!isDown());
    return { frames, ms: performance.now() - timeStamp };
  });
  return { effect };
}
