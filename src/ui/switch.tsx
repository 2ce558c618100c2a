import type { DOMAttributes, MouseEvent } from 'react';
import styles from './switch.module.css';

/** A switch for on or off. Its name comes from a label for `id`. */
export function Switch({
  id,
  checked,
  onChange,
  pressing,
}: {
  id: string;
  checked: boolean;
  onChange: (checked: boolean, click: MouseEvent) => void;
  /** For a switch that does something while it is pressed. */
  pressing?: DOMAttributes<HTMLButtonElement>;
}) {
  return (
    <button
      type="button"
      role="switch"
      id={id}
      className={styles.switch}
      aria-checked={checked}
      {...pressing}
      onClick={(click) => {
        onChange(!checked, click);
      }}
    >
      <span className={styles.thumb} />
    </button>
  );
}
