/** Helpers for the knobs that the user may change to meet a goal: their specs, values and labels in the current lab. */
import { US_PER_S } from '../../../kernel/shared/time';
import type { Clip, ParamSpec } from '../../../protocol/messages';
import type { Trouble } from '../../../scenario/formats/guides/guide-goal';
import type { Lab, LabKnob } from '../../../scenario/lab/types';
import { knobSpec } from '../../state/run/knob-spec';
import { useLab, type LabState } from '../../state/run/store';
import type { Knobs } from '../../state/guide';
import { describeKnobsBy } from './knob-words';

export type KnobWithSpec = LabKnob & { spec: ParamSpec };

/** The lab, its traffic sources and the inputs up to a goal's slide. They determine which knobs are locked. */
export function faultContextOf(lab: Lab, inputs: readonly Clip['input'][], atSec: number): Trouble {
  const nodes = useLab.getState().opened?.nodes ?? [];
  return {
    lab,
    inputs: inputs.filter(({ atUs }) => atUs <= Math.round(atSec * US_PER_S)),
    isSource: (node) => nodes.some(({ id, isSource }) => id === node && isSource),
  };
}

/** Adds the specs, and groups the knobs by section. Every attempt restarts the run, so `restarts` is cleared. */
export function withSpecs(knobs: readonly LabKnob[]): KnobWithSpec[] {
  const sections = knobs.map(({ section }) => section);
  return knobs
    .toSorted((a, b) => sections.indexOf(a.section) - sections.indexOf(b.section))
    .flatMap((knob) => {
      const spec = knobSpec(useLab.getState(), knob);
      return spec && spec.type !== 'ref' ? [{ ...knob, spec: { ...spec, restarts: false } }] : [];
    });
}

/** The state of the page as if its run had begun with these knobs, and had no inputs. */
export function labStateWithKnobs(knobs: Knobs): LabState {
  const state = useLab.getState();
  return { ...state, log: null, spec: state.spec && { ...state.spec, knobs } };
}

/** Lists changed knobs by the labels of their controls in the lab on screen. */
export function describeKnobs(knobs: Knobs): string {
  const state = useLab.getState();
  return describeKnobsBy(knobs, (target) =>
    knobSpec(state, state.lab?.knobs.find((knob) => knob.target === target) ?? { target }),
  );
}
