/** The tab *Compare*, which is open while the address says so, and the run of a cell that the user watches. */
import { create } from 'zustand';
import type { CellRun, Plan } from '../../compare/shared/comparison';
import type { RunSpec } from '../../protocol/messages';
import { currentBranch } from '../../run/shared/log';
import { comparePath, comparePlaceOf, type ComparePlace } from '../../scenario/lab/compare-path';
import { COMPARE_PATH } from '../../scenario/lab/compare-pattern';
import type { ChartedChoice } from '../../scenario/lab/variants';
import { formatInput } from '../../scenario/text/words';
import { displayModeOf, withDisplayMode } from './address';
import { updateEntry } from './history-entry';
import { runIdentity } from './run/same-run';
import { rerunSelectors, useLab, type LabState } from './run/store';
import { fieldsOf } from './storage/storage';

/** A cell whose run was opened. */
interface WatchedCell {
  plan: Plan;
  run: CellRun;
  chart: ChartedChoice;
}

/** `place` is what the address names, also that of an embed. */
export const useCompareTab = create<{ isOpen: boolean; place: ComparePlace }>(() => ({
  isOpen: false,
  place: {},
}));

/** The address that leaving the tab returns to. */
let previousAddress: string | null = null;
/** By `runIdentity`. */
const watchedCells = new WeakMap<object, WatchedCell>();

export function isCompareAddress(fragment: string): boolean {
  return displayModeOf(fragment)[0] === comparePath()[0];
}

export function asCompareAddress(address: string, place?: ComparePlace): string {
  return withDisplayMode(address, comparePath(place));
}

/** The segments that say what *Compare* shows, on the page or in an embed; empty if it is not shown. */
export function compareSegmentsOf(fragment: string): string[] {
  return new RegExp(COMPARE_PATH).exec(displayModeOf(fragment).join('/'))?.[0].split('/') ?? [];
}

/** The cell of the run on screen, until the user changes that run. */
export function watchedCell({ spec, log }: LabState): WatchedCell | undefined {
  const cell = spec ? watchedCells.get(runIdentity(spec)) : undefined;
  const inputs = log && currentBranch(log).inputs;
  return JSON.stringify(inputs) === JSON.stringify(cell?.run.inputs) ? cell : undefined;
}

/** A text that tells a run from those with other settings, inputs or another seed. */
function runText({ knobs, seed, log }: RunSpec): string {
  return JSON.stringify([Object.entries(knobs).sort(), seed, currentBranch(log).inputs.map(formatInput)]);
}

/** The history entry, which follows that of the matrix, notes the run too, because it outlasts a reload. */
export function noteWatchedCell(spec: RunSpec, cell: WatchedCell): void {
  updateEntry({ watched: runText(spec) });
  watchedCells.set(runIdentity(spec), cell);
  rerunSelectors();
}

function readAddress(): void {
  const isOpen = isCompareAddress(location.hash);
  if (!isOpen) previousAddress = null;
  const next = { isOpen, place: comparePlaceOf(compareSegmentsOf(location.hash)) };
  if (JSON.stringify(next) !== JSON.stringify(useCompareTab.getState())) useCompareTab.setState(next);
}

/** Keeps the tab in step with the address. @returns a function that stops it */
export function followCompareAddress(): () => void {
  readAddress();
  window.addEventListener('hashchange', readAddress);
  return () => {
    window.removeEventListener('hashchange', readAddress);
    previousAddress = null;
    useCompareTab.setState({ isOpen: false, place: {} });
  };
}

/** From the run of a cell it goes back to the matrix, and so to the user's own run. */
export function openCompare(): void {
  const { spec, log } = useLab.getState();
  if (useCompareTab.getState().isOpen) return;
  if (spec && log && fieldsOf(history.state).watched === runText({ ...spec, log })) {
    history.back();
    return;
  }
  showInCompare();
}

/** Opens the tab for the run on screen. An embed keeps its address, so that a reload resets it. */
export function showInCompare(place: ComparePlace = {}): void {
  if (displayModeOf(location.hash)[0] === 'embed') {
    useCompareTab.setState({ place });
    return;
  }
  if (!useCompareTab.getState().isOpen) previousAddress = location.hash;
  updateEntry({}, asCompareAddress(`#/${useLab.getState().labId}`, place));
  readAddress();
}

/** Leaves the tab for a new history entry. Its address opens nothing, although that of an outage names its guide. */
export function pushRunEntry(): void {
  history.pushState(null, '', `#/${useLab.getState().labId}`);
  dispatchEvent(new PopStateEvent('popstate'));
  readAddress();
}

/** Returns to the user's run as it was. */
export function leaveCompare(): void {
  if (!useCompareTab.getState().isOpen) return;
  updateEntry({}, previousAddress ?? withDisplayMode(location.hash, []));
  readAddress();
}
