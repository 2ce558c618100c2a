/** The panel below the operation timeline. */
import type { OperationView } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { formatMoment, formatSpan } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { WhyButton } from '../why-button';
import styles from './operation-timeline.module.css';
import { describeOutcome, describeCall } from './describe';

/** The selected operation, with links to its causes. */
export function Details({ operation }: { operation: OperationView }) {
  const { invokedUs, endedUs, place, request, misfit, failing } = operation;
  return (
    <div className={styles.details} role="region" aria-label="The chosen operation">
      <p>
        <strong>{describeCall(operation)}</strong>: {describeOutcome(operation)}
        {endedUs !== null && ` after ${formatSpan(endedUs - invokedUs)}`}.
        {place !== null && ` Position ${place} in the order of its key.`}
        {misfit ? ' It fits in no order.' : failing ? ' It belongs to the non-linearizable part.' : ''}
      </p>
      <div className={styles.actions}>
        <Button size="small" onClick={() => void controller.seek(invokedUs)}>
          To its invocation, {formatMoment(invokedUs)}
        </Button>
        {endedUs !== null && (
          <Button size="small" onClick={() => void controller.seek(endedUs)}>
            To its completion, {formatMoment(endedUs)}
          </Button>
        )}
        <WhyButton ask={{ about: 'request', request }} about={`Trace of request ${request}`} />
      </div>
    </div>
  );
}
