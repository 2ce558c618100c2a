/** The editor of the user's talks: the choice of a talk, its slides, and the ways to present and share it. */
import { Ellipsis, FolderOpen, Plus, Undo2 } from 'lucide-react';
import { TALK_LIMITS } from '../../../scenario/formats/talks/talk';
import { counted } from '../../../scenario/text/wording';
import { Button, IconButton } from '../../../ui/button';
import { closeDialogs } from '../../state/dialogs';
import { MenuButton } from '../../state/loading/menus';
import { randomId } from '../../state/storage/drafts';
import { notDeletedMessage } from '../../state/storage/storage';
import { chooseTalk, storedTalkIds } from '../../state/talks';
import { pickScenarioFile } from '../commands/pick-file';
import { Problems } from './problems';
import { saveTalkFile } from './share-talk';
import { SlideList } from './slide-list';
import { allTalks, deleteTalk, insertSlide, renameTalk, startTalk } from './store';
import { titleOf, type KeptTalk } from './stored';
import styles from './talk-editor.module.css';
import { TalkSharing } from './talk-sharing';
import { useEdits, type Edits } from './use-edits';
import { useCurrentTalk } from './use-talk';

/** @param isInLab a run is on screen behind the editor, and can replace a slide */
export function TalkEditor({ isInLab = false }: { isInLab?: boolean }) {
  const talk = useCurrentTalk();
  const edits = useEdits();
  return (
    <div className={styles.editor}>
      <TalkChoice talk={talk} />
      {talk && <TitleRow talk={talk} edits={edits} />}
      {talk && <SlideList key={talk.id} talk={talk} edits={edits} isInLab={isInLab} />}
      <p className={styles.hint}>
        {!talk?.slides.length && 'There are no slides yet. '}To add a slide, press <i>Add to talk</i> in{' '}
        <a href="#/">any lab</a>.
      </p>
      <div className={styles.foot}>
        <Problems talk={talk} problem={edits.problem} />
        <div role="status" className={styles.buttons}>
          {edits.undoable !== undefined && (
            <>
              {edits.undoable}
              <Button size="small" data-undo onClick={edits.undo}>
                <Undo2 size={14} aria-hidden="true" /> Undo
              </Button>
            </>
          )}
        </div>
        {talk && talk.slides.length > 0 && <TalkSharing talk={talk} />}
      </div>
    </div>
  );
}

function openFile(): void {
  closeDialogs();
  pickScenarioFile();
}

function TalkChoice({ talk }: { talk: KeptTalk | null }) {
  const talks = allTalks().toSorted(
    (a, b) => titleOf(a).localeCompare(titleOf(b)) || a.id.localeCompare(b.id),
  );
  const unreadable = storedTalkIds().length - talks.length;
  return (
    <div className={styles.buttons}>
      {talks.some((other) => other !== talk) && (
        <select
          aria-label="Switch to another talk"
          value={talk?.id ?? ''}
          onChange={({ target }) => {
            chooseTalk(target.value);
          }}
        >
          {!talk && <option value="">Choose a talk</option>}
          {talks.map((one) => (
            <option key={one.id} value={one.id}>
              {titleOf(one)} ({counted(one.slides.length, 'slide')})
            </option>
          ))}
        </select>
      )}
      {!talk && (
        <>
          <Button onClick={startTalk}>
            <Plus size={14} aria-hidden="true" /> New talk
          </Button>
          <Button onClick={openFile}>
            <FolderOpen size={14} aria-hidden="true" /> Open a file…
          </Button>
        </>
      )}
      {unreadable > 0 && (
        <p className={styles.hint}>
          This version cannot read {counted(unreadable, 'stored talk')}, and changes nothing there.
        </p>
      )}
    </div>
  );
}

function TitleRow({ talk, edits }: { talk: KeptTalk; edits: Edits }) {
  const addTitleSlide = (): void => {
    edits.report(insertSlide(talk.id, { id: randomId(), slide: { title: titleOf(talk) } }, 0));
  };
  const commands = {
    'New talk': startTalk,
    'Open a file…': openFile,
    'Save as a file': () => {
      saveTalkFile(talk);
    },
    'Delete talk': () => {
      const [what, undo] = [`the talk “${titleOf(talk)}”`, deleteTalk(talk.id)];
      if (undo) edits.offerUndo(null, `Deleted ${what}.`, undo);
      else edits.report(notDeletedMessage(what));
    },
  };
  return (
    <div className={styles.titleRow}>
      <label>
        <span>Title of the talk</span>
        <input
          value={talk.title}
          placeholder={titleOf(talk)}
          maxLength={TALK_LIMITS.title}
          onChange={({ target }) => {
            edits.report(renameTalk(talk.id, target.value));
          }}
        />
      </label>
      <Button onClick={addTitleSlide}>
        <Plus size={14} aria-hidden="true" /> Add a title slide
      </Button>
      <MenuButton
        button={<IconButton label="File" icon={<Ellipsis size={16} aria-hidden="true" />} />}
        align="end"
        groups={() => [
          { title: '', items: Object.entries(commands).map(([title, run]) => ({ id: title, title, run })) },
        ]}
      />
    </div>
  );
}
