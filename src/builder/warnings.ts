/** What the builder would warn of, as plain text for a system that is run from a file. */
import { cardsOf, groupOf } from '../scenario/cards/cards';
import type { Scenario } from '../scenario/system/types';
import type { Finding } from './finding';
import type { Kinds } from './kinds';
import { overloadFindings } from './overload';
import { trapsOf } from './traps';

/** The parameters that the first fix sets, such as `kafka.window=64`. None if it adds or removes nodes. */
function settingsOfFix({ nodes }: Scenario, { fixes }: Finding): string[] {
  const edit = fixes.at(0)?.edit;
  if (!edit?.ok || edit.value.nodes.length !== nodes.length) return [];
  const settings = edit.value.nodes.flatMap((node, i) =>
    Object.entries(node.params ?? {})
      .filter(([param, value]) => nodes[i].params?.[param] !== value)
      .map(([param, value]) => `${groupOf(node)}.${param}=${value === '' ? '""' : String(value)}`),
  );
  return [...new Set(settings)];
}

/**
 * One warning for each trap and overload. Those with the same fix or the same effect are told once.
 * @param changedLater parameters that an input sets: nothing is said where one of them is the fix
 */
export function drawingWarnings(
  catalogue: Kinds,
  scenario: Scenario,
  changedLater: readonly string[] = [],
): string[] {
  // A fix may add a kind that the system lacks, and whose code is therefore not loaded.
  const used = new Set(scenario.nodes.map(({ kind }) => kind));
  const kinds: Kinds = { kind: (name) => (used.has(name) ? catalogue.kind(name) : undefined) };
  // The arithmetic knows only the components of the palette.
  const isKnown = cardsOf(scenario).every(({ part }) => part);
  const told = new Set<string>();
  const warnings = new Map<string, { hints: string[]; settings: string[] }>();
  for (const finding of [
    ...trapsOf(kinds, scenario),
    ...(isKnown ? overloadFindings(kinds, scenario) : []),
  ]) {
    const settings = settingsOfFix(scenario, finding);
    const key = settings.join(' ') || `${finding.says} ${finding.hint}`;
    if (told.has(key) || changedLater.some((param) => key.includes(`.${param}=`))) continue;
    told.add(key);
    const before = warnings.get(finding.says) ?? { hints: [], settings: [] };
    warnings.set(finding.says, {
      hints: [...before.hints, finding.hint],
      settings: [...before.settings, ...settings],
    });
  }
  return [...warnings].map(([says, { hints, settings }]) => {
    const text = [says, ...hints].join(' ').replace(/[{}]/g, '');
    return settings.length > 0 ? `${text} Fix: ${settings.join(' ')}` : text;
  });
}
