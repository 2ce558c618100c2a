/** The own system that this tab has open, and whether it is being edited or runs. */
import { navigate } from 'wouter/use-hash-location';
import { create } from 'zustand';
import type { Limits } from '../../builder/limits';
import type { InputLog, RunSpec } from '../../protocol/messages';
import type { Moment } from '../../scenario/moment';
import { emptyScenario, OWN_LAB, type Scenario } from '../../scenario/types';
import { askToKeep } from './storage/persistence';
import { controller } from './run/controller';
import { notify, type RunPlace } from './run/store';
import { formOf } from './address';
import { freshId } from './storage/drafts';
import {
  keepSystem,
  keptLike,
  keptSystem,
  keptSystems,
  removeSystem,
  type OwnSystem,
} from './storage/systems';

/** Where a run begins. What is left out is as in a lab: the seed of the scenario, some seconds in, playing. */
export interface RunFrom {
  /** It runs in place of the drawing, which stays as it is. */
  scenario?: Scenario;
  seed?: number;
  knobs?: RunSpec['knobs'];
  inputs?: InputLog['branches'][number]['inputs'];
  atUs?: number;
  playing?: boolean;
  /** The moment of a link, a recording or a kept run, and the name of its source. */
  brought?: { moment: Moment; name: string };
  /** The run is a visit from another page, to which it leads back. Its system is not kept. */
  back?: { title: string; path: string };
  /** The visit is from a challenge: what it allows, whether all hints are shown, and how it takes a fixed design. */
  challenge?: { limits: Limits; isHinted: boolean; take: (design: Scenario) => void };
  /** Called once the run is open. */
  onOpen?: () => void;
}

interface Own {
  system: OwnSystem;
  /** The number of systems that were opened so far, and that of their runs. */
  opened: number;
  runs: number;
  isEditing: boolean;
  from: RunFrom;
  /** The run that the user left to edit the system. */
  left: RunPlace | null;
}

interface Opening {
  isEditing?: boolean;
  from?: RunFrom;
  /** The address is a link to this system, and stays. */
  isLinked?: boolean;
}

export const useOwn = create<Own>(() => ({
  system: { id: '', scenario: emptyScenario() },
  opened: 0,
  runs: 0,
  isEditing: true,
  from: {},
  left: null,
}));

/** Opens a scenario as a system beside those that are kept. One with the same content is not kept twice. */
export function openSystem(scenario: Scenario, opening: Opening = {}): void {
  const fresh = { id: freshId(), scenario };
  // What a frame of another page shows is not the visitor's own work.
  const isKept = scenario.nodes.length > 0 && !opening.from?.back && formOf(location.hash)[0] !== 'embed';
  openKept(isKept ? (keptLike(scenario) ?? keepSystem(fresh)) : fresh, {
    isEditing: false,
    ...opening,
  });
}

/** Opens a kept system, by default for editing. */
export function openKept(system: OwnSystem, { isEditing = true, from = {}, isLinked }: Opening = {}): void {
  if (!isLinked) goHome();
  useOwn.setState(({ opened, runs }) => ({
    system,
    opened: opened + 1,
    runs: runs + 1,
    isEditing: isEditing || system.scenario.nodes.length === 0,
    from,
    left: null,
  }));
}

/** Opens the newest system, or else an empty one. */
export function openNewest(opening: Opening = {}): void {
  const newest = keptSystems().at(0);
  if (newest) openKept(newest, opening);
  else openSystem(emptyScenario(), opening);
}

/** An address that still held a link would open that link again at a reload. */
function goHome(): void {
  const home = `#/${OWN_LAB}`;
  if (location.hash !== home) navigate(`/${OWN_LAB}`, { replace: location.hash.startsWith(home) });
}

/** Replaces the drawing, and keeps it. */
export function changeScenario(scenario: Scenario): void {
  const before = useOwn.getState().system;
  const system = keepSystem({ ...before, scenario });
  askToKeep();
  goHome();
  useOwn.setState({ system });
  if (system.id !== before.id)
    notify('Another tab has changed this system. Both versions are kept: see the menu at the title.', 'warn');
}

export function runSystem(from: RunFrom = {}): void {
  goHome();
  useOwn.setState(({ runs }) => ({ isEditing: false, from, runs: runs + 1 }));
}

export function editSystem(): void {
  goHome();
  useOwn.setState({ isEditing: true, left: controller.place() });
}

/** Deletes the open system, unless another tab has changed it since. @returns a function that brings it back */
export function deleteSystem(): () => void {
  const { system } = useOwn.getState();
  if (keptSystem(system.id)?.stamp === system.stamp) removeSystem(system.id);
  openNewest();
  return () => {
    openKept(keepSystem(system));
  };
}
