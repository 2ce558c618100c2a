/** The bar of one operation on the operation timeline. */
import { widthOf } from '../../../drawing/text/text-width';
import type { OperationView } from '../../../protocol/messages';
import type { TimeWindow } from '../role-timeline/window';
import { fractionOfWindow } from './window-fraction';
import styles from './operation-timeline.module.css';
import { shortLabel } from './describe';

/** The bar of an operation with an unknown outcome has no end. It fades out over this distance. */
const FADE_OUT_PX = 26;

/** One operation from its invocation to its response, with a mark at its linearization point. */
export function Bar({
  one: operation,
  window,
  width,
  nowUs,
  chosen,
  isTabStop,
  says,
  onChoose,
}: {
  one: OperationView;
  window: TimeWindow;
  width: number;
  nowUs: number;
  chosen: boolean;
  /** The Tab key moves the focus to this bar. */
  isTabStop: boolean;
  /** The description of the operation in one sentence. */
  says: string;
  onChoose: (operation: OperationView, shouldSeek: boolean) => void;
}) {
  const pixels = (us: number): number => fractionOfWindow(us, window) * width;
  const { invokedUs, endedUs, outcome, effectUs, kind } = operation;
  const left = pixels(invokedUs);
  const end = pixels(endedUs ?? Math.max(nowUs, invokedUs)) + (outcome === 'unknown' ? FADE_OUT_PX : 0);
  const barWidth = Math.max(4, end - left);
  if (left > width || left + barWidth < 0) return null;
  const text = shortLabel(operation);
  return (
    <button
      type="button"
      className={styles.bar}
      data-request={operation.request}
      data-outcome={outcome}
      data-kind={kind === 'read' ? 'read' : 'write'}
      data-failing={operation.failing || undefined}
      data-misfit={operation.misfit || undefined}
      data-later={invokedUs > nowUs || undefined}
      aria-pressed={chosen}
      aria-label={says}
      title={says}
      tabIndex={isTabStop ? 0 : -1}
      style={{ left, width: barWidth }}
      onClick={() => {
        onChoose(operation, true);
      }}
    >
      {left >= 0 && widthOf(text, { size: 12, isMono: true }) + 8 <= barWidth && <span>{text}</span>}
      {effectUs !== null && (
        <i style={{ left: Math.min(barWidth - 2, Math.max(0, pixels(effectUs) - left)) }} />
      )}
    </button>
  );
}
