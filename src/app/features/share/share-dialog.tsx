/** The share dialog: a description of the moment, the link to it, the embed code, and file downloads. */
import { FileDown, FolderOpen } from 'lucide-react';
import { counted } from '../../../scenario/text/wording';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import {
  cancelResume,
  openChallengeMaker,
  openGuideMaker,
  showDialog,
  useDialogs,
} from '../../state/dialogs';
import { useTalks } from '../../state/talks';
import { addToTalk } from '../talk/actions';
import { pickScenarioFile } from '../commands/pick-file';
import { Embedding } from './embedding';
import { closeShare, prefersFile, saveRecording, saveScenario } from './actions';
import { CopyField } from './copy-field';
import styles from './share-dialog.module.css';
import { useShare, type SharedMoment } from '../../state/share';
import { labTitle } from './title';
import { momentPhrases } from './words';

export function ShareDialog() {
  const shared = useShare((state) => state.shared);
  if (!shared) return null;
  const { moment, link, reason, copied } = shared;
  const title = labTitle(moment.lab, moment.scenario);
  return (
    <Dialog title="Share this moment" onClose={closeShare}>
      {!moment.program && <TalkOffer />}
      <p className={styles.lead}>
        Opens <strong>{title}</strong> paused at this moment, with:
      </p>
      <ul className={styles.facts}>
        {momentPhrases(moment).map((part) => (
          <li key={part}>{part}</li>
        ))}
        {moment.program && <li>the code of this run</li>}
        {moment.selection && <li>the selection</li>}
      </ul>
      {link !== null && (
        <CopyField name="Link to this moment" what="link" text={link} copied={copied}>
          The link contains everything: nothing is stored elsewhere.
        </CopyField>
      )}
      {reason !== '' && <p className={styles.reason}>{reason}</p>}
      {link !== null && !moment.program && (
        <details className={styles.files}>
          <summary>Embed in a page or in slides</summary>
          <Embedding link={link} title={title} />
        </details>
      )}
      <Files shared={shared} />
      {!moment.program && <ForTalk />}
      {!moment.program && (
        <section className={styles.files} aria-label="For a class">
          <h3>For a class: this run with tasks, questions and goals</h3>
          <div className={styles.buttons}>
            <Button
              onClick={() => {
                closeShare();
                openGuideMaker();
              }}
            >
              Make a guide or a task…
            </Button>
            <Button
              onClick={() => {
                closeShare();
                openChallengeMaker();
              }}
            >
              Make a challenge of this…
            </Button>
          </div>
        </section>
      )}
    </Dialog>
  );
}

/** A speaker who has slides comes here for the link to the talk, and must not take the moment's link for it. */
function TalkOffer() {
  const count = useTalks((talks) => talks.count);
  const openList = (): void => {
    useShare.setState({ shared: null });
    showDialog('talk');
  };
  return (
    count > 0 && (
      <div className={styles.offer}>
        <p>The link below opens only this moment. Your talk has a link of its own.</p>
        <Button look="primary" onClick={openList}>
          Share your talk ({counted(count, 'slide')})…
        </Button>
      </div>
    )
  );
}

function ForTalk() {
  const add = (): void => {
    // The run stays paused at this moment until the next dialog closes.
    const { resume } = useDialogs.getState();
    cancelResume();
    closeShare();
    addToTalk(resume);
  };
  return (
    <section className={styles.files} aria-label="For a talk">
      <h3>For a talk: slides from any labs, in one link</h3>
      <Button onClick={add}>Add this moment to your talk</Button>
    </section>
  );
}

function Files({ shared }: { shared: SharedMoment }) {
  return (
    <section className={styles.files} aria-label="Files">
      <h3>{shared.link === null ? 'As a file' : 'Or as a file'}</h3>
      <div className={styles.buttons}>
        <Button look={prefersFile(shared.link) ? 'primary' : 'plain'} onClick={() => void saveRecording()}>
          <FileDown size={14} aria-hidden="true" /> Save recording
        </Button>
        <Button onClick={() => void saveScenario()}>
          <FileDown size={14} aria-hidden="true" /> Save scenario
        </Button>
        <Button
          onClick={() => {
            closeShare();
            pickScenarioFile();
          }}
        >
          <FolderOpen size={14} aria-hidden="true" /> Open a file…
        </Button>
      </div>
      <p className={styles.note}>
        A recording contains the run with all its branches, and this moment. A scenario contains only the
        system with its current settings. Drop either file on the page to open it.
      </p>
    </section>
  );
}
