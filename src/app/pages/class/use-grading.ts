/** Parses the results that students have submitted, and grades them in a separate worker pool. */
import { useEffect, useState } from 'react';
import { challengeTables } from '../../../challenges/shared/class';
import { gradeSubmissions, describeUngraded } from '../../../run/shared/class-grading';
import {
  CLASS_LIMITS,
  collectResults,
  TOO_LARGE,
  type ResultSource,
} from '../../../run/shared/class-results';
import { tableOf, type ClassTable } from '../../../scenario/formats/results/class-table';
import { judgeDesign, createJudgingPool } from '../../state/run/judge-challenge';
import { jobRunnerOf, type WorkerPool } from '../../state/run/worker-pool';

export interface ShownTable {
  /** It names settings as the command line does. The CSV file has this one. */
  table: ClassTable;
  /** The same, with settings as the students saw them. */
  shown?: ClassTable;
}

export interface GradingState {
  tables: ShownTable[];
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
  const collected = await collectResults(sources);
  const { piles, unread, notes } = collected;
  const [client] = pool.clients;
  const tables: ShownTable[] = [];
  for (const [i, assignment] of piles.entries()) {
    const { lab, guide } = assignment;
    if (!client) break;
    try {
      const results = await gradeSubmissions(
        assignment,
        {
          rights: () => jobRunnerOf(client, 'rights', { lab, guide })(null),
          tryGoal: (index, knobs) => jobRunnerOf(client, 'tryGoal', { lab, guide, index })(knobs),
        },
        (fraction) => {
          onProgress((i + fraction) / piles.length);
        },
      );
      const { describeSettings } = await import('./settings-words');
      tables.push({
        table: tableOf(results),
        shown: tableOf(results, (knobs) => describeSettings(lab, knobs)),
      });
    } catch (error) {
      unread.push(describeUngraded(assignment, error));
    }
  }
  tables.push(
    ...(
      await challengeTables(
        collected,
        (challenge, design) => judgeDesign(pool, challenge, design),
        onProgress,
      )
    ).map((table) => ({ table })),
  );
  if (collected.exercises.length > 0)
    tables.push(
      ...(await (await import('../exercise/class')).gradeCodeSubmissions(collected, onProgress, signal)).map(
        (table) => ({ table }),
      ),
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
      if (!signal.aborted) setGrading((state) => ({ ...state, done }));
    };
    const grade = async (): Promise<GradingState> => {
      onProgress(0);
      const newPool = (pool = createJudgingPool());
      const sources = [{ name: 'Pasted text', text }, ...(await Promise.all(files.map(sourceOf)))];
      return gradeSources(sources, newPool, onProgress, signal).finally(() => {
        newPool.end();
      });
    };
    const timer = setTimeout(() => {
      void grade()
        .catch(() => ({
          ...EMPTY_STATE,
          unread: ['The lab of these results could not be loaded. Reload the page.'],
        }))
        .then((graded) => {
          if (!signal.aborted) setGrading(graded);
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
