/** The node kinds that a fix can add to a system. Hosts that load kinds on demand must load these first. */
const KINDS = 'service cache queue replica replica-router failover-witness shard shard-router shard-planner';

export const FIX_KINDS = { nodes: KINDS.split(' ').map((kind) => ({ kind })) };
