/** Compares the user's inputs with those that a guide expects. Pure. */
import { isHealing, type Input } from '../../../kernel/shared/input';
import { formatInput } from '../../../scenario/text/words';

/** `trying`: the user is changing the task's knob, but has not reached the required value. */
type GuideAction = 'nothing' | 'task' | 'trying' | 'other';

/** A canonical form of a target, independent of the order of its sides and of their nodes. */
function normalizeTarget(target: string): string {
  const sides = target.replaceAll(' ', '').split(/\||<?->/);
  return sides
    .map((side) => side.split(',').sort().join())
    .sort()
    .join('|');
}

function healsAll({ action, target }: Input): boolean {
  return action === 'heal' && (target === '' || target === '*');
}

/** The strength and duration of a fault are ignored, because the page's buttons offer only some values. */
function fulfils(input: Input, task: Input): boolean {
  const isSameTarget = normalizeTarget(input.target) === normalizeTarget(task.target);
  if (isHealing(input.action) && isHealing(task.action))
    return isSameTarget || healsAll(input) || healsAll(task);
  // The button + adds a spare, which includes its join.
  if (input.action === 'add' && task.action === 'join') return isSameTarget;
  if (!isSameTarget || input.action !== task.action) return false;
  // A spike of 0 stops the traffic.
  if (task.action === 'spike') return (input.args[0] === 0) === (task.args[0] === 0);
  return task.action !== 'do' || input.args[0] === task.args[0];
}

/**
 * Classifies the inputs that a run has in addition to the guide's.
 * @param knobAliases all names of the knob that the task sets
 */
export function classifyUserAction(
  inputs: readonly Input[],
  expected: readonly Input[],
  task: Input | null,
  knobAliases: ReadonlySet<string>,
): GuideAction {
  const activeInputs = inputs.filter(({ muted }) => !muted);
  const expectedTexts = new Set(expected.map(formatInput));
  const userInputs = activeInputs.filter((input) => !expectedTexts.has(formatInput(input)));
  if (activeInputs.length - userInputs.length !== expected.length) return 'other';
  if (userInputs.length === 0) return 'nothing';
  if (!task) return 'other';
  // *Heal* also resets the settings that are faults.
  const healUs = userInputs.find(healsAll)?.atUs;
  const isReset = ({ action, atUs }: Input): boolean => action === 'set' && atUs === healUs;
  if (task.action !== 'set')
    return userInputs.every((input) => isReset(input) || fulfils(input, task)) ? 'task' : 'other';
  if (!userInputs.every(({ action, target }) => action === 'set' && knobAliases.has(target))) return 'other';
  return userInputs.at(-1)?.args[0] === task.args[0] ? 'task' : 'trying';
}
