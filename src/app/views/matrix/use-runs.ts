/** A hook that computes the columns of a lab's matrix, with one background run each. */
import type { RunSpec } from '../../../protocol/messages';
import type { Lab } from '../../../scenario/lab/types';
import type { LabMatrix } from '../../../scenario/lab/view-specs';
import { runSweep, type SweepJob } from '../../state/run/sweeps';
import { currentKnobs, useLab } from '../../state/run/store';
import { chartsOf, plansOf, sharedKnobs } from './plan';
import { useTableResults, type TableResults, type TableRunner } from './use-table-results';

/** The results of the columns, from the left, for the knobs and the seed of the current run. */
export function useMatrixRuns(lab: Lab, matrix: LabMatrix): TableResults {
  const settings = useLab((state) =>
    JSON.stringify([sharedKnobs(matrix, currentKnobs(state)), state.spec?.seed ?? 1]),
  );
  return useTableResults(lab, settings, runColumns);
}

const runColumns: TableRunner<Lab> = async (pool, lab, settings, add) => {
  const { matrix } = lab;
  if (!matrix) return;
  const take: SweepJob['take'] = ({ figures }) => {
    add(figures);
  };
  for (const plan of plansOf(lab, matrix, ...(JSON.parse(settings) as [RunSpec['knobs'], number])))
    await runSweep(pool, { plan, charts: chartsOf(matrix), lines: [], take });
};
