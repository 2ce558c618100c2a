/** Measures how soon crashed instances get their first call, since callers learn of a crash only from their own calls. */
import type { Simulation } from '../../../kernel/simulation';
import { US_PER_S } from '../../../kernel/shared/time';
import type { SimNode } from '../../../kernel/world';
import { cardOf } from '../../../scenario/cards/cards';
import type { Scenario } from '../../../scenario/system/types';

/** A first call this long after a crash prolongs the incident by several points of impact. */
const LATE_US = 2 * US_PER_S;

/**
 * Watches the calls to nodes that crash now.
 * @returns a function that names a component which got its first call late; null if there is none
 */
export function watchFirstCalls(
  scenario: Scenario,
  sim: Simulation,
  crashed: readonly SimNode[],
): () => string | null {
  const fromUs = sim.world.nowUs;
  const crashedIds = new Set(crashed.map(({ id }) => id));
  const uncalled = new Map<string, string>();
  for (const id of crashedIds) {
    const card = cardOf(scenario, id);
    // Noticing a crash helps only when another instance can take over.
    if (card?.members.some((member) => !crashedIds.has(member.id))) uncalled.set(id, card.name);
  }
  let latePart: string | null = null;
  if (uncalled.size > 0)
    sim.onSend = ({ role, to, sentAtUs }) => {
      const part = uncalled.size > 0 && role === 'request' ? uncalled.get(to) : undefined;
      if (part === undefined) return;
      if (sentAtUs - fromUs > LATE_US) latePart ??= part;
      for (const [id, name] of uncalled) if (name === part) uncalled.delete(id);
    };
  return () => latePart;
}
