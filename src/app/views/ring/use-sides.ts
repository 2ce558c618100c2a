/** A hook for which side of a partition each client is on. */
import { useMemo } from 'react';
import { activeClips } from '../../state/run/active-faults';
import { useLab } from '../../state/run/store';
import { outOfReach } from '../cluster/reach';
import type { Sides } from './scene';

/** The servers that each client can reach while a partition separates the clients; otherwise null. */
export function useSides(servers: readonly string[]): Sides | null {
  const text = useLab((state) => {
    const faults = activeClips(state).flatMap(({ input }) => (input.action === 'partition' ? [input] : []));
    if (faults.length === 0) return '';
    const nodes = servers.map((id) => ({ id, life: 'up', paused: false, isolated: false }) as const);
    const clients = state.opened?.nodes.filter(({ isSource }) => isSource) ?? [];
    const sides = clients.map(({ id }) => {
      const beyond = outOfReach(nodes, faults, id);
      return [id, servers.filter((server) => !beyond.includes(server))] as const;
    });
    const kinds = new Set(sides.map(([, reached]) => reached.join()));
    return kinds.size > 1 && !kinds.has('') ? JSON.stringify(sides) : '';
  });
  return useMemo(() => (text === '' ? null : new Map(JSON.parse(text) as [string, string[]][])), [text]);
}
