/// <reference lib="webworker" />
/** Starts the host in a Web Worker, and connects it to `postMessage`. */
import { beforePrograms } from '../nodes/languages';
import type { ToWorker } from '../protocol/messages';
import { Host } from './host';
import type { HostOptions } from './host-options';
import { warmUp } from './warm-up';

declare const self: DedicatedWorkerGlobalScope;

/** A message to itself arrives after all waiting messages, and without the delay of a timer. */
const channel = new MessageChannel();
const actions: (() => void)[] = [];
channel.port1.onmessage = () => actions.shift()?.();

function later(action: () => void): void {
  actions.push(action);
  channel.port2.postMessage(null);
}

const options: HostOptions = {
  post: (message, transfer) => {
    self.postMessage(message, (transfer ?? []) as ArrayBuffer[]);
  },
  clockMs: () => performance.now(),
  later,
  loadClaims: async (lab) => (await import('../labs/claims')).loadClaims(lab),
};
const host = new Host(options);
beforePrograms(async () => {
  (await import('./programs')).hostPrograms(options);
});

/** The figures of a story page run here, with this worker's copy of the kinds. */
async function serveFigures(port: MessagePort): Promise<void> {
  try {
    (await import('../figures/host')).serve(port);
  } catch (error) {
    port.postMessage({ problem: String(error) });
  }
}

/** The first request opens a run. The JIT warms up while the code for it is being loaded. */
let warm = false;

self.onmessage = (event: MessageEvent<ToWorker | 'figures'>) => {
  if (event.data === 'figures') {
    void serveFigures(event.ports[0]);
    return;
  }
  host.receive(event.data);
  if (!warm) later(warmUp);
  warm = true;
};
