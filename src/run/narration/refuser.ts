/** Finds the node at which rejections originate, as opposed to the nodes that only pass them on. */
import type { SimNode } from '../../kernel/world';
import type { Look } from './look';
import { sourcesOf } from './requests';

/** A node is the sole origin when it has this share of the rejections at its distance from the clients. */
const ALONE = 0.8;

/** @returns null when several nodes reject, such as gateways that share the traffic */
export function refuser(look: Look): SimNode | null {
  const refusals = stepsFromClients(look).map((nodes) =>
    nodes.map((node) => ({ node, count: look.count(`${node.id}.requests.rejected`, look.atUs) })),
  );
  const sums = refusals.map((step) => step.reduce((sum, { count }) => sum + count, 0));
  const most = Math.max(0, ...sums);
  // Nodes nearer to the clients pass on the rejections of the others, so the farthest tier is the origin.
  const last = sums.findLastIndex((sum) => sum > 0 && sum > most / 2);
  return refusals[last]?.find(({ count }) => count > ALONE * sums[last])?.node ?? null;
}

/** The nodes other than clients, in tiers by their distance in links from the nearest client. */
function stepsFromClients(look: Look): SimNode[][] {
  const { nodes, links } = look.world;
  let step = sourcesOf(look);
  const seen = new Set(step);
  const steps: SimNode[][] = [];
  while (step.length > 0) {
    const next = new Set(
      links.flatMap(({ from, to }) =>
        step.includes(nodes[from]) && !seen.has(nodes[to]) ? [nodes[to]] : [],
      ),
    );
    for (const node of next) seen.add(node);
    step = [...next];
    if (step.length > 0) steps.push(step);
  }
  return steps;
}
