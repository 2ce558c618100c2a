import { mix32 as hash32 } from '../../kernel/shared/hash';
import type { Pool } from './pool';

/** Each client always uses the same server: rendezvous hashing, Thaler and Ravishankar 1998. */
export type IpHash = {
  strategy: 'ipHash';
};

/**
 * [LB16] Sticky by rendezvous hashing: a client goes to the server with the highest hash of client and server.
 * @shown picks the server of client {client} by its hash
 * @value server, best: {pool.ids[$] ?? 'none (-1)'}
 * @value score, highest: {$ < 0 ? 'none (-1)' : $}
 * @decides best = server
 */
// prettier-ignore
export function pickRendezvous(pool: Pool, client: number): number {
  const clientHash = hash32(client);
  let best = -1;
  let highest = -1;
  for (let i = 0; i < pool.eligibleCount; i++) {
    const server = pool.eligibleServers[i];
    // A score from 0 to 1. It does not depend on the other servers,
    // so when a server leaves, only its own clients move.
    const score = hash32(clientHash ^ pool.idHashes[server]) / 2 ** 32;
    if (score > highest) best = server;
    highest = Math.max(highest, score);
  }
  return best;
}

/** A deliberate mistake, the sticky session of textbooks: hash modulo the number of usable servers. */
export type ModuloHash = {
  strategy: 'moduloHash';
};

/**
 * [LB17] Sticky by modulo: the client's hash modulo the number of eligible servers.
 * @shown picks the server of client {client} by modulo
 * @value eligibleServers: {pool.ids[$]}
 * @decides clientHash % eligibleCount
 */
// prettier-ignore
export function pickModuloHash(pool: Pool, client: number): number {
  const { eligibleServers, eligibleCount } = pool;
  const clientHash = hash32(client);
  // When one server leaves, the divisor changes, and most
  // clients of the other servers move too.
  const index = clientHash % eligibleCount;
  return eligibleServers[index];
}
