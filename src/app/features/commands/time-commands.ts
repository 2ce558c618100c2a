/** Commands for undo, bookmarks, branches and *Run until*. */
import { selectNextMessage } from '../../diagram/canvas/letter/select-message';
import { controller } from '../../state/run/controller';
import { useHistory } from '../../state/run/history';
import { redo, undo } from '../../state/run/log-changes';
import { compareWith, stopComparing } from '../../state/run/overlay';
import { runUntil } from '../../state/run/run-until';
import { setAdaptiveSpeed, type LabState } from '../../state/run/store';
import { addBookmark } from '../timeline/bookmark-actions';
import { openTool, type TimeTool } from '../timeline/tools';
import type { Command } from '../../state/actions/action';
import { shortcutOf } from '../../state/actions/keys';

type CommandOptions = Omit<Command, 'id' | 'group' | 'title' | 'run'>;

function make(id: string, title: string, run: () => void, rest: CommandOptions = {}): Command {
  return { id, group: 'Time', title, run, shortcut: shortcutOf(id), ...rest };
}

export function timeToolCommands(state: LabState): Command[] {
  const { past, future } = useHistory.getState();
  const [undoLabel, redoLabel] = [past.at(-1)?.words, future.at(-1)?.words];
  return [
    make('undo', 'Undo', () => void undo(), {
      context: undoLabel,
      refusal: undoLabel === undefined ? 'There is nothing to undo.' : null,
      keywords: ['take back'],
    }),
    make('redo', 'Redo', () => void redo(), {
      context: redoLabel,
      refusal: redoLabel === undefined ? 'There is nothing to redo.' : null,
    }),
    make('bookmark', 'Bookmark this moment', () => void addBookmark(), { keywords: ['mark', 'note'] }),
    make('next message', 'Open the next message in flight', selectNextMessage, {
      keywords: ['drop', 'delay', 'duplicate', 'deliver'],
    }),
    toolCommand('clips', 'Faults and changes…', ['timeline', 'list']),
    toolCommand('bookmarks', 'Bookmarks…', ['marks', 'notes']),
    toolCommand('branches', 'Branches…', ['futures', 'compare', 'rename', 'switch']),
    make(
      'run until',
      'Run until…',
      () => {
        openTool('until');
      },
      { keywords: ['stop at', 'breakpoint'] },
    ),
    ...untilCommands(state),
    ...branchCommands(state),
    make(
      'adaptive',
      state.adaptive ? 'Switch adaptive speed off' : 'Switch adaptive speed on',
      () => {
        setAdaptiveSpeed(!state.adaptive);
      },
      { help: 'Slows down when much happens, speeds up when little does', keywords: ['speed'] },
    ),
  ];
}

function toolCommand(id: TimeTool, title: string, keywords: readonly string[]): Command {
  return make(
    id,
    title,
    () => {
      openTool(id);
    },
    { keywords },
  );
}

/** The most common conditions of *Run until* as commands without a form. */
function untilCommands({ selection, opened }: LabState): Command[] {
  const node = selection?.kind === 'node' ? selection.id : null;
  const hasInvariants = (opened?.invariants.length ?? 0) > 0;
  const until = (
    id: string,
    description: string,
    ...[condition]: [Parameters<typeof runUntil>[0]]
  ): Command => make(`until ${id}`, `Run until ${description}`, () => void runUntil(condition, description));
  return [
    until('mode', 'the next state transition', { kind: 'event', what: 'mode' }),
    until('loss', 'a message is lost', { kind: 'event', what: 'loss' }),
    ...(hasInvariants
      ? [until('broken', 'an invariant is violated', { kind: 'broken', invariant: null })]
      : []),
    ...(node === null ? [] : [until('message', `${node} receives a message`, { kind: 'message', node })]),
  ];
}

function branchCommands({ log, overlay }: LabState): Command[] {
  const others = (log?.branches ?? []).filter(({ id }) => id !== log?.current);
  return [
    ...others.map(({ id, title }) =>
      make(`branch ${id}`, 'Switch to branch', () => void controller.switchBranch(id), { context: title }),
    ),
    ...others.map(({ id, title }) =>
      make(`compare ${id}`, 'Compare with branch', () => void compareWith(id), { context: title }),
    ),
    ...(overlay ? [make('stop comparing', 'Stop comparing branches', stopComparing)] : []),
  ];
}
