/** The specification of a setting, with the title and the range that its lab gives it. */
import { parseParamTarget } from '../../kernel/shared/input';
import type { NumberSpec, ParamSpec } from '../../kernel/shared/params';
import type { Lab, LabKnob } from '../lab/types';
import { settingSpecOf, type Naming } from './input-label';

/** The spec of the knob `<group>.present`, which sets the number of nodes in a group. */
function groupSizeSpec(lab: Pick<Lab, 'scenario'> | null, group: string): NumberSpec | undefined {
  const members = lab?.scenario.nodes.filter((node) => node.group === group) ?? [];
  if (members.length === 0) return undefined;
  return {
    type: 'number',
    integer: true,
    title: 'Nodes',
    help: `The number of nodes in the group ${group}.`,
    unit: '',
    min: 1,
    max: members.length,
    default: members.length,
    low: 'a group has at least one node.',
    high: 'the scenario has no more.',
    restarts: true,
  };
}

/** Undefined when its node or parameter does not exist. */
export function knobSpecOf(
  lab: Pick<Lab, 'scenario' | 'knobs'> | null,
  naming: Naming | undefined,
  { target, title, range }: LabKnob,
): ParamSpec | undefined {
  const { node = '', param } = parseParamTarget(target) ?? {};
  const baseSpec =
    param === 'present'
      ? groupSizeSpec(lab, node)
      : settingSpecOf(naming ?? { nodes: [], params: {} }, target);
  if (!baseSpec) return undefined;
  const titledSpec = title === undefined ? baseSpec : { ...baseSpec, title };
  if (titledSpec.type === 'ref') {
    const options = lab?.knobs.find((knob) => knob.target === target)?.options;
    if (options) return { ...titledSpec, type: 'choice', options };
  }
  if (titledSpec.type !== 'number' || !range) return titledSpec;
  return { ...titledSpec, min: Math.max(titledSpec.min, range[0]), max: Math.min(titledSpec.max, range[1]) };
}
