/** The dialog that lists a lab's autosaved runs, where the user can open or delete them. */
import { FileDown, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { announceOnMount } from '../../../ui/announce';
import { Button, IconButton } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { StorageNote } from '../backup/storage-note';
import { closeDialogs, closeDialogsWithoutResuming } from '../../state/dialogs';
import { useLoaded } from '../panels/use-loaded';
import { useLab } from '../../state/run/store';
import { showCanvas } from '../../state/sheet';
import { notDeletedMessage } from '../../state/storage/storage';
import { draftOnScreen, autosaveNow } from './keep';
import { deleteRun, readSavedRuns, openRun, restoreRun, downloadDraft, type ListedDraft } from './kept';
import styles from './kept-runs.module.css';
import { describeLastInputs, momentPhrases, timeOfDay } from './words';

/** Loads the list of runs and the time at which it was opened. */
async function load(lab: string) {
  await autosaveNow();
  return { ...(await readSavedRuns(lab)), onScreen: draftOnScreen(), nowMs: Date.now() };
}

export function SavedRunsDialog() {
  const labId = useLab((state) => state.labId);
  const loaded = useLoaded(labId, load);
  return (
    <Dialog title="Recent runs" onClose={closeDialogs}>
      <p className={styles.lead}>
        These are the last 30 runs of this lab that you changed. Opening one also saves the run on screen.
      </p>
      <StorageNote />
      {loaded.state === 'there' && !loaded.value.isComplete && (
        <p role="alert">The browser’s storage could not be read, so runs may be missing: reload the page.</p>
      )}
      {loaded.state === 'there' && loaded.value.isComplete && loaded.value.runs.length === 0 && (
        <p>There are no recent runs yet. A run is saved here as soon as you change something.</p>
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

function Row({ run, time, isOnScreen }: { run: ListedDraft; time: string; isOnScreen: boolean }) {
  const [deleted, setDeleted] = useState(false);
  const [isRefused, setRefused] = useState(false);
  if (deleted) {
    return (
      <li>
        <p role="status" ref={announceOnMount}>
          The run of {time} is deleted.
        </p>
        <Button
          size="small"
          onClick={() => {
            void restoreRun(run).then(() => {
              setDeleted(false);
            });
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
          <strong>{time}</strong>{' '}
          {draft.ok ? describeLastInputs(draft.value.moment) : 'This run cannot be read.'}
        </p>
        <p className={styles.facts}>
          {draft.ok ? momentPhrases(draft.value.moment).join(', ') : draft.problem}
        </p>
        {isRefused && <p role="alert">{notDeletedMessage('this run')}</p>}
      </div>
      {isOnScreen ? (
        <span className={styles.facts}>on screen</span>
      ) : (
        <OpenOrDownloadButton run={run} time={time} />
      )}
      <IconButton
        label={`Delete the run of ${time}`}
        look="ghost"
        size="small"
        icon={<Trash2 size={14} />}
        onClick={() => {
          void deleteRun(run).then((isGone) => {
            setDeleted(isGone);
            setRefused(!isGone);
          });
        }}
      />
    </li>
  );
}

/** Opens a saved run or, if this version cannot read it, downloads it as a file. */
function OpenOrDownloadButton({ run, time }: { run: ListedDraft; time: string }) {
  const { draft } = run;
  if (!draft.ok) {
    return (
      <Button
        size="small"
        onClick={() => {
          downloadDraft(run);
        }}
      >
        <FileDown size={13} aria-hidden="true" /> Save as a file
      </Button>
    );
  }
  const open = async (): Promise<void> => {
    // An opened run is paused, so the waiting run must not continue.
    closeDialogsWithoutResuming();
    showCanvas();
    await openRun(draft.value);
  };
  return (
    <Button size="small" aria-label={`Open the run of ${time}`} onClick={() => void open()}>
      Open
    </Button>
  );
}
