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

/** The possible sources of a race: a text, a file, or a generated stream. */
export type KeySource = string | SentFile | DrawnStream;

/** A finished race. */
export interface Raced {
  /** The source of the race, in words. */
  title: string;
  opened: OpenedRace;
  rows: RaceResult['rows'];
}

/**
 * A list with several columns. The user can choose the column that holds the keys, and must choose it when it is
 * unclear.
 */
export interface Columned {
  title: string;
  from: KeySource;
  rules: RaceWish;
  columns: KeyColumns;
}

/** The example of L. A. Belady and others in which FIFO has more misses with a larger cache. */
export const ANOMALY = '1 2 3 4 1 2 5 1 2 3 4 5';

interface KeyRaceState {
  labId: string;
  /** The text in the field. */
  text: string;
  raced: Raced | null;
  /** The progress of the running race, from 0 to 1; null when none is running. */
  done: number | null;
  /** Why the last list was rejected, or which parts of it were skipped. */
  problems: readonly string[];
  /** The last list, if it has columns. */
  columned: Columned | null;
  /** The user is choosing another list. */
  choosing: boolean;
}

const IDLE: KeyRaceState = {
  labId: '',
  text: ANOMALY,
  raced: null,
  done: null,
  problems: [],
  columned: null,
  choosing: true,
};

export const useKeyRace = create<KeyRaceState>(() => IDLE);

/** The id of the race: a worker has one race open at a time. */
const RACE = 1;

/** Has the worker perform one step of the race task. */
async function ask<S extends keyof KeyRace>(
  client: WorkerClient,
  step: S,
  question: KeyRace[S]['ask'],
  file: SentFile | null = null,
): Promise<KeyRace[S]['answer']> {
  const sent = { name: 'key-race', step, ask: question, file, budgetMs: SLICE_MS };
  // The task with this name has exactly these steps.
  return (await client.request('task', RACE, sent)) as KeyRace[S]['answer'];
}

const NO_KEY = 'The text has no keys: give one key on each line.';
/** The worker checks for new messages after this many milliseconds of work. */
const SLICE_MS = 100;

/** The worker of the visible race, which can return any moment of it, and the worker of the race in progress. */
let shown: WorkerPool | null = null;
let racing: WorkerPool | null = null;

/** Cancels the race in progress. */
export function stopRace(): void {
  racing?.end();
  racing = null;
  useKeyRace.setState({ done: null });
}

/** Shows why a list was rejected before it was read. */
export function refuseList(problem: string): void {
  useKeyRace.setState({ problems: [problem], columned: null });
}

/** Forgets the races of the previous lab. */
export function leaveLab(labId: string): void {
  if (useKeyRace.getState().labId === labId) return;
  stopRace();
  shown?.end();
  shown = null;
  useKeyRace.setState({ ...IDLE, labId });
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
  const own = new WorkerPool(1, (problem) => {
    useKeyRace.setState({ done: null, problems: [`The race stopped: ${problem}`] });
  });
  racing = own;
  useKeyRace.setState({ done: 0, problems: [] });
  try {
    const raced = await race(own, { title, from, rules }, column);
    if (own.ended) return;
    racing = null;
    if (raced === null) {
      own.end();
      return;
    }
    shown?.end();
    shown = own;
    useKeyRace.setState({ raced, done: null, choosing: false });
  } catch (error) {
    // Requests of a cancelled race fail, and this error is expected.
    if (!(error instanceof RequestProblem)) throw error;
    if (own.ended) return;
    stopRace();
    refuseList(error.message);
  }
}

/** @returns null when there is nothing to race on */
async function race(
  { clients: [client] }: WorkerPool,
  list: Omit<Columned, 'columns'>,
  column: number | undefined,
): Promise<Raced | null> {
  if (!client) return null;
  const { title, from, rules } = list;
  const [given, file] = typeof from === 'object' && 'arrayBuffer' in from ? [null, from] : [from, null];
  const opened = await ask(client, 'open', { from: given, column, rules }, file);
  const { problems, columns } = opened;
  useKeyRace.setState({ problems, columned: columns ? { ...list, columns } : null });
  if (opened.reads === 0) {
    // For a list with columns, the user may still have to choose one.
    const isAsked = columns?.keys === null;
    useKeyRace.setState({ done: null, problems: isAsked ? problems : [...problems, NO_KEY] });
    return null;
  }
  for (;;) {
    const { rows, done } = await ask(client, 'goOn', null);
    if (done >= 1) return { title, opened, rows };
    if (racing?.clients[0] === client) useKeyRace.setState({ done });
  }
}

/** The content of all caches of the visible race after a number of reads; null when it is no longer available. */
export async function lookAt(read: number): Promise<RacePicture | null> {
  const client = shown?.clients[0];
  if (!client) return null;
  try {
    return await ask(client, 'lookAt', { read });
  } catch (error) {
    if (error instanceof RequestProblem) return null;
    throw error;
  }
}
