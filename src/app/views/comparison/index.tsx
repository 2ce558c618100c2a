/**
 * A view that compares the current run with the pinned run: differing settings, the point of divergence, and metrics.
 */
import { useEffect, useId, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { RunId } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { Switch } from '../../../ui/switch';
import { availableSignals } from '../../charts/live/signal-figures';
import { comparisonRows, type RunMeasurements } from './differences';
import { knobDifferences } from './knob-differences';
import { isOfThisRun, useManySeeds } from './many-seeds';
import { openTwin, pin } from './open';
import { formatSince } from '../../../drawing/text/format';
import { goToDivergence, shareInputs, swapWithBaseline, unpinBaseline } from '../../state/run/baseline';
import { controller } from '../../state/run/controller';
import { divergenceUs, describeDivergence } from '../../state/run/divergence';
import { NONE, useLab } from '../../state/run/store';
import styles from './comparison.module.css';
import { ManySeedsBar } from './many-seeds-bar';
import { Table } from './table';

export function View() {
  const hasBaseline = useLab((state) => state.baseline !== null);
  const charts = useLab((state) => state.lab?.charts) ?? NONE;
  const metrics = useLab((state) => state.opened?.metrics) ?? NONE;
  const manySeeds = useManySeeds((state) => state.manySeeds);
  const areSeedsCurrent = useLab((state) => manySeeds !== null && isOfThisRun(manySeeds, state));
  const summaries = useSummaries(hasBaseline);
  const rows = summaries
    ? comparisonRows(availableSignals().figures, charts, metrics, summaries.here, summaries.there)
    : [];
  return (
    <section className={styles.view} aria-label="Comparison">
      {hasBaseline ? <Pinned /> : <NotPinned />}
      <ManySeedsBar />
      {manySeeds && !areSeedsCurrent && (
        <p className={styles.note}>
          The run has changed since its {manySeeds.seeds} seeds were run: run them again.
        </p>
      )}
      <Table rows={rows} pinned={hasBaseline} manySeeds={areSeedsCurrent ? manySeeds : null} />
      {summaries && (
        <p className={styles.note}>
          Over the run up to {formatSince(summaries.here.untilUs)}
          {summaries.here.warmUpUs > 0 && `, from ${formatSince(summaries.here.warmUpUs)} on`}.
        </p>
      )}
    </section>
  );
}

function NotPinned() {
  return (
    <div className={styles.head}>
      <p>
        Pin this run as baseline, then change a setting. The run repeats with the same seed and faults, and
        the table shows the change of every metric.
      </p>
      <div className={styles.buttons}>
        <Button look="primary" onClick={() => void pin()}>
          Pin as baseline
        </Button>
      </div>
    </div>
  );
}

function Pinned() {
  const knobs = useLab(
    useShallow((state) =>
      knobDifferences(state).map(({ title, here, there }) => `${title}: ${there} → ${here}`),
    ),
  );
  const sharesInputs = useLab((state) => state.baseline?.shared === true);
  const id = useId();
  return (
    <div className={styles.head}>
      <p>
        {knobs.length === 0 ? (
          'The same settings in both so far. Change a setting.'
        ) : (
          <>
            From baseline to this run: <strong>{knobs.join(' · ')}</strong>
          </>
        )}
      </p>
      <DivergenceLine />
      <div className={styles.buttons}>
        <span className={styles.switch}>
          <Switch id={id} checked={sharesInputs} onChange={(to) => void shareInputs(to)} />
          <label htmlFor={id} title="Your faults and actions also apply to the baseline">
            Same faults in both
          </label>
        </span>
        <Button size="small" onClick={() => void openTwin()}>
          Side by side
        </Button>
        <Button size="small" onClick={() => void pin()}>
          Pin this run instead
        </Button>
        <Button size="small" onClick={() => void swapWithBaseline()}>
          Swap runs
        </Button>
        <Button size="small" onClick={unpinBaseline}>
          Unpin
        </Button>
      </div>
    </div>
  );
}

/** The time at which the two runs diverge, with a link to it. */
function DivergenceLine() {
  const divergence = useLab((state) => state.baseline?.divergence);
  const us = useLab(divergenceUs);
  if (!divergence) return <p className={styles.note}>Looking for the first difference…</p>;
  return (
    <div className={styles.divergence}>
      {describeDivergence(divergence, 'this run', 'the baseline').map((line) => (
        <p key={line}>{line}</p>
      ))}
      {us !== undefined && (
        <Button size="small" shortcut="D" onClick={() => void goToDivergence(us)}>
          Go there
        </Button>
      )}
    </div>
  );
}

const POLL_INTERVAL_MS = 700;

async function fetchMeasurements(run?: RunId): Promise<RunMeasurements | null> {
  const [summary, signals] = await Promise.all([
    controller.tryRequest('summary', {}, run),
    controller.tryRequest('signals', { scope: availableSignals().scope, per: 'run' }, run),
  ]);
  return summary && { ...summary, signals: signals?.[0] };
}

/** The figures of both runs for the same time. They are updated while the run continues and after each jump. */
function useSummaries(hasBaseline: boolean): { here: RunMeasurements; there: RunMeasurements | null } | null {
  const [summaries, setSummaries] = useState<{ here: RunMeasurements; there: RunMeasurements | null } | null>(
    null,
  );
  const running = useLab((state) => state.life === 'running');
  const events = useLab((state) => (state.life === 'running' ? -1 : state.position.events));
  const run = useLab((state) => state.baseline?.run);
  const opened = useLab((state) => state.opened);
  useEffect(() => {
    let isCancelled = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const poll = async (): Promise<void> => {
      const [here, there] = await Promise.all([
        fetchMeasurements(),
        run === undefined ? null : fetchMeasurements(run),
      ]);
      if (isCancelled) return;
      if (here) setSummaries({ here, there });
      // The pinned run may not have reached the time of the current run yet.
      const isBaselineBehind = here && there && here.untilUs !== there.untilUs;
      if (running || isBaselineBehind) timer = setTimeout(() => void poll(), POLL_INTERVAL_MS);
    };
    void poll();
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [running, events, run, hasBaseline, opened]);
  return summaries;
}
