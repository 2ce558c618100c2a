/** Parts of the labs in which a fully linked cluster serves two clients. */
import type { ParamValue } from '../kernel/shared/params';
import type { ScenarioLink, ScenarioNode } from '../scenario/system/types';

interface Part {
  kind: string;
  params: Readonly<Record<string, ParamValue>>;
  /** The delay of its links to the servers. */
  latencyMs: number;
}

/** Corners of a ring, clockwise from the top. The later ones stand between the first five. */
const CORNERS = [
  [0, -300],
  [250, -95],
  [155, 225],
  [-155, 225],
  [-250, -95],
  [-235, -330],
  [-120, -400],
  [-375, -200],
  [-375, 80],
  [-300, 200],
] as const;

/** The servers `ids` of a group, of which the first are present, and the clients c1 and c2. */
export function clusterOf(
  server: Part & { group: string; ids: readonly string[]; present: number },
  client: Part,
): { nodes: ScenarioNode[]; links: ScenarioLink[] } {
  const { group, ids, present } = server;
  const servers = ids.map((id, index): ScenarioNode => {
    const params = { group, ...server.params };
    return { id, kind: server.kind, group, present: index < present, at: CORNERS[index], params };
  });
  const clients = [-155, 155].map((x, index): ScenarioNode => {
    const params = { to: group, ...client.params };
    return { id: `c${index + 1}`, kind: client.kind, group: 'clients', at: [x, 450], params };
  });
  const links = ids.flatMap((id, index): ScenarioLink[] => [
    ...ids.slice(index + 1).map((other) => ({ between: [id, other] as const, latencyMs: server.latencyMs })),
    ...clients.map((one) => ({ between: [one.id, id] as const, latencyMs: client.latencyMs })),
  ]);
  return { nodes: [...servers, ...clients], links };
}
