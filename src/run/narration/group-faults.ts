/** The input log stores a fault of a group or zone as one input for each node or link. This merges them again. */
import { parseLinkTarget, type Input } from '../../kernel/shared/input';
import type { Model } from '../../kernel/model';
import { onNodes } from '../../scenario/model/targets';
import type { Clip } from '../shared/log';

export interface MergedFault extends Input {
  /** The original inputs, when the target names a group or a zone. */
  parts?: readonly Input[];
}

export const inputsIn = (fault: MergedFault): readonly Input[] => fault.parts ?? [fault];

/** The nodes that a fault hits, or the ends of the links that it hits. */
export const affectedNodes = (fault: MergedFault): string[] =>
  inputsIn(fault).flatMap(({ target }) => target.split(/<?->/));

/** The targets that include this one: by zone, by group and by id, the widest first. */
function widerTargets({ nodes }: Model, target: string): string[] {
  const namesOf = (id: string): string[] => {
    const { zone, group } = nodes.find((node) => node.id === id) ?? {};
    return [...new Set([zone ?? group ?? id, group ?? id, id])];
  };
  const ends = parseLinkTarget(target);
  if (!ends) return namesOf(target);
  return namesOf(ends.from).flatMap((from) =>
    namesOf(ends.to).map((to) => `${from}${ends.both ? '<->' : '->'}${to}`),
  );
}

/** Merges equal faults that begin and end together, and cover a whole group or zone, into one clip. */
export function mergeGroupFaults(model: Model, clips: readonly Clip[]): Clip[] {
  const alike = new Map<string, Clip[]>();
  const keyOf = ({ input, endsAtUs }: Clip): string =>
    [input.action, input.atUs, endsAtUs, ...input.args].join();
  for (const clip of clips) alike.set(keyOf(clip), [...(alike.get(keyOf(clip)) ?? []), clip]);
  const taken = new Set<Input>();
  return clips.flatMap((clip) => {
    if (taken.has(clip.input)) return [];
    const free = (alike.get(keyOf(clip)) ?? []).map(({ input }) => input).filter((one) => !taken.has(one));
    taken.add(clip.input);
    for (const target of clip.lasts && free.length > 1 ? widerTargets(model, clip.input.target) : []) {
      const needed = onNodes(model, [{ ...clip.input, target }]);
      const parts = needed.flatMap((one) => free.find((other) => other.target === one.target) ?? []);
      if (parts.length < 2 || parts.length < needed.length || !parts.includes(clip.input)) continue;
      for (const part of parts) taken.add(part);
      const input: MergedFault = { ...clip.input, target, parts };
      return { ...clip, input };
    }
    return clip;
  });
}
