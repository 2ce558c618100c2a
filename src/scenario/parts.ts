/** Loads the code that a model needs. This must happen before `buildModel` is called. */
import { invariantIds, loadInvariants } from '../nodes/promises';
import { kindNames, loadKinds } from '../nodes/index';
import type { Scenario } from './types';

export { hasInside, loadInsides } from '../nodes/insides';

/**
 * Loads the parts that a scenario names: the kinds of its nodes, with their policies, and the promises to check.
 * Unknown names are ignored here, and `buildModel` reports them. @returns null when everything is already loaded
 */
export function loadParts(
  { nodes }: Pick<Scenario, 'nodes'>,
  promises: readonly string[],
): Promise<unknown> | null {
  return together(loadKinds(nodes.map(({ kind }) => kind)), loadInvariants(promises));
}

/** Loads everything, for programs in which the loading time does not matter. */
export async function loadAllParts(): Promise<void> {
  await together(loadKinds(kindNames), loadInvariants(invariantIds));
}

/** Waits for several loads; null when there is none. */
export function together(...loads: readonly (Promise<unknown> | null)[]): Promise<unknown> | null {
  const pending = loads.filter((load) => load !== null);
  return pending.length > 0 ? Promise.all(pending) : null;
}
