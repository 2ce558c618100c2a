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

export interface Reading {
  tables: ClassTable[];
  /** One message for each result that could not be read or graded. */
  unread: string[];
  notes: string[];
  /** The fraction that has been graded, or null if no grading is in progress. */
  done: number | null;
}

const NOTHING: Reading = { tables: [], unread: [], notes: [], done: null };
/** Grading starts this long after the last change of the input. */
const READ_AFTER_MS = 200;

async function sourceOf(file: File): Promise<ResultSource> {
  const { name } = file;
  if (file.size > CLASS_LIMITS.bytes) return { name, problem: TOO_LARGE };
  try {
    return { name, bytes: new Uint8Array(await file.arrayBuffer()) };
  } catch {
    return { name, problem: 'it cannot be read. If it is a folder, drop the files in it' };
  }
}

async function read(
  sources: ResultSource[],
  pool: WorkerPool,
  onWay: (done: number) => void,
  signal: AbortSignal,
): Promise<Reading> {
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
          onWay((i + share) / piles.length);
        },
      );
      tables.push(tableOf(results));
    } catch (error) {
      unread.push(describeUngraded(pile, error));
    }
  }
  tables.push(
    ...(await challengeTables(gathered, (challenge, design) => judgeDesign(pool, challenge, design), onWay)),
  );
  if (gathered.exercises.length > 0)
    tables.push(...(await (await import('../exercise/class')).codeTables(gathered, onWay, signal)));
  return { tables, unread, notes, done: null };
}

export function useReading(text: string, files: readonly File[]): Reading {
  const [reading, setReading] = useState(NOTHING);
  const isEmpty = text.trim() === '' && files.length === 0;
  useEffect(() => {
    if (isEmpty) return undefined;
    let pool: WorkerPool | null = null;
    const ending = new AbortController();
    const { signal } = ending;
    const onWay = (done: number): void => {
      if (!signal.aborted) setReading((now) => ({ ...now, done }));
    };
    const begin = async (): Promise<Reading> => {
      onWay(0);
      const own = (pool = createJudgingPool());
      const sources = [{ name: 'Pasted text', text }, ...(await Promise.all(files.map(sourceOf)))];
      return read(sources, own, onWay, signal).finally(() => {
        own.end();
      });
    };
    const timer = setTimeout(() => {
      void begin()
        .catch(() => ({
          ...NOTHING,
          unread: ['The lab of these results could not be loaded. Reload the page, and paste them again.'],
        }))
        .then((all) => {
          if (!signal.aborted) setReading(all);
        });
    }, READ_AFTER_MS);
    return () => {
      ending.abort();
      clearTimeout(timer);
      pool?.end();
    };
  }, [text, files, isEmpty]);
  return isEmpty ? NOTHING : reading;
}
