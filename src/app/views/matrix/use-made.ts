/** A hook that computes a table with background runs, part by part, and caches the latest result. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { NONE } from '../../state/run/store';
import { WorkerPool } from '../../state/run/worker-pool';

export interface Made {
  /** The numbers of the parts of the table that are finished. */
  made: readonly (readonly number[])[];
  isBusy: boolean;
  /** The error message, if the runs stopped early. */
  problem: string | null;
}

/** Performs the runs of a table, and calls `add` with the numbers of each part as it finishes. */
export type Maker<Subject> = (
  pool: WorkerPool,
  subject: Subject,
  settings: string,
  add: (numbers: readonly number[]) => void,
) => Promise<void>;

const BEGUN: Made = { made: NONE, isBusy: true, problem: null };

/** Caches the latest table, so that it appears at once when its view is reopened. */
const useKept = create<Made & { subject: unknown; settings: string }>(() => ({
  ...BEGUN,
  subject: null,
  settings: '',
}));

/**
 * Runs in a worker of its own, so that a sweep can continue meanwhile. Restarts when `subject` or `settings` change.
 */
export function useMade<Subject>(subject: Subject, settings: string, make: Maker<Subject>): Made {
  useEffect(() => {
    const kept = useKept.getState();
    if (kept.subject === subject && kept.settings === settings && !kept.isBusy && !kept.problem) return;
    useKept.setState({ ...BEGUN, subject, settings });
    const pool = new WorkerPool(1, stopped);
    void pool.run(async () => {
      await make(pool, subject, settings, (numbers) => {
        if (!pool.ended) useKept.setState(({ made }) => ({ made: [...made, numbers] }));
      });
      if (!pool.ended) useKept.setState({ isBusy: false });
    }, stopped);
    return () => {
      pool.end();
    };
  }, [subject, settings, make]);
  const kept = useKept();
  return kept.subject === subject && kept.settings === settings ? kept : BEGUN;
}

function stopped(reason: string): void {
  useKept.setState({ isBusy: false, problem: `The runs for this table stopped: ${reason}` });
}
