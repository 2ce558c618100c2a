/** The kinds that a fix can add to a system, for hosts that load the code of kinds on demand. */
const KINDS = 'service cache queue replica replica-router failover-witness shard shard-router shard-planner';

export const FIX_KINDS = { nodes: KINDS.split(' ').map((kind) => ({ kind })) };
