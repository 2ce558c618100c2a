/** Finds the node at which rejections originate, as opposed to the nodes that only pass them on. */
import type { SimNode } from '../../kernel/world';
import type { NarrationContext } from './context';
import { sourcesOf } from './requests';

/** A node is the sole origin when it has this share of the rejections at its distance from the clients. */
const DOMINANT_SHARE = 0.8;

/** @returns null when several nodes reject, such as gateways that share the traffic */
export function findRejectingNode(context: NarrationContext): SimNode | null {
  const rejections = tiersFromClients(context).map((nodes) =>
    nodes.map((node) => ({ node, count: context.count(`${node.id}.requests.rejected`, context.atUs) })),
  );
  const sums = rejections.map((tier) => tier.reduce((sum, { count }) => sum + count, 0));
  const most = Math.max(0, ...sums);
  // Nodes nearer to the clients pass on the rejections of the others, so the farthest tier is the origin.
  const last = sums.findLastIndex((sum) => sum > 0 && sum > most / 2);
  return rejections[last]?.find(({ count }) => count > DOMINANT_SHARE * sums[last])?.node ?? null;
}

/** The nodes other than clients, in tiers by their distance in links from the nearest client. */
function tiersFromClients(context: NarrationContext): SimNode[][] {
  const { nodes, links } = context.world;
  let tier = sourcesOf(context);
  const seen = new Set(tier);
  const tiers: SimNode[][] = [];
  while (tier.length > 0) {
    const next = new Set(
      links.flatMap(({ from, to }) =>
        tier.includes(nodes[from]) && !seen.has(nodes[to]) ? [nodes[to]] : [],
      ),
    );
    for (const node of next) seen.add(node);
    tier = [...next];
    if (tier.length > 0) tiers.push(tier);
  }
  return tiers;
}
