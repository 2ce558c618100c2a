import { Copy, FileDown, FolderOpen } from 'lucide-react';
import { useRef, useState } from 'react';
import { labEntries } from '../../labs/index';
import { Button } from '../../ui/button';
import { Dialog } from '../../ui/dialog';
import { openGuideMaker } from '../commands/dialogs';
import { pickScenarioFile } from '../commands/pick-file';
import { closeShare, copyText, saveRecording, saveScenario } from './actions';
import { withForm } from './address';
import styles from './share-dialog.module.css';
import { useShare, type Shared } from './state';
import { momentParts } from './words';

const COPIED = 'Copied.';

/** The dialog for sharing: a description of the moment, the link to it, and the files that can replace the link. */
export function ShareDialog() {
  const shared = useShare((state) => state.shared);
  if (!shared) return null;
  const { moment, link, reason, copied } = shared;
  const title = labEntries.find(({ id }) => id === moment.lab)?.title ?? moment.lab;
  return (
    <Dialog title="Share this moment" onClose={closeShare}>
      <p className={styles.lead}>
        Opens <strong>{title}</strong> paused at this moment, with:
      </p>
      <ul className={styles.parts}>
        {momentParts(moment).map((part) => (
          <li key={part}>{part}</li>
        ))}
        {moment.selection && <li>the selection</li>}
      </ul>
      {link === null ? (
        <p className={styles.reason}>{reason}</p>
      ) : (
        <CopyField name="Link to this moment" what="link" text={link} copied={copied}>
          The link contains everything: nothing is stored elsewhere.
        </CopyField>
      )}
      {link !== null && (
        <details className={styles.files}>
          <summary>Embed in a page or in slides</summary>
          <CopyField name="Code of the frame" what="code" text={frameOf(link, title)}>
            The frame shows the picture and the line, paused at this moment.
          </CopyField>
        </details>
      )}
      <Files shared={shared} />
      <section className={styles.files} aria-label="For a class">
        <h3>Or with stops, tasks and predictions, for a class or a talk</h3>
        <Button
          onClick={() => {
            closeShare();
            openGuideMaker();
          }}
        >
          Make a guide…
        </Button>
      </section>
    </Dialog>
  );
}

function frameOf(link: string, title: string): string {
  const frame = document.createElement('iframe');
  const src = withForm(link, ['embed']);
  return Object.assign(frame, { src, title: `${title} in Faultline`, width: 800, height: 450 }).outerHTML;
}

interface CopyFieldProps {
  name: string;
  what: 'link' | 'code';
  text: string;
  copied?: boolean;
  children: string;
}

function CopyField({ name, what, text, copied = false, children }: CopyFieldProps) {
  const field = useRef<HTMLInputElement>(null);
  const [said, setSaid] = useState(copied ? COPIED : '');
  const copy = async (): Promise<void> => {
    if (await copyText(text)) setSaid(COPIED);
    else {
      field.current?.select();
      setSaid(`The browser does not allow copying here. The ${what} is selected: copy it with the keyboard.`);
    }
  };
  return (
    <>
      <div className={styles.link}>
        <input
          ref={field}
          aria-label={name}
          readOnly
          value={text}
          onFocus={({ currentTarget }) => {
            currentTarget.select();
          }}
        />
        <Button look="primary" onClick={() => void copy()}>
          <Copy size={14} aria-hidden="true" /> Copy {what}
        </Button>
      </div>
      <p className={styles.said} role="status">
        {said} {children}
      </p>
    </>
  );
}

function Files({ shared }: { shared: Shared }) {
  return (
    <section className={styles.files} aria-label="Files">
      <h3>{shared.link === null ? 'As a file' : 'Or as a file'}</h3>
      <div className={styles.buttons}>
        <Button look={shared.link === null ? 'primary' : 'plain'} onClick={() => void saveRecording()}>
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
      <p className={styles.said}>
        A recording contains the run with all its branches, and this moment. A scenario contains only the
        system with its current knobs. Drop either file on the page to open it.
      </p>
    </section>
  );
}
