/** What is known about the nodes of a run while its failed requests are followed. */
import type { ModelNode } from '../../../kernel/model';
import { isCall, wiresOf, type Wire } from '../../../scenario/wiring';
import { machinesOf } from '../../cards/summaries';
import { countOf, hasMetric } from '../../metrics/metrics-of';
import { nodeOf } from '../acts';
import type { Scan } from '../scan';

export class Evidence {
  readonly scan: Scan;
  private readonly wires: readonly Wire[];

  constructor(scan: Scan) {
    this.scan = scan;
    this.wires = wiresOf(scan.traced.model);
  }

  node(id: string): ModelNode {
    return nodeOf(this.scan.traced.model, id);
  }

  wiresFrom(node: ModelNode): Wire[] {
    return this.wires.filter(({ from }) => from === node);
  }

  /** Tells whether a counter of a node has grown in the stretch that was read. */
  hasCounted({ id }: ModelNode, counter: string): boolean {
    const { traced, fromUs, untilUs } = this.scan;
    const name = `${id}.${counter}`;
    return (
      hasMetric(traced.model, name) &&
      countOf(traced.model, traced.sim.world.metrics, name, fromUs, untilUs, untilUs) > 0
    );
  }

  /** The mode of a node now; null when it does not run. */
  modeOf({ id }: ModelNode): string | null {
    const { sim } = this.scan.traced;
    const node = sim.world.nodes[sim.indexOf(id)];
    return node.up && node.present ? (machinesOf(sim, node).at(0)?.mode ?? '') : null;
  }

  /** The nodes on the shortest way of calls from a node back to it; null when there is none. */
  circleThrough(start: ModelNode): ModelNode[] | null {
    const ways = new Map([[start, [start]]]);
    for (const [node, way] of ways) {
      for (const next of this.wiresFrom(node)
        .filter(isCall)
        .flatMap(({ to }) => to)) {
        if (next === start) return way;
        if (!ways.has(next)) ways.set(next, [...way, next]);
      }
    }
    return null;
  }
}
