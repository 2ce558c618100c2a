/** The time axis of a *Why?* replay, with rows for the captions, the request's attempts and the user's action. */
import { useRef } from 'react';
import type { TimeBar, Replay } from '../../../../protocol/messages';
import { classes } from '../../../../ui/classes';
import { widthOf } from '../../../../drawing/text/text-width';
import { useSize } from '../../../../ui/use-size';
import { formatMoment, formatSince } from '../../../../drawing/text/format';
import { goToCaption, usePlayer } from '../../../state/why/player';
import styles from '../../../diagram/replay/replay.module.css';

/** About the width of a mark without its label. */
const MARK_PX = 40;
const BOLD = { isBold: true };

/** Moves overlapping marks apart, and keeps all of them on the axis. */
function spreadMarks(
  idealXs: readonly number[],
  widths: readonly number[],
  availableWidth: number,
): number[] {
  const positions: number[] = [];
  for (const [i, x] of idealXs.entries())
    positions.push(Math.max(x, (positions[i - 1] ?? 0) + (widths[i - 1] ?? 0)));
  for (let i = positions.length - 1; i >= 0; i--)
    positions[i] = Math.min(positions[i] ?? 0, (positions[i + 1] ?? availableWidth) - (widths[i] ?? 0));
  return positions;
}

export function Rows({ replay: { captions, request, tries: attempts, act } }: { replay: Replay }) {
  const { atUs, index } = usePlayer();
  const isOfReport = usePlayer(({ origin: left }) => left?.isOfReport);
  const axis = useRef<HTMLDivElement>(null);
  const width = useSize(axis)?.width ?? 0;
  const fromUs = captions[0]?.atUs ?? 0;
  const toUs = Math.max(fromUs + 1, captions.at(-1)?.atUs ?? 0);
  const xOf = (us: number): number => width * Math.min(1, Math.max(0, (us - fromUs) / (toUs - fromUs)));
  const positions = spreadMarks(
    captions.map((caption) => xOf(caption.atUs) - 12),
    captions.map(({ label }) => MARK_PX + widthOf(label, BOLD)),
    width + 12,
  );
  const bar = (one: TimeBar, i: number) => {
    const [left, right] = [xOf(one.fromUs), xOf(one.toUs)];
    const playedPx = Math.max(0, xOf(atUs) - left);
    const style = { left, width: Math.max(3, right - left - 2), ['--done' as string]: `${playedPx}px` };
    return (
      <span key={i} className={styles.bar} style={style}>
        {right - left > widthOf(one.says, BOLD) + 20 && one.says}
      </span>
    );
  };
  const actionLabel = act && `${act.says} at ${formatSince(act.fromUs)}`;
  const isBarTooNarrow =
    act && actionLabel && xOf(act.toUs) - xOf(act.fromUs) < widthOf(actionLabel, BOLD) + 20;
  return (
    <div ref={axis} className={styles.rows}>
      <div className={styles.marks}>
        {captions.map(({ label }, i) => (
          <button
            key={i}
            type="button"
            className={classes(styles.mark, i > index && styles.later)}
            style={{ left: positions[i] }}
            aria-current={i === index ? 'step' : undefined}
            onClick={() => {
              goToCaption(i);
            }}
          >
            <span className={styles.number}>{i + 1}</span> {label}
          </button>
        ))}
      </div>
      {request && (
        <div className={styles.row}>
          <b>request #{request.number}</b>
          {attempts.map(bar)}
        </div>
      )}
      {act && actionLabel && (
        <div className={classes(styles.row, styles.act)}>
          <b>{isOfReport ? 'the fault' : 'your action'}</b>
          {isBarTooNarrow ? (
            <span className={styles.before}>
              {actionLabel}
              {act.toUs > act.fromUs && act.toUs < toUs && `, until ${formatSince(act.toUs)}`}
            </span>
          ) : (
            bar({ ...act, says: actionLabel }, 0)
          )}
        </div>
      )}
      <div className={styles.ticks}>
        <span>{formatMoment(fromUs)}</span>
        <span>{formatMoment(toUs)}</span>
      </div>
      <i className={styles.playhead} style={{ left: xOf(atUs) }} />
    </div>
  );
}
