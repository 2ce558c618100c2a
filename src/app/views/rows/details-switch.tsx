import styles from './rows.module.css';

/** Shows and hides the parts of a view that a first look does not need. */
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
