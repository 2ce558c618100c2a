/** A view of a parameter sweep: varies one or two knobs, and plots any metric with its spread across seeds. */
import { useState } from 'react';
import { Download } from 'lucide-react';
import { fileStem } from '../../../scenario/file-names';
import { Button } from '../../../ui/button';
import { csvText } from '../../charts/csv';
import { unitOfFigure } from '../../charts/units';
import { pointsOf, sweepRows, useSweep, type Sweep } from './sweeps';
import { saveBlob } from '../../../ui/save-file';
import { useLab } from '../../state/run/store';
import { SweepForm } from './form';
import { HeatMap } from './heat-map';
import { LinePlot } from './line-plot';
import { PointTable } from './point-table';
import { RowPlot } from './row-plot';
import type { SweepView } from './plot-data';
import styles from './sweep.module.css';

export function View() {
  const labId = useLab((state) => state.labId);
  const sweep = useSweep((state) => (state.sweep?.labId === labId ? state.sweep : null));
  return (
    <section className={styles.view} aria-label="Sweep">
      <SweepForm key={labId} />
      {sweep && <Result sweep={sweep} />}
    </section>
  );
}

function Result({ sweep }: { sweep: Sweep }) {
  const [figure, setFigure] = useState(0);
  const [asTable, setAsTable] = useState(false);
  const charts = useLab((state) => state.lab?.charts);
  const selectedFigure = sweep.figures[figure] ?? sweep.figures[0];
  if (!selectedFigure) return <p className={styles.note}>This lab has no metrics to sweep.</p>;
  const shown: SweepView = {
    sweep,
    points: pointsOf(sweep, figure),
    title: `${selectedFigure.chart}: ${selectedFigure.label}`,
    ...unitOfFigure(selectedFigure, charts ?? []),
  };
  return (
    <>
      <div className={styles.bar}>
        <label>
          <span className={styles.label}>Metric</span>
          <select
            className={styles.select}
            value={figure}
            onChange={(event) => {
              setFigure(Number(event.target.value));
            }}
          >
            {sweep.figures.map(({ chart: of, label }, index) => (
              <option key={index} value={index}>
                {of}: {label}
              </option>
            ))}
          </select>
        </label>
        <Button
          size="small"
          aria-pressed={asTable}
          onClick={() => {
            setAsTable(!asTable);
          }}
        >
          {asTable ? 'As a chart' : 'As a table'}
        </Button>
        <Button
          size="small"
          onClick={() => {
            saveBlob(
              new Blob([csvText(sweepRows(sweep))], { type: 'text/csv' }),
              `faultline-${fileStem(sweep.labId, sweep.spec.scenario)}-sweep.csv`,
            );
          }}
        >
          <Download size={14} aria-hidden="true" /> CSV
        </Button>
      </div>
      <SweepPlot shown={shown} asTable={asTable} />
      <p className={styles.note}>
        {sweep.plan.axes.length === 1 && !asTable
          ? 'Means of the seeds; the band holds nine of ten.'
          : 'Means of the seeds.'}{' '}
        Click a point to open its run.
      </p>
    </>
  );
}

function SweepPlot({ shown, asTable }: { shown: SweepView; asTable: boolean }) {
  if (asTable) return <PointTable shown={shown} />;
  if (shown.sweep.plan.axes.length === 2) return <HeatMap shown={shown} />;
  const isNumeric = shown.points.every(({ values }) => typeof values[0] === 'number');
  return isNumeric ? <LinePlot shown={shown} /> : <RowPlot shown={shown} />;
}
