/** The settings of an attempt at a goal, in the words of their controls. Pure. */
import type { ParamSpec } from '../../../protocol/messages';
import { knobWords } from '../../../scenario/formats/guides/guide-goal';
import { valueText } from '../../../scenario/text/wording';
import type { Knobs } from '../../state/guide';

interface NamedKnob {
  target: string;
  spec: ParamSpec;
}

export function knobLabel({ target, spec }: NamedKnob): string {
  return `${spec.title} (${target.slice(0, target.lastIndexOf('.'))})`;
}

export function formatKnobValue({ spec }: NamedKnob, value: Knobs[string]): string {
  const text = valueText(spec, value);
  return spec.type === 'choice' ? `“${text}”` : text;
}

/** `Load-balancing policy (lb): “least connections”` */
export function describeKnobsBy(knobs: Knobs, specOf: (target: string) => ParamSpec | undefined): string {
  const phrases = Object.entries(knobs).map(([target, value]) => {
    const spec = specOf(target);
    return spec
      ? `${knobLabel({ target, spec })}: ${formatKnobValue({ target, spec }, value)}`
      : knobWords({ [target]: value });
  });
  return phrases.join(', ');
}
