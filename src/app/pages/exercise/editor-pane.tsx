/** The left pane of an exercise: the task, the code editor, the *Check* button and the help panels. */
import { ChevronDown, Play } from 'lucide-react';
import { useRef, useState } from 'react';
import { Link } from 'wouter';
import type { Exercise } from '../../../exercises/shared/list';
import { Button } from '../../../ui/button';
import type { MenuGroup, MenuItem } from '../../../ui/menu';
import { backupMenuItem } from '../../features/backup/actions';
import { usePersistence } from '../../state/storage/persistence';
import { saveBlob } from '../../../ui/save-file';
import { formatKey } from '../../state/actions/keys';
import { MenuButton } from '../../state/loading/menus';
import { lazyComponent } from '../../state/loading/lazy-component';
import { ToolPanel } from '../../features/panels/tool-panel';
import { closeTool, usePrefs } from '../../state/storage/prefs';
import { timeOfDay } from '../../features/share/words';
import { WIDE_SCREEN } from '../../state/sheet';
import { useMedia } from '../../../ui/use-media';
import { WhySection } from '../../features/why/why-section';
import { isDraftUnstored, isSameCode, loadCode, loadOtherVersions, starterFor } from './drafts';
import { editProgram, replaceCode, openExerciseFiles, adoptLinkedCode } from './editing';
import { runWithoutFaults, runCheck } from './run-check';
import { useExercise } from '../../state/exercise';
import { Api, Hints, Messages, Task } from './task';

const Editor = lazyComponent('The editor', async () => (await import('./editor')).Editor, {
  waiting: <PlainCode />,
});

function PlainCode() {
  return <pre tabIndex={0}>{useExercise(({ program }) => program.source)}</pre>;
}

const HELP_PANELS = ['Hint', 'Node API'] as const;
const LANGUAGES = { js: 'JavaScript', ts: 'TypeScript' };

export function EditorPane({ exercise }: { exercise: Exercise }) {
  const visit = useExercise((code) => code.visit);
  const isWide = useMedia(WIDE_SCREEN);
  // An open tool replaces the task, so that the diagram keeps its size.
  const tools = usePrefs((prefs) => prefs.tools);
  const tool = isWide ? tools.at(-1) : undefined;
  // The task is collapsed while the user reads code: to find the cause of a failure, or from a link.
  const isReadingCode = useExercise(
    ({ linked, watched }) => linked !== null || Boolean(watched?.failure?.cause),
  );
  // Only one button is primary. Until the code changes, that is the verdict's button.
  const hasCurrentVerdict = useExercise(
    ({ check, watched, program }) =>
      (check?.now?.verdict === 'passed' || Boolean(watched?.failure?.cause)) &&
      isSameCode(program, (check ?? watched)?.program ?? program),
  );
  const [wantsTask, setWantsTask] = useState<boolean>();
  const [help, setHelp] = useState<(typeof HELP_PANELS)[number] | null>(null);
  const showsTask = !tool && !(help && isWide) && (wantsTask ?? !isReadingCode);
  return (
    <section className="code-desk" aria-label="Task and code">
      <div className="code-row">
        <h2>{exercise.title}</h2>
        <Button
          look="ghost"
          size="small"
          aria-expanded={showsTask}
          onClick={() => {
            if (tool) tools.forEach(closeTool);
            setHelp(null);
            setWantsTask(!showsTask);
          }}
        >
          {showsTask ? 'Collapse the task' : 'Show the task'}
        </Button>
        <CodeMenu exercise={exercise} />
      </div>
      {tool === 'why' ? (
        <div className="code-why">
          <WhySection />
        </div>
      ) : tool ? (
        <div className="code-tool">
          <ToolPanel key={tool} id={tool} />
        </div>
      ) : (
        <section className="code-prose" aria-label="Task" tabIndex={0}>
          {showsTask ? <Task exercise={exercise} /> : <p>{exercise.summary}</p>}
          <Messages key={String(showsTask)} exercise={exercise} isOpen={showsTask} />
        </section>
      )}
      <UnsavedCodeNotice id={exercise.id} />
      <div className="code-editor">
        <Editor key={visit} />
      </div>
      <div className="code-row code-foot">
        <Button
          look={hasCurrentVerdict && isWide ? undefined : 'primary'}
          data-main-button
          aria-keyshortcuts="Control+Enter Meta+Enter"
          onClick={() => void runCheck()}
        >
          <Play size={16} aria-hidden="true" /> Check
        </Button>
        <span>Ctrl + Enter</span>
        {HELP_PANELS.map((title) => (
          <Button
            key={title}
            look={help === title ? 'chosen' : 'plain'}
            aria-expanded={help === title}
            onClick={() => {
              setHelp(help === title ? null : title);
            }}
          >
            {title}
          </Button>
        ))}
      </div>
      {help && (
        <section
          key={help}
          ref={scrollIntoView}
          className="code-prose code-help"
          aria-label={help}
          tabIndex={0}
        >
          {help === 'Hint' ? <Hints exercise={exercise} /> : <Api />}
        </section>
      )}
    </section>
  );
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** A notice that the code in the editor is not saved: it came from a link, or the browser did not store it. */
function UnsavedCodeNotice({ id }: { id: string }) {
  const linked = useExercise((code) => code.linked);
  const isUnstored = useExercise(() => isDraftUnstored(id));
  if (!linked)
    return (
      isUnstored && (
        <div className="code-origin">
          <p>This browser has not stored your code.</p>
          <Button
            size="small"
            onClick={() => {
              save(id);
            }}
          >
            Save as a file
          </Button>
        </div>
      )
    );
  return (
    <div className="code-origin">
      <p>
        <b>Code from a link</b>
        {linked.name && (
          <>
            , by <bdi>{linked.name}</bdi>
          </>
        )}
        . Changes here are not kept.
      </p>
      <Button size="small" onClick={adoptLinkedCode}>
        Make it my draft
      </Button>
      <Link href={`/code/${id}`}>Go to my draft</Link>
    </div>
  );
}

function save(id: string): void {
  const { source, language } = useExercise.getState().program;
  saveBlob(new Blob([source]), `${id}.${language}`);
}

function openSearch(): void {
  useExercise.setState(({ searches }) => ({ searches: searches + 1 }));
}

function otherVersionItems(id: string): MenuItem[] {
  return loadOtherVersions(id).map(({ name, program, savedAtMs }, i, all) => ({
    id: name,
    title: all.length > 1 ? `Take your other version ${i + 1}` : 'Take your other version',
    note: `From a backup or another tab, saved at ${timeOfDay(savedAtMs, Date.now())}`,
    run: () => {
      replaceCode(program, 'This is your other version.');
    },
  }));
}

function CodeMenu({ exercise }: { exercise: Exercise }) {
  const language = useExercise(({ program }) => program.language);
  const fileInput = useRef<HTMLInputElement>(null);
  const isPersistent = usePersistence();
  const groups = (): MenuGroup[] => {
    const replaced = loadCode(exercise.id, 'replaced');
    return [
      {
        title: 'Language',
        items: (['js', 'ts'] as const).map((id) => ({
          id,
          title: LANGUAGES[id],
          note: id === 'ts' ? 'Types are removed, not checked.' : undefined,
          chosen: { of: 'one', is: id === language },
          run: () => {
            editProgram({ language: id });
          },
        })),
      },
      {
        title: 'Code',
        items: [
          { id: 'search', title: 'Find and replace', shortcut: formatKey('Mod+f'), run: openSearch },
          { id: 'run', title: 'Run it without faults', run: runWithoutFaults },
          { id: 'open', title: 'Open a file…', run: () => fileInput.current?.click() },
          {
            id: 'save',
            title: 'Save as a file',
            run: () => {
              save(exercise.id);
            },
          },
          {
            id: 'starter',
            title: 'Back to the starter',
            run: () => {
              replaceCode(starterFor(exercise), 'This is the starter again.');
            },
          },
          {
            id: 'replaced',
            title: 'Bring back the replaced code',
            disabled: !replaced,
            run: () => {
              if (replaced) replaceCode(replaced, 'The earlier code is back.');
            },
          },
          ...otherVersionItems(exercise.id),
        ],
      },
      { title: 'Stored in this browser', items: [backupMenuItem(isPersistent)] },
    ];
  };
  return (
    <>
      <MenuButton
        align="end"
        groups={groups}
        button={
          <Button size="small">
            File · {LANGUAGES[language]} <ChevronDown size={14} aria-hidden="true" />
          </Button>
        }
      />
      <input
        ref={fileInput}
        type="file"
        accept=".js,.mjs,.cjs,.ts,.mts,.cts,.json"
        hidden
        onChange={({ currentTarget }) => {
          openExerciseFiles([...(currentTarget.files ?? [])]);
          currentTarget.value = '';
        }}
      />
    </>
  );
}
