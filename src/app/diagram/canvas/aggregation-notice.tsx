/** A notice that messages are aggregated into bundles or flows. */
import { useLab } from '../../state/run/store';
import styles from './canvas.module.css';

const NOTICES = {
  bundle: 'Messages are bundled.',
  flow: 'Links show message rates.',
} as const;

/** Shown only during playback, and only when messages are not drawn individually. */
export function AggregationNotice() {
  const detail = useLab((state) => (state.life === 'running' ? state.detail : 'single'));
  return detail !== 'single' && <p className={styles.notice}>{NOTICES[detail]}</p>;
}
