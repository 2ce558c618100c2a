/** The page for teachers: how to set a task, and a table of the results that students send back. */
import { FileUp, Target, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { labEntries } from '../../../labs/index';
import { outages } from '../../../labs/outages/index';
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { counted } from '../../../scenario/text/wording';
import { Button } from '../../../ui/button';
import { FileDrop } from '../../features/commands/file-drop';
import { openOnClassPage } from '../../features/commands/scenario-file';
import { CopyButton } from '../../features/guide/copy-button';
import { loadAndRun } from '../../state/loading/on-demand';
import { goToLab } from '../../features/share/go-to-lab';
import { BrandMark } from '../shell/brand-mark';
import { HelpButton } from '../shell/help-button';
import { Notices } from '../shell/notices';
import { ThemeButton } from '../shell/theme-button';
import styles from './class.module.css';
import { useGrading } from './use-grading';
import { clearResults, usePastedResults, useResultFiles, useUnstoredFiles } from '../../state/class';
import { Table } from './table';

export function ClassPage() {
  const [text] = usePastedResults();
  const files = useResultFiles();
  const { tables, unread, notes, done } = useGrading(text, files);
  const resultCount = tables.reduce((sum, { table }) => sum + table.rows.length, 0);
  useEffect(() => {
    document.title = 'Results of a class · Faultline';
  }, []);
  return (
    <div className={styles.page}>
      <header className={styles.head}>
        <Link href="/">
          <BrandMark /> Faultline
        </Link>
        <HelpButton />
        <ThemeButton />
      </header>
      <main className={styles.main}>
        <h1>Teach a class</h1>
        <div className={styles.steps}>
          <AssignmentForm />
          <ResultsInput files={files} />
        </div>
        <p role="status" className={styles.status}>
          {done !== null && (
            <>
              <progress aria-label="Judged so far" value={done} /> Running each result again…
            </>
          )}
          {done === null && resultCount + unread.length > 0 && (
            <>
              {counted(resultCount, 'result')} read
              {tables.length > 1 && `, of ${tables.length} different guides`}.{' '}
              {unread.length > 0 && <b className={styles.bad}>{unread.length} not read.</b>} {notes.join(' ')}
            </>
          )}
        </p>
        {unread.length > 0 && (
          <section className={styles.unreadable} aria-label="Not read" tabIndex={0}>
            <h2>Not read</h2>
            <ul>
              {unread.map((sentence, i) => (
                <li key={i}>{sentence}</li>
              ))}
            </ul>
          </section>
        )}
        {tables.map((table, i) => (
          <Table key={i} {...table} />
        ))}
      </main>
      <FileDrop onFiles={(files) => void openOnClassPage(files)} says="Drop the files with the results" />
      <Notices />
    </div>
  );
}

function openGuideEditor(): void {
  void loadAndRun(
    'The maker of guides',
    () => import('../../state/dialogs'),
    ({ openShareDialog }) => {
      openShareDialog('assignment');
    },
    'The maker of guides could not be opened.',
  );
}

function AssignmentForm() {
  const [lab, setLab] = useState('load-balancing');
  return (
    <section>
      <h2>1. Set a task</h2>
      <p>
        Choose a lab and a goal, such as “No request may fail. Change any setting.” You get a link for your
        students. Each sends you a link back, with their name and answers. Or send them a{' '}
        <Link href="/challenges">challenge</Link>, or an <Link href="/code">exercise</Link> for their own
        code.
      </p>
      <div className={styles.row}>
        <select
          aria-label="Lab"
          value={lab}
          onChange={({ target }) => {
            setLab(target.value);
          }}
        >
          {labEntries
            .toSorted((a, b) => a.title.localeCompare(b.title))
            .map(({ id, title }) => (
              <option key={id} value={id}>
                {title}
              </option>
            ))}
        </select>
        <Button
          onClick={() => {
            goToLab(lab, openGuideEditor);
          }}
        >
          <Target size={14} aria-hidden="true" /> Set a task in this lab
        </Button>
      </div>
      <OutageTask />
    </section>
  );
}

/** An outage needs no preparation: its link is the assignment. */
function OutageTask() {
  const [id, setId] = useState(outages.at(0)?.id ?? '');
  return (
    <>
      <p>Or send them a real outage. They predict, name its cause, and try to end it.</p>
      <div className={styles.row}>
        <select
          aria-label="Outage"
          value={id}
          onChange={({ target }) => {
            setId(target.value);
          }}
        >
          {outages.map((outage) => (
            <option key={outage.id} value={outage.id}>
              {outage.title}
            </option>
          ))}
        </select>
        <CopyButton text={`${location.href.replace(/#.*$/s, '')}#/${OUTAGE_LAB}${id}`}>
          Copy its link
        </CopyButton>
      </div>
    </>
  );
}

function ResultsInput({ files }: { files: readonly File[] }) {
  const [text, setPastedResults] = usePastedResults();
  const unstoredCount = useUnstoredFiles((unstored) => unstored.files.length);
  const fileInput = useRef<HTMLInputElement>(null);
  return (
    <section>
      <h2>2. Read the results</h2>
      <textarea
        aria-label="Results"
        rows={3}
        wrap="off"
        spellCheck={false}
        placeholder="Paste all results here, as they came: mails, a chat, a form."
        value={text}
        onChange={({ target }) => {
          setPastedResults(target.value);
        }}
      />
      <div className={styles.row}>
        <input
          ref={fileInput}
          type="file"
          multiple
          hidden
          onChange={({ currentTarget }) => {
            void openOnClassPage([...(currentTarget.files ?? [])]);
            currentTarget.value = '';
          }}
        />
        <Button onClick={() => fileInput.current?.click()}>
          <FileUp size={14} aria-hidden="true" /> Choose files…
        </Button>
        <p>
          {files.length > 1
            ? counted(files.length, 'file')
            : (files[0]?.name ?? 'Or drop them here. Nothing leaves this browser.')}
        </p>
        {(text !== '' || files.length > 0) && (
          <Button look="ghost" onClick={clearResults}>
            <X size={14} aria-hidden="true" /> Clear
          </Button>
        )}
      </div>
      {(text !== '' || files.length > 0) && (
        <p>
          The results stay in this browser until you clear them.
          {unstoredCount > 0 &&
            ` A reload forgets ${counted(unstoredCount, 'file')}: too large to store, or no text.`}
        </p>
      )}
    </section>
  );
}
