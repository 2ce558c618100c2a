/** Boxes that only say where requests go, such as subnets and task definitions, and the arrows that pass through them. */
import { LIMITS } from '../../scenario/formats/scenarios/schema';
import type { Arrow } from './diagram';
import type { RoleOf } from './ends';
import type { Controls } from './kubernetes';
import { ASIDE, ENTRANCES, STORES, tierOf } from './roles';

/** The arrows that lead on from a box, also through further boxes of `passed`. */
function exitsOf(start: string, passed: ReadonlySet<string>, next: ReadonlyMap<string, Arrow[]>): Arrow[] {
  const inner = new Set([start]);
  for (const id of inner) for (const { to } of next.get(id) ?? []) if (passed.has(to)) inner.add(to);
  const exits = [...inner].flatMap((id) => next.get(id) ?? []).filter(({ to }) => !passed.has(to));
  return [...new Map(exits.map((one) => [one.to, one])).values()];
}

/**
 * An arrow into such a box goes on to the nearest tier behind it, and never back towards the clients.
 * @param arrows with a line that has no direction in both directions
 */
export function networksAmong(ids: readonly string[], arrows: readonly Arrow[], roleOf: RoleOf): Controls {
  const next = new Map(ids.map((id) => [id, arrows.filter(({ from }) => from === id)]));
  const tier = (id: string): number => tierOf(roleOf(id));
  // Between a load balancer and a database, "App subnet" stands for its servers.
  const hasServers = (id: string): boolean =>
    arrows.some(({ from, to }) => to === id && ENTRANCES.includes(roleOf(from))) &&
    (next.get(id) ?? []).some(({ to }) => STORES.includes(roleOf(to)) && roleOf(to) !== 'object-store') &&
    !(next.get(id) ?? []).some(({ to }) => roleOf(to) === 'service');
  const passed = new Set(ids.filter((id) => ['network', 'control'].includes(roleOf(id)) && !hasServers(id)));
  const bridges = [...passed].flatMap((controller) => {
    const exits = exitsOf(controller, passed, next).filter(({ to }) => !ASIDE.has(roleOf(to)));
    const entries = arrows.filter(({ from, to }) => to === controller && !ASIDE.has(roleOf(from)));
    return entries.flatMap((entry) => {
      const least = tier(entry.from) + (entry.isUndirected ? 1 : 0);
      const ahead = exits.filter(({ to }) => to !== entry.from && tier(to) >= Math.max(1, least));
      const nearest = Math.min(...ahead.map(({ to }) => tier(to)));
      return ahead
        .filter(({ to }) => tier(to) === nearest)
        .map(({ to, text }) => ({
          controller,
          arrow: { ...entry, to, text: `${entry.text} ${text}`.trim() },
        }));
    });
  });
  return { ids: passed, bridges: bridges.slice(0, LIMITS.arrows + 1) };
}
