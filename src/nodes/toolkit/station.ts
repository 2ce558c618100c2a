/**
 * A station: some workers with a bounded queue in front of them. Services, databases and caches use it. It is plain
 * data; its node draws the service times, starts the work and sends the replies.
 */
import { gauge, withHarm } from '../../kernel/index';
import type { Context, Harm, Message, Probe, ProbeAnswer, Status } from '../../kernel/index';
import type { NodeSummary, Tone } from '../display/index';
import { addPlace, findPlaces, removePlace, WAITING, type Attempt, type JobIndex } from './job-index';

/** A request inside a station. */
export type Job<M extends Message = Message> = {
  message: M;
  arrivedAtUs: number;
  /** The time at which a worker began it; −1 while it waits. */
  startedAtUs: number;
  /** The result of the job, unless something else happens first. */
  status: Status;
};

export type Station<M extends Message = Message> = {
  /** The job of each worker; null for an idle one. */
  workers: (Job<M> | null)[];
  idle: number[];
  busy: number;
  /** Waiting jobs from `head` on; null for removed ones before it. */
  queue: (Job<M> | null)[];
  head: number;
  index: JobIndex | null;
  /** The working time of all workers until `atUs`, and the number of those that have been busy since. */
  worked: { us: number; atUs: number; busy: number };
};

/** A station whose workers are all idle. A `workerPool` sets their number itself. */
export function createStation<M extends Message = Message>(workers = 0): Station<M> {
  const station: Station<M> = {
    workers: [],
    idle: [],
    busy: 0,
    queue: [],
    head: 0,
    index: null,
    worked: { us: 0, atUs: 0, busy: 0 },
  };
  resizeStation(station, workers);
  return station;
}

export function waitingCount(station: Station): number {
  return station.queue.length - station.head;
}

/** Gives a job to an idle worker. @returns the worker, or −1 when all are busy */
export function assign<M extends Message>(station: Station<M>, job: Job<M>, nowUs: number): number {
  const worker = station.idle.pop();
  if (worker === undefined) return -1;
  station.workers[worker] = job;
  station.busy++;
  if (station.index) indexJob(station, station.index, job, worker);
  job.startedAtUs = nowUs;
  return worker;
}

/** Adds a job to the queue. */
export function enqueue<M extends Message>(station: Station<M>, job: Job<M>): void {
  station.queue.push(job);
  if (station.index) indexJob(station, station.index, job, WAITING);
}

/** Removes the next waiting job: the oldest, or the newest when the queue is a stack. Null when none waits. */
export function dequeue<M extends Message>(station: Station<M>, newestFirst: boolean): Job<M> | null {
  const waiting = waitingCount(station);
  return waiting === 0 ? null : takeOut(station, newestFirst ? waiting - 1 : 0);
}

/** Up to this many jobs, a search is faster than an index. */
const MOST_SEARCHED = 128;

function indexJob(station: Station, index: JobIndex, job: Job, place: number): void {
  addPlace(index, job.message, place);
  // Keeping it has now cost as much as building it again would.
  if (index.changes > MOST_SEARCHED + index.places.size) station.index = null;
}

/** The places of an attempt, by the index; null for a station that is small enough to search. */
function lookUpPlaces(station: Station, attempt: Attempt): readonly number[] | null {
  if (station.index === null) {
    if (station.workers.length + waitingCount(station) <= MOST_SEARCHED) return null;
    const index: JobIndex = { places: new Map(), changes: 0 };
    for (const [worker, job] of station.workers.entries()) if (job) addPlace(index, job.message, worker);
    for (const job of station.queue) if (job) addPlace(index, job.message, WAITING);
    station.index = index;
  }
  return findPlaces(station.index, attempt);
}

function isOf({ message }: Job, { from, call, attempt }: Attempt): boolean {
  return message.call === call && message.attempt === attempt && message.from === from;
}

/** The place in the queue of the oldest job of an attempt that passes a test, or −1. */
function findInQueue(station: Station, attempt: Attempt, test: (job: Job) => boolean): number {
  if (waitingCount(station) === 0 || lookUpPlaces(station, attempt)?.includes(WAITING) === false) return -1;
  const { queue, head } = station;
  // Callers usually give up the oldest job first.
  for (let i = head; i < queue.length; i++) {
    const job = queue[i];
    if (job !== null && test(job)) return i - head;
  }
  return -1;
}

/** The waiting job that a caller has given up with this note; null when it does not wait here. */
export function findWaiting<M extends Message>(station: Station<M>, note: Attempt): Job<M> | null {
  const place = findInQueue(station, note, (job) => isOf(job, note));
  return place < 0 ? null : station.queue[station.head + place];
}

/** The worker with the job that a caller has given up with this note, or −1. */
export function findWorker(station: Station, note: Attempt): number {
  const workers = lookUpPlaces(station, note)?.filter((place) => place !== WAITING);
  if (!workers) return station.workers.findIndex((job) => job !== null && isOf(job, note));
  return workers.length > 0 ? Math.min(...workers) : -1;
}

/** Removes the job of a message from the queue. @returns the job, or null when it does not wait */
export function removeWaiting<M extends Message>(station: Station<M>, message: Message): Job<M> | null {
  const place = findInQueue(station, message, (job) => job.message === message);
  return place < 0 ? null : takeOut(station, place);
}

/** Removes the job at a place of the queue; 0 is the oldest. Near the head, the older jobs close the gap. */
export function takeOut<M extends Message>(station: Station<M>, place: number): Job<M> | null {
  const { queue, head, index } = station;
  const job = queue[head + place];
  if (index && job) removePlace(index, job.message, WAITING);
  if (place > 0 && head + place === queue.length - 1) return queue.pop() ?? null;
  if (4 * place > waitingCount(station)) return queue.splice(head + place, 1)[0];
  for (let i = head + place; i > head; i--) queue[i] = queue[i - 1];
  queue[station.head++] = null;
  if (station.head > 64 && station.head * 2 > queue.length) {
    station.queue = queue.slice(station.head);
    station.head = 0;
  }
  return job;
}

/** Frees a worker. @returns its job, or null when it has none */
export function release<M extends Message>(
  station: Station<M>,
  worker: number,
  workers: number,
): Job<M> | null {
  const job = station.workers[worker];
  if (job === null) return null;
  station.workers[worker] = null;
  station.busy--;
  if (station.index) removePlace(station.index, job.message, worker);
  if (worker < workers) station.idle.push(worker);
  else trimWorkers(station, workers);
  return job;
}

/** Changes the number of workers. Surplus workers finish their jobs. */
export function resizeStation(station: Station, workers: number): void {
  while (station.workers.length < workers) station.workers.push(null);
  trimWorkers(station, workers);
  station.idle = [];
  for (let worker = workers - 1; worker >= 0; worker--) {
    if (station.workers[worker] === null) station.idle.push(worker);
  }
}

function trimWorkers(station: Station, workers: number): void {
  while (station.workers.length > workers && station.workers[station.workers.length - 1] === null) {
    station.workers.pop();
  }
}

/** The functions of the node that a station needs. */
type Owner = Pick<Context, 'nowUs' | 'gauge'>;
/** Begins the work on a job that a worker has taken. */
type Serve<M extends Message> = (job: Job<M>, worker: number) => void;

/**
 * An idle worker serves a request, or it waits in the queue. The result is false when the queue is full.
 * @shown receives a request from {message.from}
 * @value worker: {$ < 0 ? 'none idle' : 'worker ' + ($ + 1)}
 * @value waitingCount, capacity: {$} request|requests
 * @changes busy
 * @decides worker >= 0 || waitingCount
 */
// prettier-ignore
export function admit<M extends Message>(
  owner: Owner, station: Station<M>, message: M,
  capacity: number, serve: Serve<M>,
): boolean {
  const job: Job<M> = {
    message, arrivedAtUs: owner.nowUs, startedAtUs: -1,
    status: 'completed',
  };
  // −1 when all workers are busy.
  const worker = assign(station, job, owner.nowUs);
  const fits = worker >= 0 || waitingCount(station) < capacity;
  if (worker >= 0) serve(job, worker);
  else if (fits) enqueue(station, job);
  showLoad(owner, station);
  return fits;
}

/** Gives waiting jobs to idle workers. */
export function takeWaiting<M extends Message>(
  owner: Owner,
  station: Station<M>,
  serve: Serve<M>,
  newestFirst = false,
): void {
  while (station.idle.length > 0) {
    const next = dequeue(station, newestFirst);
    if (next === null) break;
    serve(next, assign(station, next, owner.nowUs));
  }
  showLoad(owner, station);
}

/** Updates the gauges of a station. */
export function showLoad(owner: Owner, station: Station): void {
  showBusy(owner, station);
  owner.gauge('queueLength', waitingCount(station));
}

/** Updates the gauge of the busy workers, and their working time. */
export function showBusy(owner: Owner, { busy, worked }: Station): void {
  worked.us += worked.busy * (owner.nowUs - worked.atUs);
  worked.atUs = owner.nowUs;
  worked.busy = busy;
  owner.gauge('busyWorkers', busy);
}

type Probed = Pick<Context, 'nowUs' | 'answerProbe'> & { readonly params: { readonly workers: number } };

/** Answers a probe with the load of a station, and with a report of its work when the probe asks for one. */
export function probeStation(
  ctx: Probed,
  { station }: { station: Station },
  probe: Probe,
  more: Partial<ProbeAnswer> = {},
  busyUsOf = (workerUs: number): number => workerUs,
): void {
  const { us, atUs, busy } = station.worked;
  const report = { busyUs: busyUsOf((us + busy * (ctx.nowUs - atUs)) / ctx.params.workers), atUs: ctx.nowUs };
  const load = station.busy + waitingCount(station);
  ctx.answerProbe(probe, { load, ...more, ...(probe.body?.report && { report }) });
}

/** The harm of a station that cannot keep up. It is less severe than any that a kind declares for itself. */
export const QUEUED: Harm = { to: 'users', one: 'call is queued', many: 'calls are queued', rank: 1 };

/** Gauges of every node that serves with a station. */
export const stationMetrics = {
  queueLength: withHarm(gauge('requests', 'queued requests', 'less', 'memory'), QUEUED),
  busyWorkers: gauge('workers', 'workers that process a request', 'neither', 'memory'),
};

/** The utilisation of the workers. */
export function busyMeter(workers: number): NodeSummary['meters'][number] {
  return { label: 'busy', text: { metric: 'busyWorkers', stat: 'mean', times: 100 / workers }, unit: '%' };
}

const SLOTS_DRAWN = 12;

/**
 * The queue as visible places, one per waiting job. Jobs beyond the limit are only counted. The places are warnings
 * when the queue is nearly full.
 */
export function queueSlots(
  station: Station,
  capacity: number,
): { label: string; tones: Tone[]; hidden: number } {
  const waiting = waitingCount(station);
  const drawn = Math.min(capacity, SLOTS_DRAWN);
  const tone: Tone = waiting >= capacity ? 'bad' : waiting >= capacity * 0.75 ? 'warn' : 'calm';
  const tones = Array.from({ length: drawn }, (_, i): Tone => (i < waiting ? tone : 'muted'));
  return {
    label: `queue ${waiting} of ${capacity}`,
    tones,
    hidden: Math.max(0, waiting - drawn),
  };
}

/** Records the time that a job has spent in the queue. Call it when the job leaves the queue. */
export function spanWaiting(ctx: Pick<Context, 'nowUs' | 'span'>, { arrivedAtUs, message }: Job): void {
  if (arrivedAtUs < ctx.nowUs) ctx.span('waiting', arrivedAtUs, message);
}

export function describeFull(station: Station): string {
  const waiting = waitingCount(station);
  const workers = station.busy === 1 ? 'its only worker is' : `all ${station.busy} workers are`;
  return `${workers} busy, and ${waiting > 0 ? `its queue of ${waiting} is full` : 'it has no queue'}`;
}

export function rejectAsFull(
  ctx: Pick<Context, 'id' | 'reply' | 'explain'>,
  station: Station,
  message: Message,
): void {
  ctx.explain?.(message.request, 'rejected', `{${ctx.id}} rejects the request: ${describeFull(station)}.`);
  ctx.reply(message, 'rejected');
}
