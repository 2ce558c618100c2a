/** Opens a component of a larger system as its own lab, with the settings that it has in that system. */
import { loadLab } from '../../../labs/index';
import { createLog } from '../../../run/shared/log';
import { ENGINE_REVISION, labRevision } from '../../../scenario/formats/revision';
import type { LabPart } from '../../../scenario/lab/types';
import { loadOrNotify } from '../../state/loading/on-demand';
import { controller } from '../../state/run/controller';
import { knobValue, useLab } from '../../state/run/store';
import { openMoment } from './open';
import { setParentSystem } from '../../state/share';
import { momentAt } from './take';
import { labTitle } from './title';

export async function openPart(component: LabPart): Promise<void> {
  const loaded = await loadOrNotify(
    'The lab of this component',
    async () => ({ lab: await loadLab(component.lab) }),
    () => void openPart(component),
  );
  const [state, resumePoint] = [useLab.getState(), controller.resumePoint()];
  const moment = resumePoint && momentAt(resumePoint, null);
  const lab = loaded?.lab;
  if (!lab || !moment) return;
  const knobs = Object.entries(component.knobs).flatMap(([componentKnob, systemKnob]) => {
    const value = knobValue(state, systemKnob);
    return value === undefined ? [] : [[componentKnob, value] as const];
  });
  const title = labTitle(moment.lab, moment.scenario);
  setParentSystem({ title, part: component.of, moment });
  const { seed, pace } = lab.scenario;
  await openMoment(
    {
      lab: component.lab,
      scenario: null,
      engine: ENGINE_REVISION,
      revision: labRevision(lab),
      knobs: Object.fromEntries(knobs),
      seed,
      log: createLog(),
      us: 0,
      events: 0,
      selection: null,
      views: [],
      speed: pace,
      hash: null,
    },
    'The component',
  );
}
