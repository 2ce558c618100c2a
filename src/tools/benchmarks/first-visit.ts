/** How long a first visitor waits: with an empty cache, at 10 Mbit/s and a round trip of 50 ms. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { MESSAGE_STRIDE } from '../../protocol/messages';
import { timeUntilMoving, timeUntilText, watch } from './in-page';
import { median } from './measure';
import type { Stage } from './places';
import type { SingleRow } from './row';
import { FAST, scaledRow } from './scale';
import { slowHost, type Network } from './slow-host';

const SLOW_NETWORK: Network = { bitsPerSec: 10e6, roundTripMs: 50 };
/** Without delays, a visit takes only the time of the processor. */
const NO_NETWORK: Network = { bitsPerSec: Infinity, roundTripMs: 0 };
const VISITS = 7;

/** The median of several visits, each in a new browser context. @param wait runs in the page */
async function visitMs(
  stage: Stage,
  network: Network,
  path: string,
  wait: () => Promise<number>,
): Promise<number> {
  const server = slowHost((await stage.builtApp()).folder, network).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const times: number[] = [];
  try {
    // The first visit does not count: the server compresses its files then.
    while (times.length <= VISITS) {
      const page = await stage.newPage();
      await page.addInitScript(watch, MESSAGE_STRIDE);
      await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${path}`, {
        waitUntil: 'commit',
      });
      times.push(await page.evaluate(wait));
      await page.context().close();
    }
  } finally {
    server.close();
    server.closeAllConnections();
  }
  return median(times.slice(1));
}

export function firstVisits(stage: Stage): SingleRow[] {
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;
  const row = (name: string, path: string, wait: () => Promise<number>, goalMs: number): SingleRow =>
    scaledRow(stage, {
      name: `first visit: ${name}`,
      goal: `≤ ${seconds(goalMs)}`,
      simjs: FAST,
      measure: async () => ({
        totalMs: await visitMs(stage, SLOW_NETWORK, path, wait),
        processorMs: await visitMs(stage, NO_NETWORK, path, wait),
      }),
      // A faster processor does not make the network faster, so only its own share is scaled.
      judge: ({ totalMs, processorMs }, faster) => {
        const scaledMs = totalMs + processorMs * (faster - 1);
        return {
          says: `${seconds(totalMs)}, ${seconds(processorMs)} without delays`,
          scaled: seconds(scaledMs),
          met: scaledMs <= goalMs,
        };
      },
    });
  return [
    row('front page shows its text', '', timeUntilText, 1000),
    row('Raft moves', '#/raft', timeUntilMoving, 2500),
  ];
}
