import { useEffect } from 'react';
import { NONE, useLab } from '../../state/run/store';
import { ChartPanel } from './chart-panel';
import styles from './charts.module.css';
import { feedCharts } from './feed';
import { Plot } from './lazy-plot';

/** The charts of the lab over one common stretch of time, one below the other. */
export function AllCharts() {
  const specs = useLab((state) => state.lab?.charts) ?? NONE;
  // Loads the code early, so that it is ready when there is something to draw.
  useEffect(() => {
    void Plot.preload();
  }, []);
  useEffect(() => feedCharts(specs), [specs]);
  if (specs.length === 0) return <p className={styles.none}>This lab has no charts.</p>;
  return specs.map((spec, index) => <ChartPanel key={spec.id} spec={spec} first={index === 0} />);
}
