import { useEffect, type ComponentType } from 'react';
import { Dialog } from '../../../ui/dialog';
import { part } from '../../state/loading/part';
import { showCanvas } from '../../state/sheet';
import { closeDialogs, useDialogs } from '../../state/dialogs';
import { FileDrop } from './file-drop';
import { listenToKeys } from './key-listener';

/** A dialog whose code is loaded when the dialog is first opened. Until then nothing is shown. */
function dialog(title: string, load: () => Promise<ComponentType<object>>) {
  return part(`The dialog “${title}”`, load, {
    waiting: null,
    frame: (content) => (
      <Dialog title={title} onClose={closeDialogs}>
        {content}
      </Dialog>
    ),
  });
}

const Palette = dialog('Commands', async () => (await import('./palette')).Palette);
const Help = dialog('Keys', async () => (await import('./help')).Help);
const GuideMaker = dialog('Make a guide', async () => (await import('../guide/maker')).GuideMaker);
const ChallengeMaker = dialog(
  'Make a challenge of this',
  async () => (await import('../own-challenge/maker')).ChallengeMaker,
);
const Sides = dialog('Partition', async () => (await import('./sides')).Sides);
const ShareDialog = dialog(
  'Share this moment',
  async () => (await import('../share/share-dialog')).ShareDialog,
);
const KeptRuns = dialog('Your kept runs', async () => (await import('../share/kept-runs')).KeptRuns);
const Film = dialog('Save a film', async () => (await import('../film/film-dialog')).FilmDialog);
const Report = dialog(
  'Break it for me',
  async () => (await import('../resilience/report-dialog')).ReportDialog,
);
const Rescue = dialog(
  'The point of no return',
  async () => (await import('../resilience/rescue-dialog')).RescueDialog,
);
const Trouble = dialog('Find a failure', async () => (await import('./trouble')).Trouble);

/** After this time in milliseconds, the lab itself has loaded its code. */
const PALETTE_AFTER_MS = 3_000;

/** *Break it for me*, which the builder has too. */
export function ReportHost() {
  return useDialogs(({ open }) => open === 'report') && <Report />;
}

/** The keyboard commands of a lab, its dialogs, and the area for dropped files. */
export function Dialogs({ drop = <FileDrop /> }) {
  const open = useDialogs((dialogs) => dialogs.open);
  useEffect(() => {
    const end = listenToKeys();
    // The palette is loaded in advance. Otherwise the text that the user types during loading would be lost.
    const fetching = setTimeout(() => void Palette.preload(), PALETTE_AFTER_MS);
    return () => {
      end();
      clearTimeout(fetching);
      useDialogs.setState({ open: null, resume: false });
      showCanvas();
    };
  }, []);
  return (
    <>
      {drop}
      {open === 'palette' && <Palette />}
      {open === 'help' && <Help />}
      {open === 'guide' && <GuideMaker />}
      {open === 'challenge' && <ChallengeMaker />}
      {open === 'sides' && <Sides />}
      {open === 'trouble' && <Trouble />}
      <ReportHost />
      {open === 'rescue' && <Rescue />}
      {open === 'share' && <ShareDialog />}
      {open === 'kept' && <KeptRuns />}
      {open === 'film' && <Film />}
    </>
  );
}
