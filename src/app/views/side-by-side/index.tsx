/**
 * A table that compares several systems under the same faults. Background runs fill it, so the run on screen is not
 * affected.
 */
import type { SideBySide } from '../../../scenario/lab/types';
import { classes } from '../../../ui/classes';
import { runSweep } from '../../state/run/sweeps';
import { useLab } from '../../state/run/store';
import { Empty } from '../frame';
import styles from '../matrix/matrix.module.css';
import { Table } from '../matrix/table';
import { useTableResults, type TableRunner } from '../matrix/use-table-results';
import { jobsOf, comparisonTableOf, measureRun } from './plan';

export function View() {
  const comparison = useLab((state) => state.lab?.sideBySide);
  if (!comparison)
    return <Empty label="Compare systems">This lab has no other systems to compare with.</Empty>;
  return <ComparisonTable comparison={comparison} />;
}

const makeCells: TableRunner<SideBySide> = async (pool, comparison, _settings, add) => {
  const jobs = jobsOf(comparison);
  for (const trial of comparison.rows)
    for (const job of jobs.splice(0, comparison.systems.length)) {
      const values: number[] = [];
      await runSweep(pool, { ...job, take: (result) => values.push(measureRun(trial, result)) });
      add(values);
    }
};

function ComparisonTable({ comparison }: { comparison: SideBySide }) {
  const { results, isBusy, errorMessage } = useTableResults(comparison, '', makeCells);
  const table = comparisonTableOf(comparison, results);
  return (
    <section
      className={classes(styles.view, styles.fewColumns)}
      aria-label="Compare systems"
      aria-busy={isBusy}
    >
      <Table
        picture={{
          ...table,
          title: isBusy ? 'The runs are in progress…' : table.title,
          note: errorMessage ?? table.note,
        }}
      />
    </section>
  );
}
