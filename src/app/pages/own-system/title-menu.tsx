/**
 * The menu behind the title of a user-built system: rename, copy, save, delete, create another, or open a saved one.
 */
import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { cardsOf } from '../../../scenario/cards/cards';
import { emptyScenario } from '../../../scenario/system/types';
import { counted } from '../../../scenario/text/wording';
import { Dialog } from '../../../ui/dialog';
import type { MenuGroup, MenuItem } from '../../../ui/menu';
import { backupMenuItem } from '../../features/backup/actions';
import { usePersistence } from '../../state/storage/persistence';
import { pickScenarioFile } from '../../features/commands/pick-file';
import { saveBlob } from '../../../ui/save-file';
import { MenuButton } from '../../state/loading/menus';
import { lazyComponent } from '../../state/loading/lazy-component';
import { notify } from '../../state/run/store';
import { saveAsFile } from '../../features/share/actions';
import { timeOfDay } from '../../features/share/words';
import bar from '../shell/top-bar.module.css';
import { afterRunCloses } from '../../state/run/after-run';
import { copyTitle } from '../../features/open-system/open';
import styles from './own.module.css';
import { Rename } from './rename';
import { loadSystem, savedSystems, uniqueTitle, unreadableSystems } from '../../state/storage/systems';
import {
  createSystem,
  deleteSystem,
  keepSystem,
  openSavedSystem,
  openSystem,
  useOwnSystem,
} from '../../state/own-system';
import { notDeletedMessage } from '../../state/storage/storage';
import { saveFlowchart } from '../../features/mermaid/with-mermaid';

const Starts = lazyComponent('The examples', async () => (await import('./starts')).Starts);
const FromMermaid = lazyComponent('The dialog', async () => (await import('./mermaid')).FromMermaid);

type DialogId = 'name' | 'mermaid' | 'example' | null;

export function TitleMenu() {
  const title = useOwnSystem(({ system }) => system.scenario.title);
  const [dialog, setDialog] = useState<DialogId>(null);
  const isPersistent = usePersistence();
  const close = (): void => {
    setDialog(null);
  };
  return (
    <>
      <MenuButton
        groups={() =>
          [currentSystemGroup(setDialog), newSystemGroup(setDialog), savedSystemsGroup(isPersistent)].filter(
            ({ items }) => items.length > 0,
          )
        }
        button={
          <button type="button" className={bar.labs}>
            <span className={styles.title}>{title.trim() || 'Untitled'}</span>
            <ChevronDown size={16} aria-hidden="true" />
          </button>
        }
      />
      {dialog === 'name' && <Rename onClose={close} />}
      {dialog === 'mermaid' && <FromMermaid onClose={close} />}
      {dialog === 'example' && (
        <Dialog title="New system" onClose={close}>
          <Starts />
        </Dialog>
      )}
    </>
  );
}

const item = (title: string, run: () => void, disabled = false): MenuItem => ({
  id: title,
  title,
  run,
  disabled,
});

function currentSystemGroup(setDialog: (dialog: DialogId) => void): MenuGroup {
  const { system, from } = useOwnSystem.getState();
  const { scenario, stamp } = system;
  const isVisit = from.back !== undefined;
  const isEmpty = scenario.nodes.length === 0;
  const rename = (): void => {
    setDialog('name');
  };
  const copy = (): void => {
    createSystem({ ...scenario, title: uniqueTitle(copyTitle(scenario.title)) });
  };
  const save = (): void => {
    saveAsFile(scenario);
  };
  const remove = (): void => {
    const run = deleteSystem();
    const name = `“${scenario.title}”`;
    if (run === 'refused') notify(notDeletedMessage(name), 'bad');
    else if (run === 'changed')
      afterRunCloses(() =>
        notify(
          `${name} was not deleted, because another tab has changed it. That version is open now.`,
          'warn',
        ),
      );
    // A notice with this tone stays until it is dismissed, so the undo button does too.
    else afterRunCloses(() => notify(`Deleted ${name}.`, 'bad', { title: 'Bring it back', run }));
  };
  return {
    title: '',
    items: [
      item('Rename…', rename, isVisit),
      item('Make a copy', copy, isEmpty),
      item('Save as a file', save, isEmpty),
      item('Save as Mermaid', () => void saveFlowchart(scenario), isEmpty),
      stamp === undefined && !isEmpty && !isVisit
        ? item('Add to your systems', keepSystem)
        : item('Delete', remove, stamp === undefined),
    ],
  };
}

function newSystemGroup(setDialog: (dialog: DialogId) => void): MenuGroup {
  return {
    title: 'Start another',
    items: [
      item('New system', () => {
        openSystem(emptyScenario(uniqueTitle(emptyScenario().title)));
      }),
      item('Start from an example…', () => {
        setDialog('example');
      }),
      item('Start from Mermaid…', () => {
        setDialog('mermaid');
      }),
      item('Open a file…', pickScenarioFile),
    ],
  };
}

function savedSystemsGroup(isPersistent: boolean): MenuGroup {
  const { system: openedSystem, isEditing } = useOwnSystem.getState();
  const savedItems = savedSystems().map((system): MenuItem => {
    const { id, scenario, savedAtMs = 0 } = system;
    const sizeText = counted(cardsOf(scenario).length, 'component');
    return {
      id,
      title: scenario.title,
      note: `${sizeText}, ${timeOfDay(savedAtMs, Date.now())}`,
      chosen: { of: 'one', is: id === openedSystem.id },
      run: () => {
        if (system.stamp !== openedSystem.stamp) openSavedSystem(loadSystem(id) ?? system, { isEditing });
      },
    };
  });
  const unreadableItems = unreadableSystems().map((text, index) => ({
    id: `unread ${index}`,
    title: 'A system that this page cannot read',
    note: 'Save it as a file',
    run: () => {
      saveBlob(new Blob([text], { type: 'application/json' }), 'unread-system.json');
    },
  }));
  const items = [...savedItems, ...unreadableItems];
  return {
    title: 'Stored in this browser',
    items: items.length > 0 ? [backupMenuItem(isPersistent), ...items] : [],
  };
}
