/** What a system costs, in € a month. */
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import { partOf } from '../scenario/cards/palette';

/** The price of a service is that of so many cores. */
export const PRICED_CORES = 4;

/** @param prices by the id of a part, in place of those of the palette */
export function priceOf(node: ScenarioNode, prices: Scenario['prices'] = {}): number {
  const part = partOf(node);
  if (!part) return 0;
  const cores = Number(node.params?.cores ?? 0) || PRICED_CORES;
  return ((part.id in prices ? prices[part.id] : part.price) * cores) / PRICED_CORES;
}

/** Members are paid while they are present. */
export function costOf({ nodes }: Pick<Scenario, 'nodes'>, prices?: Scenario['prices']): number {
  return nodes.reduce((sum, node) => sum + (node.present === false ? 0 : priceOf(node, prices)), 0);
}
