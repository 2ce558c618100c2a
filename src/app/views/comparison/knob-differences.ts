/** The knobs whose values differ between the run on screen and the pinned one. */
import type { ParamValue } from '../../../protocol/messages';
import { currentBranch } from '../../../run/shared/log';
import { formatNumber } from '../../../drawing/text/format';
import { knobSpec } from '../../state/run/knob-spec';
import { isKnobChange } from '../../state/run/baseline';
import { knobValue, type LabState } from '../../state/run/store';

/** A knob with its formatted values in the current run (`here`) and the pinned run (`there`). */
export interface KnobDifference {
  target: string;
  title: string;
  here: string;
  there: string;
}

/** The knobs that have different values in the two runs at the playhead. */
export function knobDifferences(state: LabState): KnobDifference[] {
  const { baseline, spec, log } = state;
  if (!baseline || !spec) return [];
  const baselineState = { ...state, spec: baseline.spec, log: baseline.spec.log };
  const changedTargets = [log ?? spec.log, baseline.spec.log].flatMap((one) =>
    currentBranch(one)
      .inputs.filter(isKnobChange)
      .map(({ target }) => target),
  );
  const targets = new Set([
    ...Object.keys(spec.knobs),
    ...Object.keys(baseline.spec.knobs),
    ...changedTargets,
  ]);
  return [...targets].flatMap((target) => {
    const [here, there] = [knobValue(state, target), knobValue(baselineState, target)];
    if (here === there || here === undefined || there === undefined) return [];
    const title = knobTitle(state, target);
    return [
      {
        target,
        title,
        here: formatKnobValue(state, target, here),
        there: formatKnobValue(state, target, there),
      },
    ];
  });
}

/** The title of a knob in the lab. */
export function knobTitle(state: LabState, target: string): string {
  const knob = state.lab?.knobs.find((one) => one.target === target);
  return knobSpec(state, knob ?? { target })?.title ?? target;
}

/** The value of a knob in words, with its unit. */
export function formatKnobValue(state: LabState, target: string, value: ParamValue): string {
  const spec = knobSpec(state, { target });
  if (spec?.type === 'choice') return spec.options.find((one) => one.value === value)?.title ?? String(value);
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  if (typeof value === 'string') return value;
  const unit = spec?.type === 'number' ? spec.unit : '';
  return [formatNumber(value), unit].filter((part) => part !== '').join(' ');
}
