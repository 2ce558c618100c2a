import { openingKnobs } from '../../state/lesson/store';
import { forPrograms } from '../../state/programs/load';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';

/** Opens the lab from its beginning with its own scenario. This helps when a file in the lab cannot run. */
export function openHome(): void {
  const { labId, lab } = useLab.getState();
  const own = useShare.getState().home?.lab ?? lab;
  if (!own) return;
  forPrograms.forgetHung?.(own.scenario);
  void controller.openLab(labId, own, null, openingKnobs());
}
