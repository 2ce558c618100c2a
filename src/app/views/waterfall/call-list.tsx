/** The text alternative to the waterfall. */
import type { Journey } from '../../../protocol/messages';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import styles from './waterfall.module.css';
import { drawnHops, describeHop } from './describe';

/** A sentence for each call of the request, in order. A click on one seeks to when the call was sent. */
export function CallList({ journey, onPin }: { journey: Journey; onPin: (request: number) => void }) {
  const { hops, omittedCount } = drawnHops(journey.hops, 200);
  return (
    <ol className={styles.sentences} aria-label="The trace in words">
      {hops.map((hop) => (
        <li key={`${hop.from} ${hop.call} ${hop.attempt}`}>
          <button
            type="button"
            onClick={() => {
              onPin(journey.request);
              void controller.seek(hop.sentUs);
            }}
          >
            <span>{formatMoment(hop.sentUs)}</span>
            {describeHop(hop, journey)}.
          </button>
        </li>
      ))}
      {omittedCount > 0 && <li>{omittedCount} more calls were faster.</li>}
    </ol>
  );
}
