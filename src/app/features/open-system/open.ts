/** Opens a copy of a lab, or a saved moment that includes its scenario, as the user's own system. */
import { afterJoins } from '../../../builder/after-joins';
import { loadLab } from '../../../labs/index';
import { currentBranch } from '../../../run/shared/log';
import { hasNodesOf } from '../../../scenario/lab/fitted';
import type { Moment } from '../../../scenario/formats/links/moment';
import { LIMITS } from '../../../scenario/formats/scenarios/schema';
import { OWN_LAB, type Scenario } from '../../../scenario/system/types';
import { controller } from '../../state/run/controller';
import { currentKnobs, useLab } from '../../state/run/store';
import { labTitle } from '../share/title';
import { createSystem, openSystem } from '../../state/own-system';

export function copyTitle(title: string): string {
  return `Copy of ${title}`.slice(0, LIMITS.titleLength);
}

/** Opens the lab on screen in the builder, with its knobs as they are now. */
export async function editCopy(): Promise<void> {
  const state = useLab.getState();
  const scenario = await controller.request('scenario', { knobs: currentKnobs(state) });
  const title = copyTitle(labTitle(state.labId));
  if (scenario) createSystem({ ...scenario, title, copyOf: state.labId });
}

/** Sets `copyOf` if the scenario has all the nodes of the lab in which it was opened. */
export async function withCopyOf(scenario: Scenario, labId: string): Promise<Scenario> {
  const lab = await loadLab(labId);
  return lab && hasNodesOf(lab.scenario, scenario) ? { copyOf: labId, ...scenario } : scenario;
}

/** Opens a saved moment that includes its scenario. Earlier versions saved it under the id of the lab that was open. */
export async function openOwnMoment(moment: Moment, name: string, isLinked = false): Promise<void> {
  if (!moment.scenario) return;
  const scenario = await withCopyOf(moment.scenario, moment.lab);
  const incoming = { moment: { ...moment, lab: OWN_LAB, scenario }, name };
  const withJoinedNodes = afterJoins(scenario, currentBranch(moment.log).inputs);
  openSystem(withJoinedNodes, { from: { scenario, brought: incoming, back: moment.back }, isLinked });
}
