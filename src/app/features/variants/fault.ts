/** Decides when the fault that tests the current variant is offered, and injects it. */
import { experimentSetup } from '../../../scenario/experiment';
import { faultOf, type VariantFault } from '../../../scenario/variants';
import { lessonFor } from '../../state/lesson/store';
import { currentVariant, hasJustChosen } from '../../state/lesson/variant';
import { describesInput } from '../../state/lesson/variant-inputs';
import { actTogether } from '../../state/run/act-together';
import { whyNothingToHeal } from '../../state/run/active-faults';
import { controller } from '../../state/run/controller';
import type { LabState } from '../../state/run/store';
import { runUntilFaultCondition } from '../narration/breaks';

/** Whether an input, given as text, is in force. A node that has joined cannot join again. */
function isInForce({ clips, position }: LabState, text: string): boolean {
  return clips.some(
    ({ input, endsAtUs }) =>
      describesInput(text, input) &&
      input.atUs <= position.us + 1 &&
      (input.action === 'join' || (endsAtUs ?? Infinity) > position.us + 1),
  );
}

/** Undefined while that fault is in force, and after a fault of the user's own, which is healed first. */
export function offeredFault(state: LabState): VariantFault | undefined {
  const lesson = lessonFor(state);
  if (!lesson?.variants || !state.opened) return undefined;
  if (whyNothingToHeal(state) === null && !hasJustChosen(state)) return undefined;
  const fault = faultOf(lesson, currentVariant(state));
  return fault.inputs.every((text) => isInForce(state, text)) ? undefined : fault;
}

export async function injectFault(fault: VariantFault): Promise<void> {
  if (controller.leaveReplay) await controller.leaveReplay();
  const lab = controller.resumePoint()?.lab;
  if (!lab) return;
  await runUntilFaultCondition(fault.when);
  await actTogether(
    `“${fault.button}”`,
    experimentSetup(lab, fault, false).inputs.map(({ action, target, args, untilUs }) => ({
      action,
      target,
      args,
      lastsUs: untilUs ?? undefined,
    })),
  );
  controller.play();
}
