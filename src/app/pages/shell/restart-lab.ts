/** Recovers from a run that cannot continue. */
import { openingKnobs } from '../../state/lesson/store';
import { forPrograms } from '../../state/programs/load';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';

/** Restarts the lab with its original scenario, for example when a file that was loaded into it cannot run. */
export function restartOriginalLab(): void {
  const { labId, lab } = useLab.getState();
  const originalLab = useShare.getState().home?.lab ?? lab;
  if (!originalLab) return;
  forPrograms.forgetHung?.(originalLab.scenario);
  void controller.openLab(labId, originalLab, null, openingKnobs());
}
