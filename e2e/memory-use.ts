/** Measures what a tab and its workers hold after garbage collection, through Chromium's DevTools protocol. */
import type { CDPSession, Page } from '@playwright/test';

export interface MemoryUse {
  pageMb: number;
  /** The sum over all workers. */
  workerMb: number;
  /** Detached nodes count too. */
  nodes: number;
  listeners: number;
  workers: number;
}

type Send = (method: 'HeapProfiler.collectGarbage' | 'Runtime.getHeapUsage') => Promise<unknown>;

/** Objects that span the JavaScript heap and the DOM are freed only by a later collection. */
const COLLECTIONS = 3;

/** With the memory of array buffers, which lies outside the heap. */
async function heapMb(send: Send): Promise<number> {
  for (let i = 0; i < COLLECTIONS; i++) await send('HeapProfiler.collectGarbage');
  const usage = (await send('Runtime.getHeapUsage')) as { usedSize: number; backingStorageSize?: number };
  return (usage.usedSize + (usage.backingStorageSize ?? 0)) / 1e6;
}

/** Playwright has no protocol session for a worker, so its messages go through that of the tab. */
async function workerHeapMb(tab: CDPSession, targetId: string): Promise<number> {
  const { sessionId } = await tab.send('Target.attachToTarget', { targetId, flatten: false });
  const mb = await heapMb(async (method) => {
    const response = new Promise((resolve) => {
      tab.on('Target.receivedMessageFromTarget', function onMessage({ message }) {
        const { id, result } = JSON.parse(message) as { id?: number; result?: unknown };
        // Events have no id.
        if (id === undefined) return;
        tab.off('Target.receivedMessageFromTarget', onMessage);
        resolve(result);
      });
    });
    await tab.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) });
    return response;
  });
  await tab.send('Target.detachFromTarget', { sessionId });
  return mb;
}

export async function memoryUse(page: Page): Promise<MemoryUse> {
  const tab = await page.context().newCDPSession(page);
  const pageMb = await heapMb((method) => tab.send(method));
  const { nodes, jsEventListeners: listeners } = await tab.send('Memory.getDOMCounters');
  const { targetInfos } = await tab.send('Target.getTargets');
  const workers = targetInfos.filter(({ type }) => type === 'worker');
  let workerMb = 0;
  for (const { targetId } of workers) workerMb += await workerHeapMb(tab, targetId);
  await tab.detach();
  const rounded = (mb: number): number => Math.round(mb * 10) / 10;
  return { pageMb: rounded(pageMb), workerMb: rounded(workerMb), nodes, listeners, workers: workers.length };
}
