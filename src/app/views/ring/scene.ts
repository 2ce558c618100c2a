/** Builds the scene of links for a ring, in the canvas's format, and decides which links to emphasise or hide. Pure. */
import { curvePoint, type Curve, type Point } from '../../../drawing/geometry';
import { makeScene, type Cable, type Scene } from '../../../drawing/diagram/scene';
import { chord, LINK_GAP } from '../../../drawing/views/ring/layout';

/** How far the link of a client may bend to pass other servers, the straightest first. */
const BENDS = [0, 40, -40, 80, -80, 120, -120, 170, -170, 230, -230];
/** The number of `BENDS` that count as gentle. */
const GENTLE_BENDS = 5;
const SAMPLES = Array.from({ length: 40 }, (_, i) => i / 40);

function interpolate(a: Point, b: Point, share: number): Point {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

function distanceBetween(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y) || 1;
}

/** The curve from a client to a server, bent around the other servers where possible. */
function clientCurve(from: Point, server: Point, all: readonly Point[], r: number): Curve {
  const curveWithBend = (by: number): Curve => {
    const { x, y } = interpolate(from, server, 0.5);
    const share = by / distanceBetween(from, server);
    const controlPoint = { x: x - (server.y - from.y) * share, y: y + (server.x - from.x) * share };
    const to = interpolate(server, controlPoint, r / distanceBetween(server, controlPoint));
    return {
      from,
      controlA: interpolate(from, controlPoint, 2 / 3),
      controlB: interpolate(to, controlPoint, 2 / 3),
      to,
    };
  };
  const isClear = (curve: Curve, by: number): boolean =>
    all.every(
      (other) =>
        other === server || SAMPLES.every((t) => distanceBetween(curvePoint(curve, t), other) > r + by),
    );
  const curves = BENDS.map(curveWithBend);
  // A line that passes close to a server seems to end there, but a wide bend may leave the visible area.
  return (
    curves.slice(0, GENTLE_BENDS).find((curve) => isClear(curve, 20)) ??
    curves.find((curve) => isClear(curve, 4)) ??
    curveWithBend(0)
  );
}

/**
 * Links to nodes that are neither on the ring nor its clients are not drawn.
 * @param sockets where the links of each client begin
 * @param replaced two servers whose link is not drawn either
 */
export function ringScene(
  links: readonly { from: string; to: string }[],
  centres: ReadonlyMap<string, Point>,
  nodeR: number,
  sockets: ReadonlyMap<string, Point> = new Map(),
  replaced: readonly string[] = [],
): Scene {
  const paths = links.map(({ from, to }) => {
    const [a, b] = [centres.get(from), centres.get(to)];
    if (a && b) return replaced.includes(from) && replaced.includes(to) ? null : [chord(a, b, nodeR)];
    const [socket, server] = [sockets.get(a ? to : from), a ?? b];
    if (!socket || !server) return null;
    const path = clientCurve(socket, server, [...centres.values()], nodeR + LINK_GAP);
    return [b ? path : { from: path.to, controlA: path.controlB, controlB: path.controlA, to: path.from }];
  });
  return makeScene([...links], paths);
}

/** The servers that each client can reach. */
export type ReachableServers = ReadonlyMap<string, readonly string[]>;

export interface Roles {
  leaders: ReadonlySet<string>;
  candidates: ReadonlySet<string>;
  down: ReadonlySet<string>;
  /** The server of each client that does not follow the leader. */
  servers: ReadonlyMap<string, string>;
  /** While clients are on different sides of a partition, each has lines only on its own side. */
  sides: ReachableServers | null;
}

/**
 * Emphasises the links of leaders and candidates, and dims those between other servers. A client has a line to the
 * leader, or to its assigned server. Its other links are `spare`: they appear only while they carry a message.
 */
export function styleLinksByRole(scene: Scene, ring: ReadonlySet<string>, roles: Roles) {
  const { leaders, candidates, down, servers, sides } = roles;
  const isInRing = ({ a, b }: Cable): boolean => ring.has(a) && ring.has(b);
  const isUsed = (cable: Cable): boolean => {
    const { a, b } = cable;
    if (sides?.get(a)?.includes(b) === false || sides?.get(b)?.includes(a) === false) return false;
    const server = servers.get(a) ?? servers.get(b);
    if (server !== undefined) return [a, b, '*'].includes(server);
    return [a, b].some((id) => leaders.has(id) || (isInRing(cable) && candidates.has(id)));
  };
  // The dotted links of a server that is down are faint enough.
  const isIdle = (cable: Cable): boolean =>
    isInRing(cable) && !isUsed(cable) && !down.has(cable.a) && !down.has(cable.b);
  const all = scene.cables.map((cable) => ({ ...cable, isInMesh: isIdle(cable) }));
  // The partition line replaces the links that it cuts.
  const isPartitioned = ({ a, b }: Cable): boolean =>
    [...(sides?.values() ?? [])].some((side) => side.includes(a) !== side.includes(b));
  // Partitioned clients are drawn between the servers, where idle links would cross them.
  const isDrawn = (cable: Cable): boolean => !isPartitioned(cable) && !(sides && isIdle(cable));
  const cables = all.filter((cable) => (isInRing(cable) ? isDrawn(cable) : isUsed(cable)));
  const shown: Scene = { ...scene, cables, bundles: cables.map((cable) => [cable]) };
  return { scene: shown, spare: all.filter((cable) => !isInRing(cable) && !cables.includes(cable)) };
}

/** The drawn link that is nearest to a point; null when none is within reach. */
export function linkAt({ cables }: Scene, at: Point, maxDistance: number) {
  let found: { kind: 'link'; from: string; to: string } | null = null;
  let minDistance = maxDistance;
  for (const { a, b, curves } of cables) {
    const distance = Math.min(
      ...curves.flatMap((curve) => SAMPLES.map((t) => distanceBetween(curvePoint(curve, t), at))),
    );
    if (distance < minDistance) [found, minDistance] = [{ kind: 'link', from: a, to: b }, distance];
  }
  return found;
}
