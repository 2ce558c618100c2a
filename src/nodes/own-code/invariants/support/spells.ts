/** The faults of a run, each from its beginning to its end. */
import { diskOf, takesDown, type SeenWorld } from '../../../../kernel/index';
import { OWN_NODE } from '../../own-node/state';
import type { History } from '../../workloads/operation';
import type { Memo, Spell } from './memo';

export function followFaults({ spells }: Memo, { clips, nodes, events, nowUs }: SeenWorld): void {
  for (const spell of spells)
    if (spell.ended === Infinity && !clips.some(({ id }) => id === spell.id))
      [spell.ended, spell.endedUs] = [events, nowUs];
  for (const { id, action, target, node, value } of clips) {
    if (spells.some((spell) => spell.id === id)) continue;
    const wroteUs = (node < 0 ? null : diskOf(nodes[node], OWN_NODE))?.wroteUs ?? -1;
    const times = { atUs: nowUs, event: events, ended: Infinity, endedUs: Infinity };
    spells.push({ id, action, target, value: Number(value), wroteUs, ...times });
  }
}

export const isCrash = ({ action }: Spell): boolean => takesDown(action);

export function firstCrashIn(spells: readonly Spell[]): History['firstCrash'] {
  const [first, second] = [spells.at(0), spells.at(1)];
  if (!first || !isCrash(first)) return undefined;
  return {
    node: first.target,
    fromUs: first.atUs,
    untilUs: Math.min(first.endedUs, second?.atUs ?? Infinity),
  };
}

export const sidesOf = (target: string): string[][] =>
  target.split('|').map((side) => side.split(',').map((id) => id.trim()));

export function separates({ action, target }: Spell, a: string, b: string): boolean {
  if (action === 'isolate') return (target === a) !== (target === b);
  if (action !== 'partition') return false;
  const sides = sidesOf(target);
  const [first, second] = [a, b].map((id) => sides.findIndex((side) => side.includes(id)));
  return first >= 0 && second >= 0 && first !== second;
}

/** It is certain to leave two nodes and their link alone. */
export function spares(spell: Spell, a: string, b: string): boolean {
  if (isCrash(spell) || spell.action === 'pause') return spell.target !== a && spell.target !== b;
  return (spell.action === 'partition' || spell.action === 'isolate') && !separates(spell, a, b);
}
