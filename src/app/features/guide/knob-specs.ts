/** Helpers for the knobs that the user may change to meet a goal: their specs, values and labels in the current lab. */
import { US_PER_S } from '../../../kernel/shared/time';
import type { Clip, ParamSpec } from '../../../protocol/messages';
import { knobWords, type Trouble } from '../../../scenario/formats/guides/guide-goal';
import type { Lab, LabKnob } from '../../../scenario/lab/types';
import { valueText } from '../../../scenario/text/wording';
import { knobSpec } from '../../state/run/knob-spec';
import { useLab, type LabState } from '../../state/run/store';
import type { Knobs } from '../../state/guide';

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

export function knobLabel({ target, spec }: KnobWithSpec): string {
  return `${spec.title} (${target.slice(0, target.lastIndexOf('.'))})`;
}

export function formatKnobValue({ spec }: KnobWithSpec, value: Knobs[string]): string {
  const text = valueText(spec, value);
  return spec.type === 'choice' ? `“${text}”` : text;
}

/** Lists changed knobs by the labels of their controls: `Load-balancing policy (lb): “least connections”`. */
export function describeKnobs(knobs: Knobs): string {
  const phrases = Object.entries(knobs).map(([target, value]) => {
    const knob = withSpecs([{ target }]).at(0);
    return knob ? `${knobLabel(knob)}: ${formatKnobValue(knob, value)}` : knobWords({ [target]: value });
  });
  return phrases.join(', ');
}
