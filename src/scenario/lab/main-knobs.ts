/** The few knobs of a lab that are shown first. */
import type { Lab, LabKnob } from './types';

const SHOWN = 4;

/** The lab's own choice, or else the knobs that its experiments turn most, in the lab's order. */
export function mainKnobs({ knobs, mainKnobs: own, experiments }: Lab): LabKnob[] {
  if (own) return own.flatMap((target) => knobs.filter((knob) => knob.target === target));
  const turned = experiments.flatMap(({ knobs: set = {}, beside }) => [
    ...new Set([...Object.keys(set), ...Object.keys(beside?.knobs ?? {})]),
  ]);
  const countOf = ({ target }: LabKnob): number => turned.filter((one) => one === target).length;
  // Knobs that are turned equally often keep the order of the lab.
  const first = knobs.toSorted((a, b) => countOf(b) - countOf(a)).slice(0, SHOWN);
  return knobs.filter((knob) => first.includes(knob));
}
