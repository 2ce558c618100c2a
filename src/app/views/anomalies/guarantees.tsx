/** The list of consistency guarantees in the anomalies view. */
import type { AnomaliesPicture, AnomalyView } from '../../../nodes/consistency/view';
import styles from './anomalies.module.css';
import { simplestAnomaly, describeModel, formatGuaranteeStatus, guaranteeStatus } from './model';

/** Lists each guarantee, whether the model provides it, and its violations. A click shows one of its anomalies. */
export function Guarantees({
  picture,
  selectedId,
  onChoose,
}: {
  picture: AnomaliesPicture;
  /** The selected guarantee, or empty. */
  selectedId: string;
  onChoose: (guarantee: string, anomaly: AnomalyView | null) => void;
}) {
  const { model, guarantees } = picture;
  const isViolated = guarantees.some((one) => guaranteeStatus(one) === 'broken');
  return (
    <div className={styles.guarantees}>
      <p className={styles.model} data-broken={isViolated || undefined}>
        <strong>{model.charAt(0).toUpperCase() + model.slice(1)}.</strong> {describeModel(picture)}
      </p>
      <ul className={styles.list} aria-label="Guarantees">
        {guarantees.map((one) => (
          <li key={one.id}>
            <button
              type="button"
              className={styles.guarantee}
              data-status={guaranteeStatus(one)}
              aria-pressed={one.id === selectedId}
              disabled={one.count === 0 && one.id !== selectedId}
              title={one.help}
              onClick={() => {
                onChoose(one.id, one.id === selectedId ? null : simplestAnomaly(one));
              }}
            >
              <i aria-hidden="true" />
              <span>{one.title}</span>
              <b>{formatGuaranteeStatus(one)}</b>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
