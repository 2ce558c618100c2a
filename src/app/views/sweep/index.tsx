/** A view of a parameter sweep: varies one or two knobs, and plots any metric with its spread across seeds. */
import { useState } from 'react';
import { Download } from 'lucide-react';
import { fileStem } from '../../../scenario/formats/file-names';
import { Button } from '../../../ui/button';
import { csvText } from '../../charts/csv';
import { unitOfFigure } from '../../../drawing/charts/units';
import { defaultFigure, pointsOf, sweepRows, useSweep, type Sweep } from './sweeps';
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
  const [metricIndex, setMetricIndex] = useState(() => defaultFigure(sweep));
  const [asTable, setAsTable] = useState(false);
  const charts = useLab((state) => state.lab?.charts);
  const selectedMetric = sweep.figures[metricIndex] ?? sweep.figures[0];
  if (!selectedMetric) return <p className={styles.note}>This lab has no metrics to sweep.</p>;
  const view: SweepView = {
    sweep,
    points: pointsOf(sweep, metricIndex),
    title: `${selectedMetric.chart}: ${selectedMetric.label}`,
    ...unitOfFigure(selectedMetric, charts ?? []),
  };
  return (
    <>
      <div className={styles.bar}>
        <label>
          <span className={styles.label}>Metric</span>
          <select
            className={styles.select}
            value={metricIndex}
            onChange={(event) => {
              setMetricIndex(Number(event.target.value));
            }}
          >
            {sweep.figures.map(({ chart, label }, index) => (
              <option key={index} value={index}>
                {chart}: {label}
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
      <SweepPlot view={view} asTable={asTable} />
      <p className={styles.note}>
        {sweep.plan.axes.length === 1 && !asTable
          ? 'Means of the seeds; the band holds nine of ten.'
          : 'Means of the seeds.'}{' '}
        Click a point to open its run.
      </p>
    </>
  );
}

function SweepPlot({ view, asTable }: { view: SweepView; asTable: boolean }) {
  if (asTable) return <PointTable view={view} />;
  if (view.sweep.plan.axes.length === 2) return <HeatMap view={view} />;
  const isNumeric = view.points.every(({ values }) => typeof values[0] === 'number');
  return isNumeric ? <LinePlot view={view} /> : <RowPlot view={view} />;
}
