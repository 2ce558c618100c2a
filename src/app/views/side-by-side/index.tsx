/**
 * A table that compares several systems under the same faults. Background runs fill it, so the run on screen is not
 * affected.
 */
import type { SideBySide } from '../../../scenario/types';
import { classes } from '../../../ui/classes';
import { runSweep } from '../../state/run/sweeps';
import { useLab } from '../../state/run/store';
import { Empty } from '../frame';
import styles from '../matrix/matrix.module.css';
import { Table } from '../matrix/table';
import { useMade, type Maker } from '../matrix/use-made';
import { jobsOf, pictureOf, valueOf } from './plan';

export function View() {
  const comparison = useLab((state) => state.lab?.sideBySide);
  if (!comparison) return <Empty label="Side by side">This lab has no other systems to compare with.</Empty>;
  return <Compared comparison={comparison} />;
}

const makeCells: Maker<SideBySide> = async (pool, comparison, _settings, add) => {
  const jobs = jobsOf(comparison);
  for (const trial of comparison.rows)
    for (const job of jobs.splice(0, comparison.systems.length)) {
      const values: number[] = [];
      await runSweep(pool, { ...job, take: (swept) => values.push(valueOf(trial, swept)) });
      add(values);
    }
};

function Compared({ comparison }: { comparison: SideBySide }) {
  const { made, isBusy, problem } = useMade(comparison, '', makeCells);
  const picture = pictureOf(comparison, made);
  return (
    <section className={classes(styles.view, styles.fewColumns)} aria-label="Side by side" aria-busy={isBusy}>
      <Table
        picture={{
          ...picture,
          title: isBusy ? 'The runs are under way…' : picture.title,
          note: problem ?? picture.note,
        }}
      />
    </section>
  );
}
