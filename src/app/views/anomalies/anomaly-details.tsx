/** The panel that explains the selected anomaly. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { AnomalyEvent, AnomalyView } from '../../../nodes/consistency/view';
import { Button, IconButton } from '../../../ui/button';
import { formatMoment } from '../../../drawing/text/format';
import styles from './anomalies.module.css';
import { describeAnomalyEvent } from './model';

/**
 * Describes one anomaly in words. Each of its operations links to its moment, and buttons lead to the previous and
 * the next anomaly.
 */
export function AnomalyDetails({
  anomalies,
  anomaly,
  selectedRequest,
  onAnomaly,
  onEvent,
}: {
  anomalies: readonly AnomalyView[];
  anomaly: AnomalyView;
  /** The selected operation. */
  selectedRequest: number;
  onAnomaly: (anomaly: AnomalyView) => void;
  onEvent: (event: AnomalyEvent) => void;
}) {
  const earlier = anomalies.findLast(({ atUs }) => atUs < anomaly.atUs);
  const later = anomalies.find(({ atUs }) => atUs > anomaly.atUs);
  const selectHandlerFor = (to: AnomalyView | undefined) => (): void => {
    if (to) onAnomaly(to);
  };
  return (
    <div className={styles.anomalyDetails} role="region" aria-label="The chosen anomaly">
      <p>
        <span className={styles.time}>{formatMoment(anomaly.atUs)}</span> {anomaly.says}
      </p>
      <div className={styles.actions}>
        <IconButton
          size="small"
          label="Previous anomaly"
          icon={<ChevronLeft size={15} />}
          refusal={earlier ? null : 'there is none'}
          onClick={selectHandlerFor(earlier)}
        />
        <IconButton
          size="small"
          label="Next anomaly"
          icon={<ChevronRight size={15} />}
          refusal={later ? null : 'there is none'}
          onClick={selectHandlerFor(later)}
        />
        {anomaly.events.map((event) => (
          <Button
            key={event.request}
            size="small"
            look={event.request === selectedRequest ? 'chosen' : 'plain'}
            title={`Goes to ${formatMoment(event.toldUs)}, key ${event.key}`}
            onClick={() => {
              onEvent(event);
            }}
          >
            {describeAnomalyEvent(event)}
          </Button>
        ))}
      </div>
    </div>
  );
}
