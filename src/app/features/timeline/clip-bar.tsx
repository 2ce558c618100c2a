/** Renders a clip: an input, such as a fault, as a bar on the timeline that the user can drag, resize and edit. */
import { memo, type KeyboardEvent } from 'react';
import type { Clip } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { cssPercent, formatMoment } from '../../../ui/format';
import { useLongPress } from '../../diagram/canvas/use-long-press';
import { CLIP_KEYS, onClipKey } from './clip-keys';
import { openClipMenu } from './clip-menu-store';
import styles from './clips.module.css';
import { isMoment } from '../../charts/slider/range';
import { useClipDrag } from './use-clip-drag';

/** The most rows of clips. If more clips overlap in time, some cover others. */
export const LANES = 3;
/** A clip shorter than this fraction of the timeline is too narrow for its label. */
const MIN_LABEL_FRACTION = 0.12;

export const ClipBar = memo(function ClipBar({
  clip,
  row,
  headUs,
  rangeUs,
  isNewest,
  name,
}: {
  clip: Clip;
  row: number;
  /** The provisional end of an open clip. */
  headUs: number;
  rangeUs: number;
  /** Only the newest clip has space for a label beside it. */
  isNewest: boolean;
  /** The visible label. The accessible label uses the input syntax of the command line instead. */
  name: string;
}) {
  const isInstant = isMoment(clip);
  const { span, part, handlers } = useClipDrag(clip, headUs, rangeUs, !isInstant);
  const longPress = useLongPress((_, at) => {
    openClipMenu(clip.input.id, at.x, at.y);
  });
  const atUs = span?.atUs ?? clip.input.atUs;
  const endsAtUs = span ? (span.untilUs ?? (clip.closedEarly ? clip.endsAtUs : null)) : clip.endsAtUs;
  const shownEndUs = endsAtUs === null ? Math.max(headUs, atUs) : Math.min(endsAtUs, rangeUs);
  const isNamedBeside =
    isInstant || (isNewest && endsAtUs !== null && endsAtUs - atUs < MIN_LABEL_FRACTION * rangeUs);
  const label = accessibleLabel(clip, atUs, isInstant ? atUs : endsAtUs);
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
        ['--row' as string]: row % LANES,
        ['--after' as string]: 1 - (isInstant ? atUs : shownEndUs) / rangeUs,
        left: cssPercent(atUs, rangeUs),
        width: isInstant ? undefined : cssPercent(Math.max(0, shownEndUs - atUs), rangeUs),
      }}
      data-clip={clip.input.id}
      data-part={part ?? undefined}
      aria-label={label}
      aria-description={CLIP_KEYS}
      title={label}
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
      {(!isInstant || isNewest) && (
        <span className={isNamedBeside ? styles.sideLabel : styles.innerLabel}>{name}</span>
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
