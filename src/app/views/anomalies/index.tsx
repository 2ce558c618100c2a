/** A view of the consistency guarantees that clients get, and of the operations that form each anomaly. */
import { useState } from 'react';
import type { Anomalies, AnomalyView } from '../../../nodes/consistency/view';
import type { OperationView } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { NONE, useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { useGivers, usePictures } from '../cluster/use-pictures';
import { Empty, Loading } from '../frame';
import { Details } from '../operation-timeline/details';
import { Lanes } from '../operation-timeline/lanes';
import { lanesOf } from '../operation-timeline/memory';
import { useMemory } from '../operation-timeline/use-memory';
import { firstWidthUs, windowOf, type Chosen } from '../role-timeline/window';
import styles from './anomalies.module.css';
import { Guarantees } from './guarantees';
import { isPartOf, marked, sayBar, stretchOf, unmarked } from './picture';
import { Telling } from './telling';

/** The initial zoom factor. Client operations are much shorter than the leader terms that the default range suits. */
const CLOSER = 6;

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
  const clients = useGivers<Anomalies>('anomalies');
  const [last, setShown] = useState<SelectedAnomaly | null>(null);
  const [chosen, setChosen] = useState<Chosen | null>(null);
  const [request, setRequest] = useState(0);
  const shown = last?.opened === opened ? last : null;
  const stretch = (shown && chosen) ?? { widthUs: firstWidthUs(pace) / CLOSER, fromUs: null };
  const window = windowOf(stretch, us);
  const glances = usePictures<Anomalies>('anomalies', null, clients);
  const answer = useWorkerQuery('operations', clients.length > 0 ? { ...window, key: null } : null);
  const { operations } = useMemory(answer);
  if (opened && clients.length === 0) return <Nothing />;
  const picture = glances?.at(0)?.picture;
  if (!picture || answer === null) return <Loading />;
  const bars = marked(operations, shown?.anomaly ?? null);
  const found = bars.find((one) => one.request === request) ?? null;
  const choose = (guarantee: string, anomaly: AnomalyView | null): void => {
    setShown(anomaly && { opened, guarantee, anomaly });
    setRequest(0);
    if (anomaly) setChosen(stretchOf(anomaly, operations));
  };
  const onChoose = (one: Pick<OperationView, 'request' | 'endedUs' | 'invokedUs'>, go: boolean): void => {
    setRequest(one.request);
    if (go) void controller.seek(one.endedUs ?? one.invokedUs);
  };
  return (
    <section className={styles.view} aria-label="Anomalies">
      <Guarantees picture={picture} chosen={shown?.guarantee ?? ''} onChoose={choose} />
      <div className={styles.body} role="region" tabIndex={0} aria-label="Operations by session">
        {shown && (
          <Telling
            list={picture.guarantees.find(({ id }) => id === shown.guarantee)?.anomalies ?? NONE}
            anomaly={shown.anomaly}
            request={request}
            onAnomaly={(anomaly) => {
              choose(shown.guarantee, anomaly);
            }}
            onEvent={({ request: number, toldUs }) => {
              onChoose({ request: number, endedUs: toldUs, invokedUs: toldUs }, true);
            }}
          />
        )}
        <Lanes
          lanes={lanesOf(answer, bars).filter(({ id }) => !shown || isPartOf(shown.anomaly, id))}
          operations={bars}
          window={window}
          chosen={found}
          onChoose={onChoose}
          ordered={false}
          broken={shown !== null}
          says={sayBar}
        />
        {found && <Details one={unmarked(found)} />}
      </div>
    </section>
  );
}

function Nothing() {
  return (
    <Empty label="Anomalies">
      <p>No client of this lab checks session guarantees.</p>
    </Empty>
  );
}
