import { openingKnobs } from '../beats/store';
import { controller } from '../run/controller';
import { forgetHung } from '../run/hung';
import { useLab } from '../run/store';
import { useShare } from '../share/state';

/** Opens the lab from its beginning with its own scenario. This helps when a file in the lab cannot run. */
export function openHome(): void {
  const { labId, lab } = useLab.getState();
  const own = useShare.getState().home?.lab ?? lab;
  if (!own) return;
  forgetHung(own.scenario);
  void controller.openLab(labId, own, null, openingKnobs());
}
