/** Renders a clip: an input, such as a fault, as a bar on the timeline that the user can drag, resize and edit. */
import { memo, type KeyboardEvent } from 'react';
import type { Clip } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { cssPercent, formatMoment } from '../../../drawing/text/format';
import { useLongPress } from '../../diagram/canvas/use-long-press';
import { CLIP_KEYS, onClipKey } from './clip-keys';
import type { ClipLabel } from './clip-layout';
import { openClipMenu } from './clip-menu-store';
import styles from './clips.module.css';
import { isMoment } from '../../../drawing/charts/slider-range';
import { useClipDrag } from './use-clip-drag';

export const ClipBar = memo(function ClipBar({
  clip,
  row,
  headUs,
  rangeUs,
  label,
  labelSide,
  labelPx,
}: {
  clip: Clip;
  row: number;
  /** The provisional end of an open clip. */
  headUs: number;
  rangeUs: number;
  label: string;
  /** Without it the label is not drawn. */
  labelSide: ClipLabel['side'] | undefined;
  labelPx: number;
}) {
  const isInstant = isMoment(clip);
  const { span, part, handlers } = useClipDrag(clip, headUs, rangeUs, !isInstant);
  const longPress = useLongPress((_, at) => {
    openClipMenu(clip.input.id, at.x, at.y);
  });
  const atUs = span?.atUs ?? clip.input.atUs;
  const endsAtUs = span ? (span.untilUs ?? (clip.closedEarly ? clip.endsAtUs : null)) : clip.endsAtUs;
  const shownEndUs = endsAtUs === null ? Math.max(headUs, atUs) : Math.min(endsAtUs, rangeUs);
  const description = accessibleLabel(clip, atUs, isInstant ? atUs : endsAtUs);
  return (
    <button
      type="button"
      className={classes(
        isInstant ? styles.instant : styles.clip,
        !isInstant && endsAtUs === null && styles.openEnded,
        clip.input.muted && styles.muted,
        span !== null && styles.dragged,
      )}
      style={{
        ['--row' as string]: row,
        left: cssPercent(atUs, rangeUs),
        width: isInstant ? undefined : cssPercent(Math.max(0, shownEndUs - atUs), rangeUs),
      }}
      data-clip={clip.input.id}
      data-row={row}
      data-part={part ?? undefined}
      // Without the prefix, it would sound like the button that injects the fault.
      aria-label={`On the timeline: ${description}`}
      aria-description={CLIP_KEYS}
      title={description}
      {...handlers}
      onPointerDown={(event) => {
        longPress.onPointerDown(event);
        handlers.onPointerDown(event);
      }}
      onPointerMove={(event) => {
        longPress.onPointerMove(event);
        handlers.onPointerMove(event);
      }}
      onPointerUp={() => {
        longPress.onPointerUp();
        handlers.onPointerUp();
      }}
      onPointerCancel={() => {
        longPress.onPointerCancel();
        handlers.onPointerCancel();
      }}
      onKeyDown={(event) => {
        if (isMenuKey(event)) {
          event.preventDefault();
          const bounds = event.currentTarget.getBoundingClientRect();
          openClipMenu(clip.input.id, bounds.left + Math.min(20, bounds.width / 2), bounds.top);
        } else onClipKey(event, clip);
      }}
      onContextMenu={(event) => {
        event.preventDefault();
        openClipMenu(clip.input.id, event.clientX, event.clientY);
      }}
    >
      {!isInstant && <span className={styles.fill} />}
      {labelSide && (
        <span className={styles.label} data-side={labelSide} style={{ maxWidth: labelPx }}>
          {label}
        </span>
      )}
      {span && <span className={styles.tag}>{formatTimeSpan(atUs, isInstant ? atUs : endsAtUs)}</span>}
    </button>
  );
});

function isMenuKey({ key, shiftKey }: KeyboardEvent): boolean {
  return key === 'ContextMenu' || (key === 'F10' && shiftKey);
}

function formatTimeSpan(atUs: number, endsAtUs: number | null): string {
  if (endsAtUs === atUs) return formatMoment(atUs);
  return `${formatMoment(atUs)} … ${endsAtUs === null ? '' : formatMoment(endsAtUs)}`;
}

function accessibleLabel({ words: label, input }: Clip, atUs: number, endsAtUs: number | null): string {
  const when =
    endsAtUs === atUs
      ? `at ${formatMoment(atUs)}`
      : `from ${formatMoment(atUs)}${endsAtUs === null ? '' : ` to ${formatMoment(endsAtUs)}`}`;
  return `${label}, ${when}${input.muted ? ', muted' : ''}`;
}
