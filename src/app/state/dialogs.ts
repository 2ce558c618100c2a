/** Tracks which modal dialog is open. Most dialogs pause the run, and some resume it when they close. */
import { create } from 'zustand';
import { leaveCompare } from './compare-tab';
import { controller } from './run/controller';
import { useLab } from './run/store';
import { showCanvas } from './sheet';

interface Dialogs {
  /**
   * The open dialog. `sides`: partition the network. `trouble`: *Rare failures*. `kept`: saved runs. `film`: video
   * export. `rescue`: the search for mitigations. `share`: a link that was not copied.
   * `slide`: the slide that was just added. `talk`: the list of slides.
   */
  open:
    | 'palette'
    | 'help'
    | 'glossary'
    | 'how real'
    | 'problem'
    | 'sides'
    | 'trouble'
    | 'share'
    | 'embed'
    | 'picture'
    | 'data'
    | 'kept'
    | 'film'
    | 'assignment'
    | 'report'
    | 'rescue'
    | 'challenge'
    | 'slide'
    | 'talk'
    | null;
  /** The run continues when the dialog is closed. */
  resume: boolean;
  /** The outcome that *Rare failures* searches for as soon as it opens. */
  outcome: string | null;
  /** What the user has typed while the command palette was still loading. */
  typed: string;
  /** The id of the slide that was added, selected or opened last. */
  slideId: string;
  /** The guide editor, a panel that stays while dialogs come and go. `goal`: it has still to set up a goal. */
  guideMaker: 'guide' | 'goal' | null;
}

export const useDialogs = create<Dialogs>(() => ({
  open: null,
  resume: false,
  outcome: null,
  typed: '',
  slideId: '',
  guideMaker: null,
}));

/** The other dialogs speak of the run, which *Compare* hides. */
const OVER_COMPARE: readonly Dialogs['open'][] = ['help', 'talk', 'problem', 'picture'];

function pauseFor(open: Dialogs['open'], mayResume = true): void {
  if (!OVER_COMPARE.includes(open)) leaveCompare();
  const resume = mayResume && useLab.getState().life === 'running';
  controller.pause();
  useDialogs.setState({ open, resume });
}

export function openPalette(): void {
  useDialogs.setState({ open: 'palette', resume: false, typed: '' });
}

export function togglePalette(): void {
  if (useDialogs.getState().open === 'palette') closeDialogs();
  else openPalette();
}

/** Opens the list of keys. The run pauses, so that the user has time to read. */
export function openHelp(): void {
  pauseFor('help', false);
}

/** Opens *Report a problem*. The run pauses at the moment that the report links to. */
export function openProblemReport(): void {
  pauseFor('problem');
}

export function openHowReal(): void {
  useDialogs.setState({ open: 'how real', resume: false });
}

export function openGlossary(): void {
  useDialogs.setState({ open: 'glossary', resume: false });
}

/** Opens the dialog for the sides of a partition. The run pauses, and continues afterwards if it ran before. */
export function openPartitionDialog(): void {
  pauseFor('sides');
}

/** Opens *Rare failures*. The run pauses. It continues afterwards if it ran before and no other was opened. */
export function openFailureSearch(outcome: string | null = null): void {
  useDialogs.setState({ outcome });
  pauseFor('trouble');
}

export function forgetWantedOutcome(): void {
  useDialogs.setState({ outcome: null });
}

/** Opens the list of saved runs. The run pauses, and resumes afterwards if it was playing and no other was opened. */
export function openSavedRuns(): void {
  pauseFor('kept');
}

/** Opens the resilience report, or the search for actions that would have saved the run. The run pauses meanwhile. */
export function openResilienceDialog(open: 'report' | 'rescue'): void {
  pauseFor(open);
}

/** Opens the video export. The run pauses, so that its end stays where it is. */
export function openVideoExport(): void {
  pauseFor('film', false);
}

export function openShareDialog(open: 'picture' | 'data' | 'assignment'): void {
  pauseFor(open);
}

/** Opens the guide editor in place of any dialog. The run pauses. */
export function openGuideMaker(guideMaker: 'guide' | 'goal' = 'guide'): void {
  pauseFor(null, false);
  showCanvas();
  useDialogs.setState({ guideMaker });
}

export function closeGuideMaker(): void {
  useDialogs.setState({ guideMaker: null });
}

/** Opens the slides of the user's talk. The run pauses, so that its moment can replace a slide. */
export function openSlideList(): void {
  pauseFor('talk');
}

export function openChallengeMaker(): void {
  pauseFor('challenge', false);
}

export function closeDialogs(): void {
  if (useDialogs.getState().resume) controller.play();
  closeDialogsWithoutResuming();
}

export function closeDialogsWithoutResuming(): void {
  useDialogs.setState({ open: null, resume: false });
}

/** Opens a dialog without pausing the run. @param resume by default as for the dialog that it replaces */
export function showDialog(open: Dialogs['open'], resume = useDialogs.getState().resume): void {
  useDialogs.setState({ open, resume });
}

export function cancelResume(): void {
  useDialogs.setState({ resume: false });
}

export function showAddedSlide(slideId: string, resume: boolean): void {
  useDialogs.setState({ open: 'slide', resume, slideId });
}

export function selectSlide(slideId: string): void {
  useDialogs.setState({ slideId });
}

export function storeTypeAhead(typed: string): void {
  useDialogs.setState({ typed });
}
