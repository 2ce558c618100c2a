/** State of the user-built system that this tab has open: opening and saving it, and switching between edit and run. */
import { navigate } from 'wouter/use-hash-location';
import { create } from 'zustand';
import type { Limits } from '../../builder/limits';
import type { InputLog, RunSpec } from '../../protocol/messages';
import type { Moment } from '../../scenario/formats/links/moment';
import { emptyScenario, OWN_LAB, type Scenario } from '../../scenario/system/types';
import { requestPersistence } from './storage/persistence';
import { controller } from './run/controller';
import { notify, type ResumePoint } from './run/store';
import { displayModeOf } from './address';
import { randomId } from './storage/drafts';
import { saveSystem, findSavedCopy, savedSystems, removeSystem, type OwnSystem } from './storage/systems';

/** How a run starts. The defaults are those of a lab: the scenario's seed, some seconds in, playing. */
export interface RunOptions {
  /** A scenario to run in place of the user's design, which stays unchanged. */
  scenario?: Scenario;
  seed?: number;
  knobs?: RunSpec['knobs'];
  inputs?: InputLog['branches'][number]['inputs'];
  atUs?: number;
  playing?: boolean;
  /** The run and position from a link, a recording or a draft, and the name of that source. */
  brought?: { moment: Moment; name: string };
  /** The page that opened the run, for a link back to it. The system is then not saved. */
  back?: { title: string; path: string };
  /**
   * For a run from a challenge: its limits, whether all hints are shown, and a callback that accepts a fixed design.
   */
  challenge?: { limits: Limits; isHinted: boolean; take: (design: Scenario) => void };
  /** Called once the run is open. */
  onOpen?: () => void;
}

interface OwnSystemState {
  system: OwnSystem;
  /** The number of systems opened so far. */
  opened: number;
  /** The number of runs started so far. */
  runs: number;
  isEditing: boolean;
  /** How the current run was started. */
  from: RunOptions;
  /** The run that the user left to edit the system. */
  left: ResumePoint | null;
}

interface OpenOptions {
  isEditing?: boolean;
  from?: RunOptions;
  /** The URL is a link to this system, and must not be replaced. */
  isLinked?: boolean;
}

export const useOwnSystem = create<OwnSystemState>(() => ({
  system: { id: '', scenario: emptyScenario() },
  opened: 0,
  runs: 0,
  isEditing: true,
  from: {},
  left: null,
}));

/** Opens a scenario as a system, and saves it unless one with the same content is saved already. */
export function openSystem(scenario: Scenario, options: OpenOptions = {}): void {
  const fresh = { id: randomId(), scenario };
  // What an embedded page shows is not the user's own work.
  const shouldSave =
    scenario.nodes.length > 0 && !options.from?.back && displayModeOf(location.hash)[0] !== 'embed';
  openSavedSystem(shouldSave ? (findSavedCopy(scenario) ?? saveSystem(fresh)) : fresh, {
    isEditing: false,
    ...options,
  });
}

/** Opens a saved system, by default for editing. */
export function openSavedSystem(
  system: OwnSystem,
  { isEditing = true, from = {}, isLinked }: OpenOptions = {},
): void {
  if (!isLinked) resetUrl();
  useOwnSystem.setState(({ opened, runs }) => ({
    system,
    opened: opened + 1,
    runs: runs + 1,
    isEditing: isEditing || system.scenario.nodes.length === 0,
    from,
    left: null,
  }));
}

/** Opens the newest system, or else an empty one. */
export function openNewest(options: OpenOptions = {}): void {
  const newest = savedSystems().at(0);
  if (newest) openSavedSystem(newest, options);
  else openSystem(emptyScenario(), options);
}

/** Resets the URL. If it still held a shared link, a reload would open that link again. */
function resetUrl(): void {
  const home = `#/${OWN_LAB}`;
  if (location.hash !== home) navigate(`/${OWN_LAB}`, { replace: location.hash.startsWith(home) });
}

/** Replaces the design, and saves it. */
export function changeScenario(scenario: Scenario): void {
  const before = useOwnSystem.getState().system;
  const system = saveSystem({ ...before, scenario });
  requestPersistence();
  resetUrl();
  useOwnSystem.setState({ system });
  if (system.id !== before.id)
    notify('Another tab has changed this system. Both versions are kept: see the menu at the title.', 'warn');
}

export function runSystem(from: RunOptions = {}): void {
  resetUrl();
  useOwnSystem.setState(({ runs }) => ({ isEditing: false, from, runs: runs + 1 }));
}

export function editSystem(): void {
  resetUrl();
  useOwnSystem.setState({ isEditing: true, left: controller.resumePoint() });
}

/** Deletes the open system. @returns a function that brings it back, or null if the browser refuses */
export function deleteSystem(): (() => void) | null {
  const { system } = useOwnSystem.getState();
  if (!removeSystem(system)) return null;
  openNewest();
  return () => {
    openSavedSystem(saveSystem(system));
  };
}

export function discardRunAndEdit(): void {
  useOwnSystem.setState({ isEditing: true, left: null });
}

export function reopenSystem(): void {
  useOwnSystem.setState(({ opened, from }) => ({
    opened: opened + 1,
    from: { ...from, onOpen: undefined, brought: undefined },
  }));
}
