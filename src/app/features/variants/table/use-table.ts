/** Runs the comparison of variants in background workers, for as long as its component is mounted. */
import { useEffect, useState } from 'react';
import { shareOut } from '../../../state/run/sweeps';
import { poolSize, WorkerPool } from '../../../state/run/worker-pool';
import { planTable, SEED_COUNT } from './plan';
import { tableOf, type Results, type Table } from './table';
import type { OpenLab } from './user-run';

async function fillTable(state: OpenLab, workers: WorkerPool, show: (table: Table) => void): Promise<void> {
  const system = { scenario: state.spec.scenario, invariants: state.spec.invariants };
  const injectors = await workers.open('lessonFault', system);
  const plan = await planTable(
    state,
    async (job) => (await injectors[job.press.seed % injectors.length]?.(job)) ?? [],
  );
  const runs = plan.rows.flat();
  const results: Results[number][] = runs.map(() => undefined);
  show(tableOf(state, plan, results));
  await shareOut(await workers.open('variantRun', system), runs, (result, index) => {
    results[index] = result;
    const first = index - (index % SEED_COUNT);
    if (results.slice(first, first + SEED_COUNT).every(Boolean)) show(tableOf(state, plan, results));
  });
}

/** The table so far, and the reason if the workers have stopped. */
export function useTable(state: OpenLab): { table: Table; problem: string | null } {
  const [table, setTable] = useState(() => tableOf(state, null, []));
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    // The runs are short, and each further worker has to load and warm up the simulator.
    const workers = new WorkerPool(Math.min(poolSize(), SEED_COUNT), setProblem);
    void workers.run(() => fillTable(state, workers, setTable), setProblem);
    return (): void => {
      workers.end();
    };
  }, [state]);
  return { table, problem };
}
