/** Groups the inputs of a run into the user's actions. One click can make several inputs, and so can a slider. */
import { isHealing, type Input } from '../../kernel/shared/input';

export interface UserAction {
  /** The id of its first input. */
  id: string;
  atUs: number;
  inputs: readonly Input[];
}

/** The inputs of one click may reach the worker a few microseconds apart. */
const SAME_CLICK_US = 1_000;

/** @param dragUs changes of one setting within this time are one action */
export function actionsOf(inputs: readonly Input[], dragUs: number): UserAction[] {
  const groups: Input[][] = [];
  for (const input of inputs.filter(({ muted }) => !muted).sort((a, b) => a.atUs - b.atUs)) {
    const group = groups.at(-1) ?? [];
    const gapUs = input.atUs - (group.at(-1)?.atUs ?? -Infinity);
    const isDragged = [input, ...group].every(
      ({ action, target, switchesTo }) => action === 'set' && target === input.target && !switchesTo,
    );
    if (gapUs < (isDragged ? dragUs : SAME_CLICK_US)) group.push(input);
    else groups.push([input]);
  }
  return groups.map((group) => ({ id: group[0].id, atUs: group[0].atUs, inputs: group }));
}

export function isHealingAction({ inputs }: UserAction): boolean {
  return inputs.some(({ action }) => isHealing(action));
}
