/**
 * A view of client operations over time, with a linearization, or else the smallest set of operations that has none.
 */
import { Minus, Plus } from 'lucide-react';
import { useId, useMemo, useState } from 'react';
import type { HistoryView, OperationView } from '../../../protocol/messages';
import { Button, IconButton } from '../../../ui/button';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { Empty, Loading } from '../frame';
import { initialWidthUs, windowOf, zoomRange, type ChosenRange } from '../role-timeline/window';
import { Details } from './details';
import { TimelineLegend } from './legend';
import { Lanes } from './lanes';
import { lanesOf, type HistoryCache } from './history-cache';
import { useHistoryCache } from './use-history-cache';
import styles from './operation-timeline.module.css';

const ZOOM = 2;
/** The initial zoom factor. Client operations are much shorter than the leader terms that the default range suits. */
const INITIAL_ZOOM = 12;

export function View() {
  const opened = useLab((state) => state.opened);
  const labId = useLab((state) => state.labId);
  const pace = useLab((state) => state.lab?.scenario.pace ?? 1);
  const us = useLab((state) => state.position.us);
  const [key, setKey] = useState<number | null>(null);
  const [view, setView] = useState<{ labId: string; range: ChosenRange } | null>(null);
  const [request, setRequest] = useState(0);
  const range =
    view?.labId === labId ? view.range : { widthUs: initialWidthUs(pace) / INITIAL_ZOOM, fromUs: null };
  const window = windowOf(range, us);
  const response = useWorkerQuery('operations', opened ? { ...window, key } : null);
  const { operations, broken } = useHistoryCache(response);
  const setRange = (next: ChosenRange): void => {
    setView({ labId, range: next });
  };
  if (!opened || !response) return <Loading />;
  if (response.keys.length === 0 && response.sessions.length === 0) return <EmptyView />;
  const shown = key === null ? operations : operations.filter((one) => one.key === key);
  const selectedOperation = shown.find((one) => one.request === request) ?? null;
  const onChoose = (one: OperationView, shouldSeek: boolean): void => {
    setRequest(one.request);
    const isVisible = one.invokedUs >= window.fromUs && one.invokedUs <= window.toUs;
    if (shouldSeek || !isVisible)
      setRange({ ...range, fromUs: Math.max(0, one.invokedUs - range.widthUs / 2) });
    if (shouldSeek) void controller.seek(one.endedUs ?? one.invokedUs);
  };
  const misfit = operations.find((one) => one.misfit);
  return (
    <section className={styles.view} aria-label="Operation timeline">
      <Toolbar range={range} onWindow={setRange} keys={response.keys} chosenKey={key} onKey={setKey} />
      <div className={styles.body} role="region" tabIndex={0} aria-label="Operations by session">
        <VerdictLine
          response={response}
          broken={broken}
          onSeek={
            misfit
              ? () => {
                  onChoose(misfit, true);
                }
              : null
          }
        />
        <Lanes
          lanes={lanesOf(response, shown)}
          operations={shown}
          window={window}
          chosen={selectedOperation}
          onChoose={onChoose}
          showsOrder={key !== null || response.keys.length === 1}
          hasViolation={broken !== null}
        />
        <TimelineLegend />
        {selectedOperation && <Details operation={selectedOperation} />}
      </div>
    </section>
  );
}

function EmptyView() {
  return (
    <Empty label="Operation timeline">
      <p>No client of this lab records its operations.</p>
      <p>Clients of a quorum store do, and so do those of a Raft cluster.</p>
    </Empty>
  );
}

function Toolbar({
  range,
  onWindow,
  keys,
  chosenKey,
  onKey,
}: {
  range: ChosenRange;
  onWindow: (range: ChosenRange) => void;
  keys: readonly number[];
  chosenKey: number | null;
  onKey: (key: number | null) => void;
}) {
  const id = useId();
  const follows = range.fromUs === null;
  const zoom = (factor: number): void => {
    onWindow(zoomRange(range, useLab.getState().position.us, factor, 0.5));
  };
  const options = useMemo(() => keys.slice(0, 100), [keys]);
  return (
    <div className={styles.tools}>
      <IconButton
        label="Show more time"
        icon={<Minus size={15} />}
        onClick={() => {
          zoom(1 / ZOOM);
        }}
      />
      <IconButton
        label="Show less time"
        icon={<Plus size={15} />}
        onClick={() => {
          zoom(ZOOM);
        }}
      />
      <Button
        size="small"
        aria-pressed={follows}
        look={follows ? 'chosen' : 'plain'}
        onClick={() => {
          const { us } = useLab.getState().position;
          onWindow({ ...range, fromUs: follows ? Math.max(0, us - range.widthUs / 2) : null });
        }}
      >
        Follow
      </Button>
      <label htmlFor={id} className={styles.keyLabel}>
        Key
      </label>
      <select
        id={id}
        className={styles.select}
        value={chosenKey === null ? '' : String(chosenKey)}
        onChange={(event) => {
          onKey(event.target.value === '' ? null : Number(event.target.value));
        }}
      >
        <option value="">all</option>
        {options.map((key) => (
          <option key={key} value={key}>
            {key}
          </option>
        ))}
      </select>
    </div>
  );
}

function VerdictLine({
  response,
  broken,
  onSeek,
}: {
  response: HistoryView;
  broken: HistoryCache['broken'];
  onSeek: (() => void) | null;
}) {
  if (broken === null) {
    const title = response.verdict === 'unknown' ? 'Not known' : 'Linearizable';
    return (
      <p className={styles.verdict} data-verdict={response.verdict}>
        <strong>{title}.</strong> {response.says}
      </p>
    );
  }
  return (
    <div className={styles.verdict} data-verdict="notLinearizable">
      <p>
        <strong>Not linearizable since {formatMoment(broken.atUs)}.</strong> {broken.says}
      </p>
      {onSeek && (
        <Button size="small" onClick={onSeek}>
          Go there
        </Button>
      )}
    </div>
  );
}
