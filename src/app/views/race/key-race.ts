/**
 * Runs a race, which is a comparison of cache eviction policies, on a list of keys. A worker computes it in the
 * background. The previous result stays visible until the next one has finished.
 */
import { create } from 'zustand';
import type {
  DrawnStream,
  KeyColumns,
  KeyRace,
  OpenedRace,
  RacePicture,
  RaceResult,
  RaceWish,
} from '../../../nodes/caching/view';
import type { SentFile } from '../../../protocol/messages';
import { RequestProblem, type WorkerClient } from '../../state/run/client';
import { WorkerPool } from '../../state/run/worker-pool';
import { sampleKeys } from './sample-keys';

/** The possible sources of a race: a text, a file, or a generated stream. */
export type KeySource = string | SentFile | DrawnStream;

/** A finished race. */
export interface FinishedRace {
  /** The source of the race, in words. */
  title: string;
  /** What the worker found in the list: the numbers of reads and keys, and the cache capacity. */
  opened: OpenedRace;
  rows: RaceResult['rows'];
}

/**
 * A list with several columns. The user can choose the column that holds the keys, and must choose it when it is
 * unclear.
 */
export interface TabularList {
  title: string;
  from: KeySource;
  /** The requested cache capacity and TTL. */
  rules: RaceWish;
  columns: KeyColumns;
}

export const SAMPLE_TITLE = 'a sample of popular keys and scans';
export const SAMPLE_KEYS = sampleKeys();

interface KeyRaceState {
  labId: string;
  finishedRace: FinishedRace | null;
  /** The progress of the running race, from 0 to 1; null when none is running. */
  done: number | null;
  /** Why the last list was rejected, or which parts of it were skipped. */
  problems: readonly string[];
  /** The last list, if it has columns. */
  tabularList: TabularList | null;
}

const IDLE: KeyRaceState = {
  labId: '',
  finishedRace: null,
  done: null,
  problems: [],
  tabularList: null,
};

export const useKeyRace = create<KeyRaceState>(() => IDLE);

/** The id of the race: a worker has one race open at a time. */
const RACE_ID = 1;

/** Has the worker perform one step of the race task. */
async function requestStep<S extends keyof KeyRace>(
  client: WorkerClient,
  step: S,
  params: KeyRace[S]['ask'],
  file: SentFile | null = null,
): Promise<KeyRace[S]['answer']> {
  const sent = { name: 'key-race', step, ask: params, file, budgetMs: SLICE_MS };
  // The task with this name has exactly these steps.
  return (await client.request('task', RACE_ID, sent)) as KeyRace[S]['answer'];
}

const NO_KEYS_MESSAGE = 'The text has no keys: give one key on each line.';
/** The worker checks for new messages after this many milliseconds of work. */
const SLICE_MS = 100;

/** The worker of the visible race, which can return any moment of it, and the worker of the race in progress. */
let shownPool: WorkerPool | null = null;
let runningPool: WorkerPool | null = null;

/** Cancels the race in progress. */
export function stopRace(): void {
  runningPool?.end();
  runningPool = null;
  useKeyRace.setState({ done: null });
}

/** Shows why a list was rejected before it was read. */
export function rejectList(errorMessage: string): void {
  useKeyRace.setState({ problems: [errorMessage], tabularList: null });
}

/** Forgets the races of the previous lab, and starts that of the sample. */
export function resetForLab(labId: string): void {
  if (useKeyRace.getState().labId === labId) return;
  stopRace();
  shownPool?.end();
  shownPool = null;
  useKeyRace.setState({ ...IDLE, labId });
  void startRace(SAMPLE_TITLE, SAMPLE_KEYS, { capacity: null, ttlReads: null });
}

/**
 * Compares all eviction schemes on a list of keys.
 * @param column the column with the keys, if the user has chosen one
 */
export async function startRace(
  title: string,
  from: KeySource,
  rules: RaceWish,
  column?: number,
): Promise<void> {
  stopRace();
  const pool = new WorkerPool(1, (errorMessage) => {
    useKeyRace.setState({ done: null, problems: [`The test stopped: ${errorMessage}`] });
  });
  runningPool = pool;
  useKeyRace.setState({ done: 0, problems: [] });
  try {
    const finishedRace = await runRace(pool, { title, from, rules }, column);
    if (pool.ended) return;
    runningPool = null;
    if (finishedRace === null) {
      pool.end();
      return;
    }
    shownPool?.end();
    shownPool = pool;
    useKeyRace.setState({ finishedRace, done: null });
  } catch (error) {
    // Requests of a cancelled race fail, and this error is expected.
    if (!(error instanceof RequestProblem)) throw error;
    if (pool.ended) return;
    stopRace();
    rejectList(error.message);
  }
}

/** @returns null when there is nothing to race on */
async function runRace(
  { clients: [client] }: WorkerPool,
  list: Omit<TabularList, 'columns'>,
  column: number | undefined,
): Promise<FinishedRace | null> {
  if (!client) return null;
  const { title, from, rules } = list;
  const [inlineSource, file] =
    typeof from === 'object' && 'arrayBuffer' in from ? [null, from] : [from, null];
  const opened = await requestStep(client, 'open', { from: inlineSource, column, rules }, file);
  const { problems, columns } = opened;
  useKeyRace.setState({ problems, tabularList: columns ? { ...list, columns } : null });
  if (opened.reads === 0) {
    // For a list with columns, the user may still have to choose one.
    const needsColumn = columns?.keys === null;
    useKeyRace.setState({ done: null, problems: needsColumn ? problems : [...problems, NO_KEYS_MESSAGE] });
    return null;
  }
  for (;;) {
    const { rows, done } = await requestStep(client, 'goOn', null);
    if (done >= 1) return { title, opened, rows };
    if (runningPool?.clients[0] === client) useKeyRace.setState({ done });
  }
}

/** The content of all caches of the visible race after a number of reads; null when it is no longer available. */
export async function cachesAfterRead(read: number): Promise<RacePicture | null> {
  const client = shownPool?.clients[0];
  if (!client) return null;
  try {
    return await requestStep(client, 'lookAt', { read });
  } catch (error) {
    if (error instanceof RequestProblem) return null;
    throw error;
  }
}
