/** State for sharing and restoring runs. A `Moment` is a run, as its setup and inputs, and a position in it. */
import { create } from 'zustand';
import type { Moment } from '../../scenario/formats/links/moment';
import type { Lab, LabPart } from '../../scenario/lab/types';
import type { Draft, StoredDraft } from './storage/drafts';
import type { OriginalLab } from './run/start';

/** The banner about a run that was opened from a link or file. It disappears when the run continues. */
export interface OpenedRunBanner {
  /** The text of the banner. */
  line: string;
  /** The reason why the run may differ from the shared one. */
  warning: string | null;
}

/** A moment that is being shared. */
export interface SharedMoment {
  moment: Moment;
  /** The lab, and the time or the tab. */
  description: string;
  link: string;
  /** Where a long link fails; else empty. */
  reason: string;
}

interface ShareState {
  /** The current lab with its own scenario, even while the user has opened a file or a moment in it. */
  home: OriginalLab | null;
  /** Everything that the URL asks for is open. */
  hasArrived: boolean;
  /** The URL names a guide that is not open yet. The run on screen is not the guide's, so it is hidden. */
  awaitsGuide: boolean;
  /** The banner about the link or file that was opened. */
  arrival: OpenedRunBanner | null;
  /** The banner that offers to restore an autosaved run. */
  offer: (Draft & { kept: StoredDraft; line: string }) | null;
  /** What the dialogs *Embed* and *Copy link* show. */
  shared: SharedMoment | null;
  /** While one component of a larger system is open as its own lab: that system, as the user left it. */
  whole: { title: string; part: string; moment: Moment } | null;
  /** Opens a component of the system as its own lab. The lab page provides this function. */
  openPart?: (part: LabPart) => Promise<void>;
  /** For a user-built system: loads it as it is drawn now. Its run may have begun with another scenario. */
  loadDesign?: () => Promise<Lab>;
  /** For a user-built system: see `back` of `Moment`. */
  back?: string;
  /** Simulated time up to which a long run is being replayed. */
  replayingUs: number | null;
}

export const useShare = create<ShareState>(() => ({
  home: null,
  hasArrived: false,
  awaitsGuide: false,
  arrival: null,
  offer: null,
  shared: null,
  whole: null,
  replayingUs: null,
}));

export function dismissBanners(): void {
  useShare.setState({ arrival: null, offer: null });
}

export function dismissBannerUnlessWarning(): void {
  useShare.setState(({ arrival }) => ({ arrival: arrival?.warning ? arrival : null }));
}

export function enterHomeLab(home: OriginalLab): void {
  useShare.setState({ home, arrival: null, offer: null });
}

export function finishArrival(awaitsGuide = false): void {
  useShare.setState({ hasArrived: true, awaitsGuide });
}

export function resetArrival(): void {
  useShare.setState({ hasArrived: false });
}

export function setParentSystem(whole: ShareState['whole']): void {
  useShare.setState({ whole });
}

export function forgetRunOrigin(): void {
  useShare.setState({ arrival: null, whole: null });
}
