/** The faults behind the buttons of the narration. */
import { isFaultName, type Input } from '../../kernel/shared/input';
import type { Lab } from './types';
import type { ScenarioNode } from '../system/types';
import { parseInput } from '../text/read-input';

/** A fault that is done now and lasts until it is healed; a spike lasts as long as it says. */
export type Break = Pick<Input, 'action' | 'target' | 'args'>;

/** @param actor the node whose own actions count as breaks too */
function breakIn(text: string, actor: string | undefined): Break | null {
  const parsed = parseInput(text, 'first');
  if (!parsed.ok) throw new Error(parsed.problem);
  const { action, target, args } = parsed.value;
  const isPause = action === 'spike' && args[0] === 0;
  const isAct = action === 'do' && target === actor;
  return isAct || (isFaultName(action) && !isPause) ? { action, target, args } : null;
}

/**
 * The faults that show something, each once: first the lab's own choice, then the faults of its experiments that
 * need no other settings. Of those, faults of nodes that the first picture lacks are left out. When the lab's own choice is an
 * action of a node, the other actions of that node count too.
 * @throws Error when its words cannot be read: the lab is wrong
 */
export function breaksOf({ firstBreak: own, experiments, scenario, opening }: Lab): Break[] {
  const tried = experiments.toSorted((a, b) => Number(a.knobs !== undefined) - Number(b.knobs !== undefined));
  const texts = [...(own === undefined ? [] : [`0s ${own}`]), ...tried.flatMap(({ inputs = [] }) => inputs)];
  // The columns of a board are nodes, so they need no card.
  const cards = opening?.isColumn === true || opening?.view?.id === 'board' ? undefined : opening?.cards;
  const isShown = ({ id, group }: ScenarioNode): boolean =>
    cards?.some((card) => card === id || card === group) ?? true;
  const absent = new Set(
    scenario.nodes.filter((node) => node.present === false || !isShown(node)).map(({ id }) => id),
  );
  const actor = /^do (\S+)/.exec(own ?? '')?.[1];
  const breaks = new Map<string, Break>();
  for (const [i, text] of texts.entries()) {
    const found = breakIn(text, actor);
    const isOwn = i === 0 && own !== undefined;
    if (found?.target.split(/<?->|[ ,|]+/).every((id) => isOwn || !absent.has(id)))
      breaks.set(nameOf(found), breaks.get(nameOf(found)) ?? found);
  }
  return [...breaks.values()];
}

/** Two breaks with one name are the same. */
export function nameOf({ action, target, args }: Break): string {
  return [action, target, ...args].join(' ');
}

/** The fault of the button beside a lab's invitation; null when nothing of the lab can be broken. */
export function firstBreak(lab: Lab): Break | null {
  return breaksOf(lab)[0] ?? null;
}
