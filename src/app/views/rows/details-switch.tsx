/** The *Details* toggle of a view. */
import styles from './rows.module.css';

/** Shows and hides the secondary information of a view. */
export function DetailsSwitch({ isOn, onChange }: { isOn: boolean; onChange: (isOn: boolean) => void }) {
  return (
    <button
      type="button"
      className={styles.details}
      aria-pressed={isOn}
      onClick={() => {
        onChange(!isOn);
      }}
    >
      Details
    </button>
  );
}
