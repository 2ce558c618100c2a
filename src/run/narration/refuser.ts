/** The node that refuses requests itself, and does not only pass on that another one has refused them. */
import type { SimNode } from '../../kernel/world';
import type { Look } from './look';
import { sourcesOf } from './requests';

/** A node refuses alone when it has this part of all refusals that are as far from clients. */
const ALONE = 0.8;

/** @returns null when several nodes refuse, as gateways do that share the traffic */
export function refuser(look: Look): SimNode | null {
  const refusals = stepsFromClients(look).map((nodes) =>
    nodes.map((node) => ({ node, count: look.count(`${node.id}.requests.rejected`, look.atUs) })),
  );
  const sums = refusals.map((step) => step.reduce((sum, { count }) => sum + count, 0));
  const most = Math.max(0, ...sums);
  // Nodes that are nearer to clients pass the refusals of the others on.
  const last = sums.findLastIndex((sum) => sum > 0 && sum > most / 2);
  return refusals[last]?.find(({ count }) => count > ALONE * sums[last])?.node ?? null;
}

/** All other nodes by the number of links between them and the next client. */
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
