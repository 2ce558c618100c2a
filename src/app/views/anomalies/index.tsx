/** A view of the consistency guarantees that clients get, and of the operations that form each anomaly. */
import { useState } from 'react';
import type { Anomalies, AnomalyView } from '../../../nodes/consistency/view';
import type { OperationView } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { NONE, useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { useViewProviders, useViewData } from '../cluster/use-view-data';
import { Empty, Loading } from '../frame';
import { Details } from '../operation-timeline/details';
import { Lanes } from '../operation-timeline/lanes';
import { lanesOf } from '../operation-timeline/history-cache';
import { useHistoryCache } from '../operation-timeline/use-history-cache';
import { initialWidthUs, windowOf, type ChosenRange } from '../role-timeline/window';
import styles from './anomalies.module.css';
import { Guarantees } from './guarantees';
import { involvesSession, markAnomaly, describeBar, anomalyTimeRange, withoutAnomalyFlags } from './model';
import { AnomalyDetails } from './anomaly-details';

/** The initial zoom factor. Client operations are much shorter than the leader terms that the default range suits. */
const INITIAL_ZOOM = 6;

/** The selected anomaly and its guarantee. They are kept while the user goes back to an earlier time. */
interface SelectedAnomaly {
  /** The run in which the anomaly was selected. The selection is ignored in any other run. */
  opened: unknown;
  guarantee: string;
  anomaly: AnomalyView;
}

export function View() {
  const opened = useLab((state) => state.opened);
  const pace = useLab((state) => state.lab?.scenario.pace ?? 1);
  const us = useLab((state) => state.position.us);
  const clients = useViewProviders<Anomalies>('anomalies');
  const [lastSelection, setSelection] = useState<SelectedAnomaly | null>(null);
  const [chosenRange, setChosenRange] = useState<ChosenRange | null>(null);
  const [request, setRequest] = useState(0);
  const selection = lastSelection?.opened === opened ? lastSelection : null;
  const timeRange = (selection && chosenRange) ?? {
    widthUs: initialWidthUs(pace) / INITIAL_ZOOM,
    fromUs: null,
  };
  const window = windowOf(timeRange, us);
  const snapshots = useViewData<Anomalies>('anomalies', null, clients);
  const response = useWorkerQuery('operations', clients.length > 0 ? { ...window, key: null } : null);
  const { operations } = useHistoryCache(response);
  if (opened && clients.length === 0) return <EmptyView />;
  const picture = snapshots?.at(0)?.picture;
  if (!picture || response === null) return <Loading />;
  const bars = markAnomaly(operations, selection?.anomaly ?? null);
  const selectedOperation = bars.find((one) => one.request === request) ?? null;
  const selectAnomaly = (guarantee: string, anomaly: AnomalyView | null): void => {
    setSelection(anomaly && { opened, guarantee, anomaly });
    setRequest(0);
    if (anomaly) setChosenRange(anomalyTimeRange(anomaly, operations));
  };
  const onChoose = (
    one: Pick<OperationView, 'request' | 'endedUs' | 'invokedUs'>,
    shouldSeek: boolean,
  ): void => {
    setRequest(one.request);
    if (shouldSeek) void controller.seek(one.endedUs ?? one.invokedUs);
  };
  return (
    <section className={styles.view} aria-label="Anomalies">
      <Guarantees picture={picture} selectedId={selection?.guarantee ?? ''} onChoose={selectAnomaly} />
      <div className={styles.body} role="region" tabIndex={0} aria-label="Operations by session">
        {selection && (
          <AnomalyDetails
            anomalies={picture.guarantees.find(({ id }) => id === selection.guarantee)?.anomalies ?? NONE}
            anomaly={selection.anomaly}
            selectedRequest={request}
            onAnomaly={(anomaly) => {
              selectAnomaly(selection.guarantee, anomaly);
            }}
            onEvent={({ request: number, toldUs }) => {
              onChoose({ request: number, endedUs: toldUs, invokedUs: toldUs }, true);
            }}
          />
        )}
        <Lanes
          lanes={lanesOf(response, bars).filter(
            ({ id }) => !selection || involvesSession(selection.anomaly, id),
          )}
          operations={bars}
          window={window}
          chosen={selectedOperation}
          onChoose={onChoose}
          showsOrder={false}
          hasViolation={selection !== null}
          says={describeBar}
        />
        {selectedOperation && <Details operation={withoutAnomalyFlags(selectedOperation)} />}
      </div>
    </section>
  );
}

function EmptyView() {
  return (
    <Empty label="Anomalies">
      <p>No client of this lab checks session guarantees.</p>
    </Empty>
  );
}
