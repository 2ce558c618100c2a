/** The toolbar's switch for a lesson's fix, or for the rule of a protocol. */
import { switchOf } from '../../../scenario/lab/variants';
import { initialKnobValue, lessonFor } from '../../state/lesson/store';
import { applySettings, inputsOf, replaysFor } from '../../state/run/apply-settings';
import type { Setting } from '../../state/run/forecast';
import { knobSpec } from '../../state/run/knob-spec';
import { knobValue, useLab, type LabState } from '../../state/run/store';

/** Null without a lesson, and where the menu of variants has the fix. */
export function switchSetting(state: LabState): (Setting & { target: string }) | null {
  const lesson = lessonFor(state);
  const found = lesson && switchOf(lesson);
  if (!found || !state.opened) return null;
  const { title, knobs, opensOn } = found;
  const targets = Object.keys(knobs);
  const initial = Object.fromEntries(
    Object.entries(knobs).map(([target, value]) => [target, initialKnobValue(state, target) ?? value]),
  );
  const valuesFor = (isOn: unknown): typeof knobs => (isOn === opensOn ? initial : knobs);
  // Any other value counts, so that the switch stays where it is while the user tunes a setting.
  const isChanged = targets.every((target) => knobValue(state, target) !== initial[target]);
  const names = (state.lab?.knobs ?? [])
    .filter(({ target }) => target in knobs)
    .map((knob) => `“${knobSpec(state, knob)?.title ?? knob.target}”`);
  return {
    target: targets.join(' '),
    spec: { type: 'switch', title, help: `Sets ${names.join(', ')}.`, default: opensOn },
    value: isChanged !== opensOn,
    turn: (to) => applySettings(title, valuesFor(to), `turn “${title}” ${to === true ? 'on' : 'off'}`),
    problem: () => null,
    inputFor: (to) => (replaysFor(useLab.getState(), knobs) ? null : inputsOf(valuesFor(to))),
  };
}
