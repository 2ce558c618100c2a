/** The command palette dialog. */
import { Command as Menu } from 'cmdk';
import { Search } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import type { NodeDetails } from '../../../protocol/messages';
import dialog from '../../../ui/dialog.module.css';
import { Kbd } from '../../../ui/kbd';
import { controller } from '../../state/run/controller';
import { targetNodes } from '../../state/lesson/unused';
import { useLab } from '../../state/run/store';
import type { Command } from '../../state/actions/action';
import { allCommands, openLabCommands } from './commands';
import { COMPARE_ALL } from '../compare/compare-command';
import { leaveCompare } from '../../state/compare-tab';
import { closeDialogs, useDialogs } from '../../state/dialogs';
import { findCommands, type PaletteItem } from './find';
import { LoadError } from '../../state/loading/load-error';
import { MANUAL, REPORT_PROBLEM } from '../help/help-menu';
import { useTextIndex } from '../search/load-index';
import { Passage } from '../search/passage';
import styles from './palette.module.css';

/** The number of nodes whose kind-specific actions are requested. In a larger system, only the first nodes get them. */
const MAX_INSPECTED_NODES = 60;

/** The command palette: the user finds every command by typing. */
export function Palette() {
  // The state at the time of opening, so that the rows do not change while the user types.
  const [state] = useState(useLab.getState);
  const exampleNodeId = targetNodes(state).at(-1) ?? 's2';
  const details = useDetails();
  const commands = useMemo(() => allCommands(state, details), [state, details]);
  const placeholder = `Type a command, such as “crash ${exampleNodeId}”, or ask a question.`;
  return <PaletteDialog commands={commands} placeholder={placeholder} />;
}

/** The palette of a page that has no run. */
export function SearchPalette(): ReactNode {
  const [commands] = useState(() => [...openLabCommands(), MANUAL, REPORT_PROBLEM]);
  return <PaletteDialog commands={commands} placeholder="Search the labs, the stories and the manual." />;
}

/** The other commands act on the run, which *Compare* hides. */
const KEEP_COMPARE_OPEN = [
  COMPARE_ALL.id,
  REPORT_PROBLEM.id,
  'show controls',
  'save picture',
  'hide controls',
  'theme',
  'help',
  'glossary',
  'manual',
  'how real',
  'share',
  'embed',
  'add to talk',
  'talk slides',
];

const valueOf = (command?: Command): string => (command ? `${command.group} ${command.id}`.trim() : '');

function PaletteDialog({ commands, placeholder }: { commands: Command[]; placeholder: string }): ReactNode {
  const [text, setText] = useState(useDialogs.getState().typed);
  const [choices, setChoices] = useState<Command['choices']>();
  const loaded = useTextIndex();
  const { index } = loaded;
  const groups = useMemo(
    () => findCommands(choices ?? commands, text, index),
    [choices, commands, text, index],
  );
  // The best match is selected until the user moves on, also when it arrives only with the index.
  const best = valueOf(groups[0]?.commands[0]);
  const [selected, setSelected] = useState({ best, value: best });
  const input = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    list.current?.scrollTo({ top: 0 });
  }, [text, choices, best]);
  const choose = (command: Command): void => {
    if (command.choices) {
      setChoices(command.choices);
      setText('');
      input.current?.focus();
    } else {
      closeDialogs();
      if (!KEEP_COMPARE_OPEN.includes(command.id)) leaveCompare();
      command.run();
    }
  };
  return (
    <Dialog.Root
      open
      onOpenChange={(open) => {
        if (!open) closeDialogs();
      }}
    >
      <Dialog.Portal>
        <Dialog.Overlay className={dialog.scrim} />
        <Dialog.Content
          className={styles.palette}
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            // Radix would select the text that was typed ahead, and the next key would replace it.
            event.preventDefault();
            input.current?.focus();
          }}
        >
          <Dialog.Title className="visually-hidden">Commands</Dialog.Title>
          <Menu
            className={styles.menu}
            label="Commands"
            shouldFilter={false}
            vimBindings={false}
            loop
            value={selected.best === best ? selected.value : best}
            onValueChange={(value) => {
              setSelected({ best, value });
            }}
          >
            <Search className={styles.icon} size={16} aria-hidden="true" />
            <Menu.Input
              ref={input}
              className={styles.input}
              placeholder={choices ? 'Choose one. Backspace goes back.' : placeholder}
              value={text}
              onValueChange={setText}
              onKeyDown={({ key }) => {
                if (key === 'Backspace' && text === '') setChoices(undefined);
              }}
            />
            <Menu.List ref={list} className={styles.list} label="Commands">
              <Menu.Empty className={styles.empty}>
                {loaded.state === 'loading' ? 'Searching…' : `Nothing matches “${text.trim()}”.`}
              </Menu.Empty>
              {groups.map((group) => (
                <Menu.Group key={group.title} className={styles.group} heading={group.title}>
                  {group.commands.map((command) => (
                    <Item key={valueOf(command)} command={command} onChoose={choose} />
                  ))}
                </Menu.Group>
              ))}
            </Menu.List>
          </Menu>
          <p className={styles.keys} aria-hidden="true">
            <Kbd>↑</Kbd> <Kbd>↓</Kbd> <span>Move</span> <Kbd>Enter</Kbd> <span>Choose</span> <Kbd>Esc</Kbd>{' '}
            <span>Close</span>
          </p>
          {loaded.state === 'failed' && <LoadError what="The search of the text" {...loaded} />}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** A disabled command can still get the focus, so that the user can read why it is disabled (`refusal`). */
function Item({ command, onChoose }: { command: PaletteItem; onChoose: (command: Command) => void }) {
  const { title, context, help, refusal, shortcut, result } = command;
  const isDisabled = typeof refusal === 'string';
  const subtitle = isDisabled ? refusal : help;
  return (
    <Menu.Item
      className={styles.item}
      value={valueOf(command)}
      data-refused={isDisabled || undefined}
      onSelect={() => {
        if (!isDisabled) onChoose(command);
      }}
    >
      <span className={styles.text}>
        <span className={styles.title} data-result={result !== undefined}>
          {title}
          {context !== undefined && <span className={styles.context}> {context}</span>}
        </span>
        {subtitle !== undefined && <span className={styles.subtitle}>{subtitle}</span>}
        {result && <Passage result={result} maxLength={80} />}
      </span>
      {shortcut !== undefined && <Kbd>{shortcut}</Kbd>}
    </Menu.Item>
  );
}

/** Requests the details of the nodes from the worker. They list the actions specific to each node's kind. */
function useDetails(): ReadonlyMap<string, NodeDetails> {
  const [details, setDetails] = useState<ReadonlyMap<string, NodeDetails>>(new Map());
  useEffect(() => {
    let isCancelled = false;
    const requests = targetNodes(useLab.getState())
      .slice(0, MAX_INSPECTED_NODES)
      .map((node) => controller.tryRequest('inspect', { node }));
    void Promise.all(requests).then((responses) => {
      if (isCancelled) return;
      setDetails(new Map(responses.flatMap((one) => (one ? [[one.id, one] as const] : []))));
    });
    return () => {
      isCancelled = true;
    };
  }, []);
  return details;
}
