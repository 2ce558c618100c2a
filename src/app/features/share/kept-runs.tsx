/** The dialog that lists a lab's autosaved runs, where the user can open or delete them. */
import { FileDown, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { Button, IconButton } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { WorkNote } from '../backup/work-note';
import { closeDialogs, useDialogs } from '../../state/dialogs';
import { useLoaded } from '../panels/use-loaded';
import { useLab } from '../../state/run/store';
import { showCanvas } from '../../state/sheet';
import { draftOnScreen, keepNow } from './keep';
import { deleteRun, keptRuns, openRun, restoreRun, saveRun, type Listed } from './kept';
import styles from './kept-runs.module.css';
import { doneWords, momentParts, timeOfDay } from './words';

/** Loads the list of runs and the time at which it was opened. */
async function load(lab: string) {
  await keepNow();
  return { runs: await keptRuns(lab), onScreen: draftOnScreen(), nowMs: Date.now() };
}

export function KeptRuns() {
  const labId = useLab((state) => state.labId);
  const loaded = useLoaded(labId, load);
  return (
    <Dialog title="Your kept runs" onClose={closeDialogs}>
      <p className={styles.lead}>
        These are the last 30 runs of this lab that you changed. Opening one also keeps the run on screen.
      </p>
      <WorkNote />
      {loaded.state === 'there' && loaded.value.runs.length === 0 && (
        <p>There is no kept run yet. A run is kept as soon as you change something.</p>
      )}
      {loaded.state === 'there' && (
        <ul className={styles.runs}>
          {loaded.value.runs.map((run) => (
            <Row
              key={run.id}
              run={run}
              time={timeOfDay(run.savedAtMs, loaded.value.nowMs)}
              isOnScreen={run.id === loaded.value.onScreen}
            />
          ))}
        </ul>
      )}
    </Dialog>
  );
}

function Row({ run, time, isOnScreen }: { run: Listed; time: string; isOnScreen: boolean }) {
  const [deleted, setDeleted] = useState(false);
  if (deleted) {
    return (
      <li>
        <p>The run of {time} is deleted.</p>
        <Button
          size="small"
          onClick={() => {
            setDeleted(false);
            void restoreRun(run);
          }}
        >
          Undo
        </Button>
      </li>
    );
  }
  const { draft } = run;
  return (
    <li>
      <div>
        <p>
          <strong>{time}</strong> {draft.ok ? doneWords(draft.value.moment) : 'This run cannot be read.'}
        </p>
        <p className={styles.parts}>
          {draft.ok ? momentParts(draft.value.moment).join(', ') : draft.problem}
        </p>
      </div>
      {isOnScreen ? <span className={styles.parts}>on screen</span> : <Use run={run} time={time} />}
      <IconButton
        label={`Delete the run of ${time}`}
        look="ghost"
        size="small"
        icon={<Trash2 size={14} />}
        onClick={() => {
          setDeleted(true);
          void deleteRun(run);
        }}
      />
    </li>
  );
}

/** Opens a saved run or, if this version cannot read it, downloads it as a file. */
function Use({ run, time }: { run: Listed; time: string }) {
  const { draft } = run;
  if (!draft.ok) {
    return (
      <Button
        size="small"
        onClick={() => {
          saveRun(run);
        }}
      >
        <FileDown size={13} aria-hidden="true" /> Save as a file
      </Button>
    );
  }
  const open = async (): Promise<void> => {
    // An opened run is paused, so the waiting run must not continue.
    useDialogs.setState({ open: null, resume: false });
    showCanvas();
    await openRun(draft.value);
  };
  return (
    <Button size="small" aria-label={`Open the run of ${time}`} onClick={() => void open()}>
      Open
    </Button>
  );
}
