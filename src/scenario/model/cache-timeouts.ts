/** The default of a service's cache timeout suits a cache in its own zone. Its operator allows more for a distant one. */
import type { ModelLink, ModelNode } from '../../kernel/model';
import { namesIn } from '../../kernel/shared/params';
import { US_PER_MS } from '../../kernel/shared/time';

const ROUND_TRIPS = 3;
const MAX_TIMEOUT_MS = 600_000;

export function roundTripMs(links: readonly ModelLink[], a: string, b: string): number {
  const ways = links.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  return ways.reduce((sum, { latencyUs }) => sum + latencyUs.mean, 0) / US_PER_MS;
}

/** A node that leaves its cache timeout out, with one that lasts a few round trips to the caches beside its store. */
export function withFittingCacheTimeout(
  node: ModelNode,
  nodes: readonly ModelNode[],
  links: readonly ModelLink[],
): ModelNode {
  if (node.kind.kind !== 'service' || node.params.data === '') return node;
  const names = namesIn({ many: true }, node.params.data);
  const data = nodes.filter(({ id, group }) => names.includes(id) || names.includes(group));
  const caches = data.filter(({ kind }) => kind.kind === 'cache');
  if (caches.length === 0 || caches.length === data.length) return node;
  const neededMs = ROUND_TRIPS * Math.max(...caches.map(({ id }) => roundTripMs(links, node.id, id)));
  return neededMs > Number(node.params.cacheTimeoutMs)
    ? { ...node, params: { ...node.params, cacheTimeoutMs: Math.min(neededMs, MAX_TIMEOUT_MS) } }
    : node;
}
