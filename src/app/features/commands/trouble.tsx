/** The dialog that searches runs with random faults for a chosen failure. */
import { useEffect, useId, useState } from 'react';
import { outcomesOf } from '../../../scenario/lab/outcome';
import { counted } from '../../../scenario/text/wording';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { Switch } from '../../../ui/switch';
import { NONE, useLab } from '../../state/run/store';
import { findFailure, stopSearch, useFailureSearch } from '../../state/run/find-failure';
import { showCanvas } from '../../state/sheet';
import { closeDialogs, closeDialogsWithoutResuming, useDialogs } from '../../state/dialogs';
import styles from './trouble.module.css';

const DEFAULT_RUNS = 2000;
const MAX_RUNS = 1_000_000;
const DEFAULT_FAULTS = 4;
const MAX_FAULTS = 10;

/** The dialog *Find a failure*: the user chooses an outcome, and workers search for a run with this outcome. */
export function FailureSearchDialog() {
  const labId = useLab((state) => state.labId);
  const labOutcomes = useLab((state) => state.lab?.outcomes) ?? NONE;
  const invariants = useLab((state) => state.opened?.invariants) ?? NONE;
  const outcomes = outcomesOf(labOutcomes, invariants);
  const [outcomeId, setOutcomeId] = useState(useDialogs.getState().outcome);
  const [runs, setRuns] = useState(DEFAULT_RUNS);
  const [maxFaults, setMaxFaults] = useState(DEFAULT_FAULTS);
  const [healed, setHealed] = useState(false);
  const busy = useFailureSearch((state) => state.stage !== 'idle');
  const says = useFailureSearch((state) => state.says);
  const outcome = outcomes.find(({ id }) => id === outcomeId) ?? outcomes[0];
  const healedId = useId();
  // Closing the dialog ends the search, so that its result does not replace the run later.
  useEffect(() => stopSearch, []);
  const noMatchResult = !busy && says?.labId === labId ? says : null;
  const start = async (firstSeed: number): Promise<void> => {
    if (!outcome || !(await findFailure({ outcome, from: firstSeed, runs, maxFaults, healed }))) return;
    // The run stays paused, so that the user can look at the result.
    closeDialogsWithoutResuming();
    showCanvas();
  };
  return (
    <Dialog title="Find a failure" onClose={closeDialogs}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (busy) stopSearch();
          else void start(1);
        }}
      >
        <p className={styles.lead}>
          Runs many seeds with random faults and the current settings. When the outcome occurs, unneeded
          faults are removed, and the run opens one second before it.
        </p>
        <fieldset className={styles.outcomes} disabled={busy}>
          <legend>Look for</legend>
          {outcomes.map(({ id, title, help }) => (
            <label key={id} className={styles.outcome}>
              <input
                type="radio"
                name="outcome"
                checked={id === outcome?.id}
                onChange={() => {
                  setOutcomeId(id);
                }}
              />
              <span>
                {title}
                <small>{help}</small>
              </span>
            </label>
          ))}
        </fieldset>
        <fieldset className={styles.limits} disabled={busy}>
          <legend className={styles.hidden}>Limits</legend>
          <CountField label="Max runs" value={runs} max={MAX_RUNS} onChange={setRuns} />
          <CountField label="Max faults" value={maxFaults} max={MAX_FAULTS} onChange={setMaxFaults} />
          <span className={styles.count}>
            <label htmlFor={healedId}>All healed in time</label>
            <Switch id={healedId} checked={healed} onChange={setHealed} />
          </span>
        </fieldset>
        <div className={styles.foot}>
          <Progress />
          {noMatchResult && <p role="status">{noMatchResult.text}</p>}
          <div className={styles.buttons}>
            <Button onClick={closeDialogs}>Close</Button>
            {noMatchResult && noMatchResult.outcome === outcome?.id && (
              <Button onClick={() => void start(noMatchResult.next)}>
                Continue from seed {noMatchResult.next}
              </Button>
            )}
            <Button
              type="submit"
              look={busy ? 'plain' : 'primary'}
              refusal={outcome ? null : 'This lab has no outcomes to search for.'}
            >
              {busy ? 'Stop' : 'Find it'}
            </Button>
          </div>
        </div>
      </form>
    </Dialog>
  );
}

function CountField({
  label,
  value,
  max,
  onChange,
}: {
  label: string;
  value: number;
  max: number;
  onChange: (value: number) => void;
}) {
  return (
    <label className={styles.count}>
      {label}
      <input
        type="number"
        min={0}
        max={max}
        step={1}
        required
        value={Number.isNaN(value) ? '' : value}
        onChange={(event) => {
          onChange(event.target.valueAsNumber);
        }}
      />
    </label>
  );
}

/** Shows the progress of the search. */
function Progress() {
  const { stage, runs, maxRuns } = useFailureSearch();
  if (stage === 'idle') return null;
  const text =
    stage === 'shrinking' ? 'Found. Removing faults that are not needed…' : `${counted(runs, 'run')}…`;
  return (
    <div className={styles.progress}>
      <progress max={maxRuns} value={runs} aria-label="Runs tried" />
      <p>{text}</p>
    </div>
  );
}
