/** A hook that computes a table with background runs, part by part, and caches the latest result. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { NONE } from '../../state/run/store';
import { WorkerPool } from '../../state/run/worker-pool';

export interface TableResults {
  /** The numbers of the parts of the table that are finished. */
  results: readonly (readonly number[])[];
  isBusy: boolean;
  /** The error message, if the runs stopped early. */
  errorMessage: string | null;
}

/** Performs the runs of a table, and calls `add` with the numbers of each part as it finishes. */
export type TableRunner<Subject> = (
  pool: WorkerPool,
  subject: Subject,
  settings: string,
  add: (numbers: readonly number[]) => void,
) => Promise<void>;

const STARTED: TableResults = { results: NONE, isBusy: true, errorMessage: null };

/** Caches the latest table, so that it appears at once when its view is reopened. */
const useCachedTable = create<TableResults & { subject: unknown; settings: string }>(() => ({
  ...STARTED,
  subject: null,
  settings: '',
}));

/**
 * Runs in a worker of its own, so that a sweep can continue meanwhile. Restarts when `subject` or `settings` change.
 */
export function useTableResults<Subject>(
  subject: Subject,
  settings: string,
  runTable: TableRunner<Subject>,
): TableResults {
  useEffect(() => {
    const cached = useCachedTable.getState();
    if (cached.subject === subject && cached.settings === settings && !cached.isBusy && !cached.errorMessage)
      return;
    useCachedTable.setState({ ...STARTED, subject, settings });
    const pool = new WorkerPool(1, reportStopped);
    void pool.run(async () => {
      await runTable(pool, subject, settings, (numbers) => {
        if (!pool.ended) useCachedTable.setState(({ results }) => ({ results: [...results, numbers] }));
      });
      if (!pool.ended) useCachedTable.setState({ isBusy: false });
    }, reportStopped);
    return () => {
      pool.end();
    };
  }, [subject, settings, runTable]);
  const cached = useCachedTable();
  return cached.subject === subject && cached.settings === settings ? cached : STARTED;
}

function reportStopped(reason: string): void {
  useCachedTable.setState({ isBusy: false, errorMessage: `The runs for this table stopped: ${reason}` });
}
