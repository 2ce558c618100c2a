/** Marks the steps of the highlighted causal chain on the timeline. */
import { formatMoment } from '../../../drawing/text/format';
import styles from './why.module.css';
import { useWhy } from '../../state/why/store';

export function WhyMarks({ untilUs }: { untilUs: number }) {
  const steps = useWhy((state) => state.chain?.steps);
  if (!steps) return null;
  const stepsByTime = new Map(steps.map((step) => [step.atUs, step]));
  return [...stepsByTime.values()].map(({ atUs, text }) => (
    <span
      key={atUs}
      className={styles.mark}
      style={{ left: `${((100 * atUs) / untilUs).toFixed(3)}%` }}
      title={`${formatMoment(atUs)}: ${text}`}
    />
  ));
}
