/** The icon and label that show the state of a saga's step. */
import type { CellState } from './rows';
import styles from './sagas.module.css';

/** The SVG path of each state's icon, so that colour is not the only cue. */
const ICON_PATHS: Readonly<Record<CellState, string>> = {
  waiting: '',
  running: '',
  still: 'M-2 -3.5v7M2 -3.5v7',
  done: '',
  refused: 'M-2.8 -2.8l5.6 5.6M2.8 -2.8l-5.6 5.6',
  unknown: 'M-2 -1.6a2 2 0 1 1 2.6 1.9q-.6.3-.6 1.3M0 3.6v.1',
  undoing: 'M3 0h-6M-.6 -2.6l-2.6 2.6 2.6 2.6',
  undone: 'M3 2.4v-1.6a1.6 1.6 0 0 0-1.6-1.6h-4.6M-1 -3.2l-2.4 2.4 2.4 2.4',
  stuck: 'M0 -3.6v4.4M0 3.5v.1',
};

const LABELS: Readonly<Partial<Record<CellState, string>>> = {
  refused: 'rejected',
  unknown: 'no response',
  undoing: 'undoing',
  undone: 'undone',
  stuck: 'failed',
};

/** A step of a saga: empty, outlined while it runs, filled when it is done. All other states have a mark. */
export function CellMark({ state }: { state: CellState }) {
  return (
    <span className={styles.mark} data-state={state} aria-hidden="true">
      {ICON_PATHS[state] !== '' && (
        <svg viewBox="-6 -6 12 12">
          <path d={ICON_PATHS[state]} />
        </svg>
      )}
      {LABELS[state] !== undefined && <span>{LABELS[state]}</span>}
    </span>
  );
}
