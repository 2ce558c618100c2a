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
import {
  saveSystem,
  findSavedCopy,
  isChangedElsewhere,
  loadSystem,
  savedSystems,
  removeSystem,
  uniqueTitle,
  type OwnSystem,
} from './storage/systems';

/** The challenge of a run: its limits, whether all hints are shown, and a callback that accepts a fixed design. */
export interface RunChallenge {
  limits: Limits;
  isHinted: boolean;
  take: (design: Scenario) => void;
}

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
  /** The path of the challenge or lab that opened the run, for a link back to it. The system cannot be edited here. */
  back?: string;
  challenge?: RunChallenge;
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

/** Opens a scenario as the saved system with the same content, or else as one that its first edit saves. */
export function openSystem(scenario: Scenario, options: OpenOptions = {}): void {
  const saved = scenario.nodes.length > 0 && !options.from?.back ? findSavedCopy(scenario) : undefined;
  openSavedSystem(saved ?? { id: randomId(), scenario }, { isEditing: false, ...options });
}

/** Saves and runs the system of a file. If its title is taken, it may be an older version: then its first edit saves it. */
export function importSystem(scenario: Scenario, from: RunOptions): void {
  const isNew = uniqueTitle(scenario.title) === scenario.title;
  // What an embedded page shows is not the user's own work.
  if (isNew && displayModeOf(location.hash)[0] !== 'embed')
    openSavedSystem(saveSystem({ id: randomId(), scenario }), { isEditing: false, from });
  else openSystem(scenario, { from });
}

/** Saves a scenario that the user has made by copying or importing, and opens it for editing. */
export function createSystem(scenario: Scenario): void {
  openSavedSystem(findSavedCopy(scenario) ?? saveSystem({ id: randomId(), scenario }));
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
  const { title } = system.scenario;
  if (system.id !== before.id)
    notify(
      `Another tab has changed this system. Both versions are kept, and this one is “${title}”.`,
      'warn',
    );
  else if (title !== scenario.title) notify(`Saved as “${title}”, beside your “${scenario.title}”.`);
}

/** Saves the open system, if it has only been looked at so far. */
export function keepSystem(): void {
  const { system, from } = useOwnSystem.getState();
  if (system.stamp === undefined && !from.back) changeScenario(system.scenario);
}

/** Moves cards during a run. That is no reason to save a system that has only been looked at. */
export function rearrange(scenario: Scenario): void {
  const { system } = useOwnSystem.getState();
  if (system.stamp === undefined) useOwnSystem.setState({ system: { ...system, scenario } });
  else changeScenario(scenario);
}

export function setRunChallenge(challenge: RunChallenge | undefined): void {
  useOwnSystem.setState(({ from }) => ({ from: { ...from, challenge } }));
}

export function runSystem(from: RunOptions = {}): void {
  resetUrl();
  useOwnSystem.setState(({ runs }) => ({ isEditing: false, from, runs: runs + 1 }));
}

export function editSystem(): void {
  resetUrl();
  useOwnSystem.setState({ isEditing: true, left: controller.resumePoint() });
}

/**
 * Deletes the open system. A version that another tab has saved meanwhile is not deleted, but opened.
 * @returns a function that brings the system back, or else why it stays
 */
export function deleteSystem(): (() => void) | 'changed' | 'refused' {
  const { system } = useOwnSystem.getState();
  if (isChangedElsewhere(system)) {
    openSavedSystem(loadSystem(system.id) ?? system);
    return 'changed';
  }
  if (!removeSystem(system)) return 'refused';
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
