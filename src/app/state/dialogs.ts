/** Tracks which modal dialog is open. Most dialogs pause the run, and some resume it when they close. */
import { create } from 'zustand';
import { controller } from './run/controller';
import { useLab } from './run/store';

interface Dialogs {
  /**
   * The open dialog. `sides`: partition the network. `trouble`: *Find a failure*. `kept`: saved runs. `film`: video
   * export. `rescue`: the search for mitigations. `guide` and `challenge`: the editors that create one.
   * `slide`: the slide that was just added. `talk`: the list of slides. `variants`: *Compare all*.
   */
  open:
    | 'palette'
    | 'help'
    | 'glossary'
    | 'sides'
    | 'trouble'
    | 'share'
    | 'kept'
    | 'film'
    | 'guide'
    | 'report'
    | 'rescue'
    | 'challenge'
    | 'slide'
    | 'talk'
    | 'variants'
    | null;
  /** The run continues when the dialog is closed. */
  resume: boolean;
  /** The outcome that is selected when *Find a failure* opens; null selects the first one. */
  outcome: string | null;
  /** What the user has typed while the command palette was still loading. */
  typed: string;
  /** The id of the slide that was added last. */
  slideId: string;
}

export const useDialogs = create<Dialogs>(() => ({
  open: null,
  resume: false,
  outcome: null,
  typed: '',
  slideId: '',
}));

export function openPalette(): void {
  useDialogs.setState({ open: 'palette', resume: false, typed: '' });
}

/** Opens the list of keys. The run pauses, so that the user has time to read. */
export function openHelp(): void {
  controller.pause();
  useDialogs.setState({ open: 'help', resume: false });
}

export function openGlossary(): void {
  useDialogs.setState({ open: 'glossary', resume: false });
}

/** Opens the dialog for the sides of a partition. The run pauses, and continues afterwards if it ran before. */
export function openPartitionDialog(): void {
  const resume = useLab.getState().life === 'running';
  controller.pause();
  useDialogs.setState({ open: 'sides', resume });
}

/** Opens *Find a failure*. The run pauses. It continues afterwards if it ran before and nothing was found. */
export function openFailureSearch(outcome: string | null = null): void {
  const resume = useLab.getState().life === 'running';
  controller.pause();
  useDialogs.setState({ open: 'trouble', resume, outcome });
}

/** Opens the list of saved runs. The run pauses, and resumes afterwards if it was playing and no other was opened. */
export function openSavedRuns(): void {
  const resume = useLab.getState().life === 'running';
  controller.pause();
  useDialogs.setState({ open: 'kept', resume });
}

/** Opens the resilience report, or the search for actions that would have saved the run. The run pauses meanwhile. */
export function openResilienceDialog(open: 'report' | 'rescue'): void {
  const resume = useLab.getState().life === 'running';
  controller.pause();
  useDialogs.setState({ open, resume });
}

/** Opens the video export. The run pauses, so that its end stays where it is. */
export function openVideoExport(): void {
  controller.pause();
  useDialogs.setState({ open: 'film', resume: false });
}

/**
 * Opens the dialog for sharing a moment.
 * @param resume whether the run continues when the dialog is closed
 */
export function openShareDialog(resume: boolean): void {
  useDialogs.setState({ open: 'share', resume });
}

/** Opens the dialog that makes a guide. The run pauses. */
export function openGuideMaker(): void {
  controller.pause();
  useDialogs.setState({ open: 'guide', resume: false });
}

/** Opens the slides of the user's talk. The run pauses, so that its moment can replace a slide. */
export function openSlideList(): void {
  const resume = useLab.getState().life === 'running';
  controller.pause();
  useDialogs.setState({ open: 'talk', resume });
}

/** Opens *Compare all*. The run pauses, and resumes afterwards if it was playing and no other was opened. */
export function openVariantTable(): void {
  const resume = useLab.getState().life === 'running';
  controller.pause();
  useDialogs.setState({ open: 'variants', resume });
}

export function openChallengeMaker(): void {
  controller.pause();
  useDialogs.setState({ open: 'challenge', resume: false });
}

export function closeDialogs(): void {
  if (useDialogs.getState().resume) controller.play();
  useDialogs.setState({ open: null, resume: false });
}
