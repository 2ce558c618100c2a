/** Parses the results that students have submitted, and grades them in a separate worker pool. */
import { useEffect, useState } from 'react';
import { challengeTables } from '../../../challenges/class';
import {
  CLASS_LIMITS,
  collectResults,
  gradeSubmissions,
  TOO_LARGE,
  describeUngraded,
  type ResultSource,
} from '../../../run/grading/class-results';
import { tableOf, type ClassTable } from '../../../scenario/class-table';
import { judgeDesign, createJudgingPool } from '../../state/run/judge-challenge';
import { jobRunnerOf, type WorkerPool } from '../../state/run/worker-pool';

export interface GradingState {
  tables: ClassTable[];
  /** One message for each result that could not be read or graded. */
  unread: string[];
  notes: string[];
  /** The fraction that has been graded, or null if no grading is in progress. */
  done: number | null;
}

const EMPTY_STATE: GradingState = { tables: [], unread: [], notes: [], done: null };
/** Grading starts this long after the last change of the input. */
const DEBOUNCE_MS = 200;

async function sourceOf(file: File): Promise<ResultSource> {
  const { name } = file;
  if (file.size > CLASS_LIMITS.bytes) return { name, problem: TOO_LARGE };
  try {
    return { name, bytes: new Uint8Array(await file.arrayBuffer()) };
  } catch {
    return { name, problem: 'it cannot be read. If it is a folder, drop the files in it' };
  }
}

async function gradeSources(
  sources: ResultSource[],
  pool: WorkerPool,
  onProgress: (done: number) => void,
  signal: AbortSignal,
): Promise<GradingState> {
  const gathered = await collectResults(sources);
  const { piles, unread, notes } = gathered;
  const [client] = pool.clients;
  const tables: ClassTable[] = [];
  for (const [i, pile] of piles.entries()) {
    const { lab, guide } = pile;
    if (!client) break;
    try {
      const results = await gradeSubmissions(
        pile,
        {
          rights: () => jobRunnerOf(client, 'rights', { lab, guide })(null),
          tryGoal: (index, knobs) => jobRunnerOf(client, 'tryGoal', { lab, guide, index })(knobs),
        },
        (share) => {
          onProgress((i + share) / piles.length);
        },
      );
      tables.push(tableOf(results));
    } catch (error) {
      unread.push(describeUngraded(pile, error));
    }
  }
  tables.push(
    ...(await challengeTables(
      gathered,
      (challenge, design) => judgeDesign(pool, challenge, design),
      onProgress,
    )),
  );
  if (gathered.exercises.length > 0)
    tables.push(
      ...(await (await import('../exercise/class')).gradeCodeSubmissions(gathered, onProgress, signal)),
    );
  return { tables, unread, notes, done: null };
}

export function useGrading(text: string, files: readonly File[]): GradingState {
  const [grading, setGrading] = useState(EMPTY_STATE);
  const isEmpty = text.trim() === '' && files.length === 0;
  useEffect(() => {
    if (isEmpty) return undefined;
    let pool: WorkerPool | null = null;
    const aborter = new AbortController();
    const { signal } = aborter;
    const onProgress = (done: number): void => {
      if (!signal.aborted) setGrading((now) => ({ ...now, done }));
    };
    const begin = async (): Promise<GradingState> => {
      onProgress(0);
      const own = (pool = createJudgingPool());
      const sources = [{ name: 'Pasted text', text }, ...(await Promise.all(files.map(sourceOf)))];
      return gradeSources(sources, own, onProgress, signal).finally(() => {
        own.end();
      });
    };
    const timer = setTimeout(() => {
      void begin()
        .catch(() => ({
          ...EMPTY_STATE,
          unread: ['The lab of these results could not be loaded. Reload the page, and paste them again.'],
        }))
        .then((all) => {
          if (!signal.aborted) setGrading(all);
        });
    }, DEBOUNCE_MS);
    return () => {
      aborter.abort();
      clearTimeout(timer);
      pool?.end();
    };
  }, [text, files, isEmpty]);
  return isEmpty ? EMPTY_STATE : grading;
}
