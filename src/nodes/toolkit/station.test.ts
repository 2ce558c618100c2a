import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Message } from '../../kernel/index';
import { displacedBy, nextServed, PRIORITIES } from '../../patterns/load-shedding/index';
import {
  countWaiting,
  findDisplaced,
  findNextServed,
  noneWaiting,
  rankOf,
} from '../serving/service/priority';
import {
  assign,
  createStation,
  dequeue,
  enqueue,
  findWaiting,
  findWorker,
  release,
  removeWaiting,
  takeOut,
  type Job,
} from './station';

/** Counts how often the message of any job is looked at. */
let reads = 0;

function createJob(call: number, priority = 'normal'): Job {
  const message = { from: `caller${call % 2}`, call: call >> 1, attempt: 1, body: { priority } } as unknown;
  return {
    get message() {
      reads++;
      return message as Message;
    },
    arrivedAtUs: 0,
    startedAtUs: -1,
    status: 'completed',
  };
}

function createQueue(jobs: readonly Job[], workers = 0) {
  const queue = { station: createStation(workers), waitingByRank: noneWaiting() };
  for (const job of jobs) {
    if (assign(queue.station, job, 0) >= 0) continue;
    enqueue(queue.station, job);
    countWaiting(queue, job, 1);
  }
  return queue;
}

it.each([3, 200])('finds and removes the jobs that a plain search does, with %i workers', async (workers) => {
  const station = createStation(workers);
  const waiting: Job[] = [];
  const draws = await fc.sample(fc.noBias(fc.tuple(fc.nat(9), fc.nat(599))), { numRuns: 8000, seed: 1 });
  for (const [step, [action, call]] of draws.entries()) {
    // The same attempt can arrive twice. In phases without searches, the index is dropped.
    const job = createJob(call);
    const isSame = (other: Job | null): boolean =>
      other?.message.call === job.message.call && other.message.from === job.message.from;
    if (action < 5) {
      if (assign(station, job, 0) < 0 && waiting.push(job)) enqueue(station, job);
    } else if (action === 5) release(station, call % workers, workers);
    else if (action === 6)
      expect(dequeue(station, call < 300)).toBe((call < 300 ? waiting.pop() : waiting.shift()) ?? null);
    else if (step % 4000 < 1500) {
      const place = waiting.findIndex(isSame);
      expect(findWorker(station, job.message)).toBe(station.workers.findIndex(isSame));
      expect(findWaiting(station, job.message)).toBe(waiting[place] ?? null);
      expect(removeWaiting(station, job.message)).toBeNull();
      if (place >= 0)
        expect(removeWaiting(station, waiting[place].message)).toBe(waiting.splice(place, 1)[0]);
    }
  }
  expect(station.index).toBeNull();
  expect(station.queue.slice(station.head).map((job, i) => job === waiting[i])).toEqual(
    waiting.map(() => true),
  );
});

it('cancels the jobs of a large station in linear time', () => {
  const jobs = Array.from({ length: 4000 }, (_, call) => createJob(call));
  const { station } = createQueue(jobs, 1000);
  reads = 0;
  for (const { message } of jobs) {
    if (findWaiting(station, message)) removeWaiting(station, message);
    else release(station, findWorker(station, message), 1000);
  }
  expect([station.busy, station.queue.length - station.head]).toEqual([0, 0]);
  expect(reads).toBeLessThan(10 * jobs.length);
});

it('serves and displaces by priority as the rules do on the whole queue', async () => {
  const priority = fc.constantFrom(...PRIORITIES, 'unknown');
  const property = fc.property(fc.array(priority), priority, fc.boolean(), (priorities, newcomer, isLifo) => {
    const jobs = priorities.map((one, call) => createJob(call, one));
    const [queue, ranks] = [createQueue(jobs), jobs.map(({ message }) => rankOf(message))];
    const { message } = createJob(0, newcomer);
    expect(findNextServed(queue, isLifo)).toBe(nextServed(ranks, isLifo));
    expect(findDisplaced(queue, message, isLifo)).toBe(displacedBy(rankOf(message), ranks, isLifo));
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

it('serves an important request without looking at the backlog of others', () => {
  const priorities = [...Array<string>(4000).fill('low'), 'high', 'low', 'high'];
  const queue = createQueue(priorities.map((one, call) => createJob(call, one)));
  reads = 0;
  expect(takeOut(queue.station, findNextServed(queue, false))?.message.call).toBe(2000);
  expect(reads).toBeLessThan(10);
});
