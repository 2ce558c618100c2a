/** Lets the goal of a guide take a change of settings as an attempt, whichever control has made it. */
import type { ActionRequest, RunSpec } from '../../../protocol/messages';

/** @returns whether it has taken the change, which is then not applied to the run on screen */
type Taker = (values: RunSpec['knobs']) => boolean;

let taker: Taker | null = null;

export function divertSettingsTo(take: Taker): void {
  taker = take;
}

/** See `Taker`. */
export function divertSettings(values: RunSpec['knobs']): boolean {
  return Object.keys(values).length > 0 && taker?.(values) === true;
}

/** The same for inputs. A value that lasts only for a time is a fault. */
export function divertInputs(inputs: readonly ActionRequest[]): boolean {
  return (
    inputs.every(({ action, lastsUs }) => action === 'set' && lastsUs === undefined) &&
    divertSettings(Object.fromEntries(inputs.map(({ target, args: [value = ''] }) => [target, value])))
  );
}
