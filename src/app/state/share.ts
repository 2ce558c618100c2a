/** The state for sharing and drafts: the original lab, and the offer shown in a line. */
import { create } from 'zustand';
import type { Moment } from '../../scenario/moment';
import type { LabPart } from '../../scenario/types';
import type { Draft, Kept } from './storage/drafts';
import type { Home } from './run/start';

/** The line about an opened moment. It disappears when the run continues. */
export interface Arrival {
  line: string;
  /** The reason why the run may differ from the shared one. */
  warning: string | null;
}

/** A moment that is being shared. */
export interface Shared {
  moment: Moment;
  /** The link; null when the moment can only be shared as a file, for the reason given. */
  link: string | null;
  reason: string;
  /** The link has already been copied to the clipboard. */
  copied: boolean;
}

interface Share {
  /** The current lab with its own scenario, even while the user has opened a file or a moment in it. */
  home: Home | null;
  /** All that the address asks for is open. */
  hasArrived: boolean;
  /** The address names a guide that is not open yet. The run on screen is not the guide's, so it is hidden. */
  awaitsGuide: boolean;
  arrival: Arrival | null;
  /** The line that offers a stored run. */
  offer: (Draft & { kept: Kept; line: string }) | null;
  shared: Shared | null;
  /** The system whose part is open as its own lab, at the moment at which the user left it. */
  whole: { title: string; part: string; moment: Moment } | null;
  /** Opens a part of the system as its own lab. The page of a lab hands it in. */
  openPart?: (part: LabPart) => Promise<void>;
  /** Simulated time up to which a long run is being replayed. */
  replayingUs: number | null;
}

export const useShare = create<Share>(() => ({
  home: null,
  hasArrived: false,
  awaitsGuide: false,
  arrival: null,
  offer: null,
  shared: null,
  whole: null,
  replayingUs: null,
}));
