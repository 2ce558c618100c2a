/** Decides which user-built system to open: the one in the URL, the one that this tab had open, or the newest. */
import { OWN_LAB } from '../../../scenario/system/types';
import type { RenderIframe } from '../../features/film/film-spec';
import { displayModeOf, pathOf } from '../../state/address';
import { encodedMomentIn } from '../../features/share/link';
import { readLink } from '../../features/share/read-link';
import { readSystemLink, SAVED_SYSTEM_PATH, SYSTEM_PATH } from '../../features/share/system-link';
import { openOwnMoment } from '../../features/open-system/open';
import { readEntryRun } from '../../features/share/entry-run';
import { updateEntry } from '../../state/history-entry';
import { randomId } from '../../state/storage/drafts';
import { fieldsOf } from '../../state/storage/storage';
import { loadSystem, parseStoredScenario, type OwnSystem } from '../../state/storage/systems';
import { openSavedSystem, openNewest, openSystem, useOwnSystem } from '../../state/own-system';

/**
 * The value of the `opened` counter when this page was last left. If it is higher now, another page has opened a
 * system.
 */
let openedCountAtLeave = 0;

/** @returns why a link was not opened, or null */
export async function openSystemFromUrl(): Promise<string | null> {
  if (openSystemOfEntryRun()) return null;
  const path = pathOf(location.hash);
  const encodedMoment = encodedMomentIn(location.hash, OWN_LAB);
  if (encodedMoment !== null) {
    const read = await readLink(OWN_LAB, encodedMoment);
    if (!read.ok) return read.problem;
    await openOwnMoment(read.value, 'The link', true);
  } else if (path.startsWith(SYSTEM_PATH)) {
    const read = await readSystemLink(path);
    if (!read.ok) return read.problem;
    openSystem(read.value, { isLinked: true });
  } else if (path.startsWith(SAVED_SYSTEM_PATH)) {
    const saved = loadSystem(path.slice(SAVED_SYSTEM_PATH.length));
    if (!saved) return 'This browser does not have that system. To send a system to someone, use Share.';
    openSavedSystem(saved);
  } else if (window.frameElement?.hasAttribute('data-film')) {
    openSystem((window.frameElement as RenderIframe).shot.lab.scenario, { isLinked: true });
  }
  return null;
}

/** After a reload or Back, opens the system whose run the history entry has. @returns whether it has one */
function openSystemOfEntryRun(): boolean {
  const running = readEntryRun(OWN_LAB).run?.moment.scenario;
  if (!running) return false;
  const { system: recorded, back } = readEntry();
  const system = recorded ?? { id: randomId(), scenario: running };
  // Cards that were moved during the run have their positions in the saved system.
  const positions = new Map(system.scenario.nodes.map(({ id, at }) => [id, at]));
  const nodes = running.nodes.map((node) => ({ ...node, at: positions.get(node.id) ?? node.at }));
  openSavedSystem(system, {
    isEditing: false,
    isLinked: true,
    from: { scenario: { ...running, nodes }, back },
  });
  return true;
}

/** Unless a system was just opened, opens the one that the browser's history entry names, or else the newest. */
export function openUnlessOpen(): void {
  if (useOwnSystem.getState().opened > openedCountAtLeave) return;
  const { system, isEditing, back } = readEntry();
  const openOptions = {
    isEditing: isEditing && displayModeOf(location.hash).length === 0,
    isLinked: true,
  };
  if (system) openSavedSystem(system, { ...openOptions, from: { back } });
  else openNewest(openOptions);
}

/** What `recordInHistory` has written. */
function readEntry(): { system: OwnSystem | null; isEditing: boolean; back: string | undefined } {
  const { system: id, unsaved, isEditing, back } = fieldsOf(history.state);
  const scenario = typeof unsaved === 'string' ? parseStoredScenario(JSON.parse(unsaved)) : null;
  return {
    system: typeof id === 'string' ? (loadSystem(id) ?? (scenario && { id, scenario })) : null,
    isEditing: isEditing !== false,
    back: typeof back === 'string' ? back : undefined,
  };
}

/**
 * Records the open system in the browser's history entry, so that a reload and *Back* return to it. One that is not
 * saved is recorded whole.
 * @returns a function that unsubscribes
 */
export function recordInHistory(): () => void {
  const record = (): void => {
    const { system, isEditing, from } = useOwnSystem.getState();
    const unsaved = system.stamp === undefined ? JSON.stringify(system.scenario) : undefined;
    updateEntry({ system: system.id, isEditing, unsaved, back: from.back });
  };
  record();
  const unsubscribe = useOwnSystem.subscribe(record);
  return () => {
    unsubscribe();
    openedCountAtLeave = useOwnSystem.getState().opened;
  };
}
