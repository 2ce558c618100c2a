/** A system that fills the canvas: 50 nodes, and about 500 messages in flight at any time. */
import type { Scenario, ScenarioLink, ScenarioNode } from '../../scenario/system/types';

const GROUPS = 5;
const SERVERS = 7;
/** Requests per second of each source. */
const RATE = 25;
/** The delay of one link. A request crosses two links, and so does its answer. */
const LATENCY_MS = 500;
const COLUMN = 300;
const ROW = 150;

/** Two groups side by side, each with a source, a balancer and seven servers. */
export function crowd(): Scenario {
  const nodes: ScenarioNode[] = [];
  const links: ScenarioLink[] = [];
  for (let group = 1; group <= GROUPS; group++) {
    const x = (group - 1) * 3 * COLUMN;
    const lb = `lb${group}`;
    const servers = `servers${group}`;
    const join = (id: string): number => links.push({ between: [id, lb], latencyMs: LATENCY_MS });
    nodes.push({ id: lb, kind: 'balancer', at: [x + COLUMN, 3 * ROW], params: { servers, probes: false } });
    for (const name of ['a', 'b']) {
      const id = `clients${group}${name}`;
      const at: [number, number] = [x, (name === 'a' ? 1 : 5) * ROW];
      nodes.push({ id, kind: 'traffic-source', at, params: { to: lb, ratePerSec: RATE, timeoutMs: 0 } });
      join(id);
    }
    for (let server = 1; server <= SERVERS; server++) {
      const id = `s${group}-${server}`;
      const at: [number, number] = [x + 2 * COLUMN, (server - 1) * ROW];
      const params = { workers: 2, serviceTimeMs: 50, queueCapacity: 100 };
      nodes.push({ id, kind: 'service', group: servers, at, params });
      join(id);
    }
  }
  return { version: 2, title: 'A crowd', seed: 7, pace: 1, nodes, links };
}

/** Ten chains of clients, eight services and a database. */
export function hundredParts(): Scenario {
  const nodes = Array.from({ length: 100 }, (_, i): ScenarioNode => {
    const node = { id: `p${i}`, at: [(i % 10) * 330, i] as const };
    if (i % 10 === 0) return { ...node, kind: 'traffic-source', params: { to: `p${i + 1}`, ratePerSec: 1 } };
    return i % 10 === 9
      ? { ...node, kind: 'database' }
      : { ...node, kind: 'service', params: { calls: `p${i + 1}` } };
  });
  return { version: 2, title: 'A hundred parts', seed: 1, pace: 1, nodes, links: [] };
}
