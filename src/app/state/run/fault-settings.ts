/** Finds the settings that inject a fault, such as a rate of hanging requests, and the inputs that end them. */
import type { ActionRequest, Clip, ParamValue } from '../../../protocol/messages';
import type { ScenarioNode } from '../../../scenario/system/types';
import { splitTarget, type LabState } from './store';

type Run = Pick<LabState, 'spec' | 'opened'>;
type Setting = readonly [target: string, value: ParamValue | undefined];

/**
 * Compares a node's fault parameter with its healthy value; null for any other parameter. A rate of faults in the
 * scenario belongs to the system, so it counts as healthy, unless the run began with a lower one.
 */
function checkNode(
  { spec, opened }: Run,
  changes: readonly Setting[],
  { id, group = id, kind, params }: ScenarioNode,
  param: string,
): { id: string; healthy: ParamValue; isFaulty: boolean } | null {
  const paramSpec = opened?.params[kind]?.[param];
  if (!paramSpec?.isFault) return null;
  const isWorse = (a: ParamValue, b: ParamValue): boolean =>
    paramSpec.type === 'number' ? Number(a) > Number(b) : a !== b && a !== paramSpec.default;
  const lastOf = (settings: readonly Setting[]): ParamValue | undefined =>
    settings.findLast(([target]) => target === `${id}.${param}` || target === `${group}.${param}`)?.[1];
  const designed = params?.[param] ?? paramSpec.default;
  const initial = lastOf(Object.entries(spec?.knobs ?? {})) ?? designed;
  const healthy = isWorse(initial, designed) ? designed : initial;
  return { id, healthy, isFaulty: isWorse(lastOf(changes) ?? initial, healthy) };
}

/**
 * The inputs that return all fault settings to their healthy values.
 * @param openClips the clips that are in force at the playhead
 */
export function faultSettingResets(run: Run, openClips: readonly Clip[]): ActionRequest[] {
  const changes = openClips.flatMap(({ input }): Setting[] =>
    input.action === 'set' ? [[input.target, input.args[0]]] : [],
  );
  const targets = new Set([...Object.keys(run.spec?.knobs ?? {}), ...changes.map(([target]) => target)]);
  return [...targets].flatMap((target) => {
    const [name, param] = splitTarget(target);
    const members = (run.spec?.scenario.nodes ?? [])
      .filter(({ id, group }) => id === name || group === name)
      .map((node) => checkNode(run, changes, node, param));
    const faulty = members.flatMap((member) => (member?.isFaulty ? member : []));
    const [first] = faulty;
    const isUniform = first && members.every((member) => member?.healthy === first.healthy);
    return (isUniform ? [{ ...first, id: name }] : faulty).map(({ id, healthy }) => ({
      action: 'set',
      target: `${id}.${param}`,
      args: [healthy],
    }));
  });
}
