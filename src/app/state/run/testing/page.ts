/**
 * A test harness for the run controller, with a real host and fake browser APIs. The test advances time and messages.
 */
import { afterAll, afterEach, beforeEach, vi } from 'vitest';
import { chain } from '../../../../run/testing/sessions';
import type { Lab } from '../../../../scenario/lab/types';
import { HostWorker } from './host-worker';

export const lab = {
  scenario: chain,
  opensAtSec: 0,
  knobs: [{ target: 'back.workers' }],
  invariants: [],
} as unknown as Lab;

let animations: (() => void)[] = [];
/** Messages on their way, and slices of computation to be done. */
const pendingTasks: (() => void)[] = [];

/** Completes everything that is in progress. */
export async function settle(): Promise<void> {
  for (let idleTurns = 0; idleTurns < 12;) {
    const next = pendingTasks.shift();
    next?.();
    idleTurns = next ? 0 : idleTurns + 1;
    await Promise.resolve();
  }
}

/** Advances the page by a number of animation frames, with all their effects. */
export async function animate(frames: number, everyMs = 16): Promise<void> {
  for (let i = 0; i < frames; i++) {
    vi.advanceTimersByTime(everyMs);
    const due = animations;
    animations = [];
    for (const action of due) action();
    await settle();
  }
}

/** Lets the page run until this has happened. Code that is loaded on demand takes real time. */
export async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) {
    await animate(1, 100);
    await vi.dynamicImportSettled();
  }
}

/** The result of an action that may load code, or wait for frames. */
export async function finish<T>(action: Promise<T>): Promise<T> {
  let isOver = false;
  const over = action.finally(() => (isOver = true));
  await settle();
  await until(() => isOver);
  return over;
}

/** Opens a lab on a new page and lets it run. */
export async function openPage() {
  vi.resetModules();
  HostWorker.made = [];
  HostWorker.served = true;
  HostWorker.soon = (action) => pendingTasks.push(action);
  animations = [];
  pendingTasks.length = 0;
  const { controller } = await import('../controller');
  const steps = await import('../steps');
  const { useLab } = await import('../store');
  const opening = controller.openLab('chain', lab);
  await settle();
  await opening;
  const state = () => useLab.getState();
  const worker = (): HostWorker => {
    const newest = HostWorker.made.at(-1);
    if (!newest) throw new Error('There is no worker.');
    return newest;
  };
  /** The result of an action, after everything else has been completed. */
  const done = async <T>(action: Promise<T>): Promise<T> => {
    await settle();
    return action;
  };
  const hash = async () => (await done(controller.request('summary', {})))?.traceHash;
  const notices = () => state().notices.map(({ text }) => text);
  return { controller, steps, state, worker, done, hash, notices };
}

/** Installs fake timers, animation frames and workers for each test of a file. */
export function installFakeBrowser(): void {
  beforeEach(() => {
    vi.useFakeTimers();
    vi.stubGlobal('document', { addEventListener: () => undefined, querySelector: () => null });
    vi.stubGlobal('requestAnimationFrame', (action: () => void) => animations.push(action));
    vi.stubGlobal('cancelAnimationFrame', () => {
      animations = [];
    });
    vi.stubGlobal('Worker', HostWorker);
  });

  afterEach(() => {
    vi.restoreAllMocks();
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  // The next file in this process must not get the last controller, whose worker answers only in `settle`.
  afterAll(() => {
    vi.resetModules();
  });
}
