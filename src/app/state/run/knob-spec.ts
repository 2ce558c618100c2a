/** Looks up the parameter spec behind a knob (a setting of the lab), validates values, and applies changes. */
import { adviceOn, combinationProblem, isRelevant, paramProblem } from '../../../kernel/shared/params';
import type { ActionRequest, ParamSpec, ParamValue } from '../../../protocol/messages';
import { hasRealDistances } from '../../../scenario/lab/network';
import type { LabKnob } from '../../../scenario/lab/types';
import { LATENCY_KNOB } from '../../../scenario/model/link-settings';
import { OWN_LAB } from '../../../scenario/system/types';
import { knobSpecOf } from '../../../scenario/text/knob-spec';
import { controller } from './controller';
import { restartWithKnobs } from './baseline';
import { divertSettings } from './divert-settings';
import { currentKnobs, knobValue, siblingValues, splitTarget, useLab, type LabState } from './store';

/** The specification of a knob; undefined when its node or parameter does not exist. */
export function knobSpec({ lab, opened }: LabState, knob: LabKnob): ParamSpec | undefined {
  return knobSpecOf(lab, opened ?? undefined, knob);
}

/**
 * The reason why a knob cannot have a value, by itself or together with the other values of its node; null when it
 * can.
 */
export function knobProblem(
  state: LabState,
  target: string,
  spec: ParamSpec,
  value: ParamValue,
): string | null {
  const problem = paramProblem(spec.title, spec, value);
  const [name, param] = splitTarget(target);
  const kind = state.opened?.nodes.find((one) => one.id === name || one.group === name)?.kind;
  const specs = kind === undefined ? undefined : state.opened?.params[kind];
  if (problem !== null || specs === undefined || !Object.hasOwn(specs, param)) return problem;
  const siblings = siblingValues(state, target);
  const nodeValues = Object.entries(specs).map(([one, { default: defaultValue }]): [string, ParamValue] => [
    one,
    siblings[one] ?? defaultValue,
  ]);
  return combinationProblem(specs, { ...Object.fromEntries(nodeValues), [param]: value });
}

/** Advice on the current value of a knob. It is one string, because store selectors compare results by identity. */
export function knobAdvice(state: LabState, target: string, spec: ParamSpec): string {
  const value = knobValue(state, target);
  return value === undefined ? '' : adviceOn(spec, value, siblingValues(state, target)).join(' ');
}

/** Tells whether a knob has an effect with the current values of the other knobs of its node and group. */
export function isKnobRelevant(state: LabState, target: string, spec: ParamSpec): boolean {
  const node = state.opened?.nodes.find(({ id }) => id === splitTarget(target)[0]);
  const isLeftOut =
    node !== undefined &&
    state.summaries[node.id]?.life === 'absent' &&
    state.lab?.knobs.some((knob) => knob.target === `${node.group}.present`) === true;
  const isReplaced = target === LATENCY_KNOB && hasRealDistances(state.lab?.network, state.spec?.knobs ?? {});
  return !isLeftOut && !isReplaced && isRelevant(spec, siblingValues(state, target));
}

/** The input that gives a knob a value; null with a pinned run, or for a parameter that cannot change during a run. */
export function knobInput(
  state: LabState,
  target: string,
  spec: ParamSpec,
  value: ParamValue,
): ActionRequest | null {
  return isPinned(state) || spec.restarts === true ? null : { action: 'set', target, args: [value] };
}

function isPinned({ baseline, trial }: LabState): boolean {
  return baseline !== null && trial === null;
}

/** Changes a knob: by an input to the running simulation where possible, and otherwise by restarting the run. */
export async function setKnob(target: string, spec: ParamSpec, value: ParamValue): Promise<void> {
  const state = useLab.getState();
  if (knobValue(state, target) === value) return;
  const input = knobInput(state, target, spec, value);
  if (input) await controller.act(input);
  else if (isPinned(state)) await restartWithKnobs({ ...state.spec?.knobs, [target]: value }, [target]);
  else if (!divertSettings({ [target]: value }))
    await controller.restart({ ...currentKnobs(state), [target]: value });
}

/** Prefixes the title of a knob in a user-built system with its node's name, for places without section headings. */
export function withNodeInTitle(state: LabState, knob: LabKnob): LabKnob {
  const title = knobSpec(state, knob)?.title;
  const [name] = splitTarget(knob.target);
  const isOwn = state.labId === OWN_LAB && knob.section === name;
  return isOwn && title !== undefined ? { ...knob, title: `${name}: ${title}` } : knob;
}
