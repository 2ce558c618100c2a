/** The bar of one operation on the operation timeline. */
import { widthOf } from '../../../ui/text-width';
import type { OperationView } from '../../../protocol/messages';
import type { Window } from '../role-timeline/window';
import { shareOf } from './placing';
import styles from './operation-timeline.module.css';
import { shortOf } from './words';

/** The bar of an operation with an unknown outcome has no end. It fades out over this distance. */
const FADES_PX = 26;

/** One operation from its invocation to its response, with a mark at its linearization point. */
export function Bar({
  one,
  window,
  width,
  nowUs,
  chosen,
  reached,
  says,
  onChoose,
}: {
  one: OperationView;
  window: Window;
  width: number;
  nowUs: number;
  chosen: boolean;
  /** The Tab key moves the focus to this bar. */
  reached: boolean;
  /** The description of the operation in one sentence. */
  says: string;
  onChoose: (one: OperationView, go: boolean) => void;
}) {
  const pixels = (us: number): number => shareOf(us, window) * width;
  const { invokedUs, endedUs, outcome, effectUs, kind } = one;
  const left = pixels(invokedUs);
  const end = pixels(endedUs ?? Math.max(nowUs, invokedUs)) + (outcome === 'unknown' ? FADES_PX : 0);
  const wide = Math.max(4, end - left);
  if (left > width || left + wide < 0) return null;
  const text = shortOf(one);
  return (
    <button
      type="button"
      className={styles.bar}
      data-request={one.request}
      data-outcome={outcome}
      data-kind={kind === 'read' ? 'read' : 'write'}
      data-failing={one.failing || undefined}
      data-misfit={one.misfit || undefined}
      data-later={invokedUs > nowUs || undefined}
      aria-pressed={chosen}
      aria-label={says}
      title={says}
      tabIndex={reached ? 0 : -1}
      style={{ left, width: wide }}
      onClick={() => {
        onChoose(one, true);
      }}
    >
      {left >= 0 && widthOf(text, { size: 12, isMono: true }) + 8 <= wide && <span>{text}</span>}
      {effectUs !== null && <i style={{ left: Math.min(wide - 2, Math.max(0, pixels(effectUs) - left)) }} />}
    </button>
  );
}
