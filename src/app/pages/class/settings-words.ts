/** Names the settings of a student's attempt without a run of their lab. */
import type { GuideLab } from '../../../scenario/formats/guides/guide-goal';
import type { Naming } from '../../../scenario/text/input-label';
import { knobSpecOf } from '../../../scenario/text/knob-spec';
import { describeKnobsBy } from '../../features/guide/knob-words';
import type { Knobs } from '../../state/guide';
import { kinds } from '../../state/kinds';

export function describeSettings(lab: GuideLab, knobs: Knobs): string {
  const { nodes } = lab.scenario;
  const naming: Naming = {
    nodes: nodes.map(({ id, group = id, kind }) => ({
      id,
      group,
      kind,
      title: '',
      isSource: false,
      present: true,
      actions: [],
    })),
    params: Object.fromEntries(nodes.map(({ kind }) => [kind, kinds.kind(kind)?.params ?? {}])),
  };
  return describeKnobsBy(knobs, (target) =>
    knobSpecOf(lab, naming, lab.knobs.find((knob) => knob.target === target) ?? { target }),
  );
}
