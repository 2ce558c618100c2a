/** A thread that draws steps. Each takes the next lab by itself, because the main thread is busy with the page. */
import { parentPort, workerData } from 'node:worker_threads';
import { illustrate } from './steps-draw';

const { ids, next } = workerData as { ids: string[]; next: Int32Array };

for (let i = Atomics.add(next, 0, 1); i < ids.length; i = Atomics.add(next, 0, 1))
  parentPort?.postMessage([ids[i], await illustrate(ids[i])]);
