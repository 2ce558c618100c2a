/** The critical path of a request as one bar, and below it the sum of each kind of part. */
import type { ReactNode } from 'react';
import type { LatencyPart } from '../../../../protocol/messages';
import { formatPercent, formatSpan } from '../../../../drawing/text/format';
import styles from './follow.module.css';
import { sumByKind, titleOf } from './latency-sums';

export function LatencyBar({ parts }: { parts: readonly LatencyPart[] }): ReactNode {
  if (parts.length === 0) return null;
  return (
    <figure className={styles.latency} aria-label="Critical path">
      <div className={styles.bar} aria-hidden="true">
        {parts.map((part) => (
          <i
            key={part.fromUs}
            data-kind={part.kind}
            style={{ flexGrow: part.toUs - part.fromUs }}
            title={`${titleOf(part.kind, [part.node])}: ${formatSpan(part.toUs - part.fromUs)}`}
          />
        ))}
      </div>
      <figcaption className={styles.sums}>
        {sumByKind(parts).map(({ kind, title, us, share }) => (
          <span key={kind}>
            <i data-kind={kind} /> {title} <b>{formatSpan(us)}</b> ({formatPercent(share)})
          </span>
        ))}
      </figcaption>
    </figure>
  );
}
