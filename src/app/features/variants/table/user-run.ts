/** Divides what the user has done into the settings of their system, and the faults against which it is compared. */
import { isHealing } from '../../../../kernel/shared/input';
import { isSentRequest } from '../../../../kernel/shared/sent-request';
import { US_PER_S } from '../../../../kernel/shared/time';
import type { Clip, RunSpec } from '../../../../protocol/messages';
import { clipsOf, currentBranch } from '../../../../run/shared/log';
import { changesAnyOf, knobsWithout } from '../../../../run/shared/sweep/held-knobs';
import { experimentSetup } from '../../../../scenario/lab/experiment';
import { lessonStepsOf, ownPress, type Lesson } from '../../../../scenario/lab/lesson';
import type { Lab } from '../../../../scenario/lab/types';
import { conditionsOf, faultOf } from '../../../../scenario/lab/variants';
import { initialKnobValue } from '../../../state/lesson/store';
import { faultSettingResets } from '../../../state/run/fault-settings';
import { splitTarget, type LabState } from '../../../state/run/store';

export type Input = Clip['input'];

/** The state of the page while a lab with variants is open. */
export type OpenLab = LabState & { [K in 'lab' | 'spec' | 'opened']: NonNullable<LabState[K]> } & {
  lesson: Lesson;
};

export interface UserRun {
  /** The settings from time 0 on: those made before the first fault, and all that belong to a variant. */
  knobs: RunSpec['knobs'];
  /** The first fault and all later inputs. Empty when the user has injected none. */
  inputs: Input[];
  /** The healthy time that is left out before a late first fault. The inputs are earlier by this much. */
  skippedUs: number;
}

const LATEST_FIRST_FAULT_US = 60 * US_PER_S;

/** Later settings win, also over another name of the same setting. */
export function withKnobs(
  { scenario }: Lab,
  knobs: RunSpec['knobs'],
  later: RunSpec['knobs'],
): RunSpec['knobs'] {
  return { ...knobsWithout(scenario, knobs, Object.keys(later)), ...later };
}

/** A change of a setting is a fault if it ends by itself, if *Heal* resets it, or if the lab injects it as one. */
export function roleOf(state: OpenLab, input: Input): 'fault' | 'repair' | 'variant' | 'setting' {
  if (isHealing(input.action)) return 'repair';
  if (input.action !== 'set') return 'fault';
  const { lab, lesson } = state;
  const variants = lesson.variants?.list ?? [];
  const changes = (targets: string[]): boolean => changesAnyOf(lab.scenario, input, targets);
  const alikeIn = ({ inputs }: { inputs: readonly string[] }): Input[] =>
    experimentSetup(lab, { inputs: inputs.filter((text) => text.includes(' set ')) }, false).inputs.filter(
      ({ target }) => changes([target]),
    );
  const prepared = [
    ...lessonStepsOf(lesson).map(({ now }) => now),
    ...variants.flatMap(({ fault }) => fault ?? []),
  ];
  if (changes(variants.flatMap((one) => Object.keys(conditionsOf(one))))) return 'variant';
  if (input.untilUs !== null || prepared.flatMap(alikeIn).some(({ args }) => args[0] === input.args[0]))
    return 'fault';
  if (changes(variants.flatMap(({ knobs }) => Object.keys(knobs)))) return 'variant';
  const isHealable = faultSettingResets(state, clipsOf([input])).some(
    ({ target }) => splitTarget(target)[1] === splitTarget(input.target)[1],
  );
  return isHealable || alikeIn(faultOf(lesson)).length > 0 ? 'fault' : 'setting';
}

/** Whether a variant's settings undo a request rate that the user has chosen, as when it has clients of its own. */
export function replacesTraffic(state: OpenLab, user: UserRun, knobs: RunSpec['knobs']): boolean {
  return Object.entries(user.knobs).some(
    ([target, value]) =>
      target.endsWith('.ratePerSec') &&
      value !== knobs[target] &&
      value !== initialKnobValue(state, target) &&
      state.lesson.variants?.list.every((variant) => variant.knobs[target] !== value),
  );
}

export function userRunOf(state: OpenLab): UserRun {
  const { lab, spec, log } = state;
  const all = currentBranch(log ?? spec.log)
    .inputs.filter((input) => !input.muted && !isSentRequest(input) && input.action !== 'traffic')
    .sort((a, b) => a.atUs - b.atUs);
  const firstUs = all.find((input) => roleOf(state, input) === 'fault')?.atUs ?? Infinity;
  const kept = all.filter((input) => input.atUs >= firstUs && roleOf(state, input) !== 'variant');
  const isLate = kept.length > 0 && firstUs > LATEST_FIRST_FAULT_US;
  const skippedUs = isLate ? Math.max(0, Math.floor(firstUs / US_PER_S - ownPress(lab).atSec)) * US_PER_S : 0;
  return {
    knobs: all
      .filter((input) => input.action === 'set' && input.untilUs === null && !kept.includes(input))
      .reduce(
        (knobs, { target, args: [value = ''] }) => withKnobs(lab, knobs, { [target]: value }),
        spec.knobs,
      ),
    inputs: kept.map((input) => ({
      ...input,
      atUs: input.atUs - skippedUs,
      untilUs: input.untilUs === null ? null : input.untilUs - skippedUs,
    })),
    skippedUs,
  };
}
