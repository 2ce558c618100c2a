import type { Opening } from '../../scenario/lab/types';

/** The replicas of the first key are in the middle, and each side of the lesson's partition is contiguous. */
const SERVERS = ['s4', 's1', 's5', 's3', 's2'];

/** Both clients and all servers, since any of them can coordinate a request or stand in for a replica. */
export function openingOf(shows?: readonly string[]): Opening {
  return {
    cards: ['c1', 'c2', ...SERVERS],
    columns: [2, SERVERS.length],
    opened: [{ id: 'c1', wide: 0.24, apart: 160, shows }, ...SERVERS.map((id) => ({ id, shows }))],
  };
}
