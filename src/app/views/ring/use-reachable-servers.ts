/** A hook for which side of a partition each client is on. */
import { useMemo } from 'react';
import { activeClips } from '../../../drawing/diagram/active-clips';
import { useLab } from '../../state/run/store';
import { unreachableNodes } from '../../../drawing/diagram/reachability';
import type { ReachableServers } from './scene';

/** The servers that each client can reach while a partition separates the clients; otherwise null. */
export function useReachableServers(servers: readonly string[]): ReachableServers | null {
  const sidesJson = useLab((state) => {
    const faults = activeClips(state).flatMap(({ input }) => (input.action === 'partition' ? [input] : []));
    if (faults.length === 0) return '';
    const nodes = servers.map((id) => ({ id, life: 'up', paused: false, isolated: false }) as const);
    const clients = state.opened?.nodes.filter(({ isSource }) => isSource) ?? [];
    const sides = clients.map(({ id }) => {
      const unreachable = unreachableNodes(nodes, faults, id);
      return [id, servers.filter((server) => !unreachable.includes(server))] as const;
    });
    const distinctSides = new Set(sides.map(([, reachable]) => reachable.join()));
    return distinctSides.size > 1 && !distinctSides.has('') ? JSON.stringify(sides) : '';
  });
  return useMemo(
    () => (sidesJson === '' ? null : new Map(JSON.parse(sidesJson) as [string, string[]][])),
    [sidesJson],
  );
}
