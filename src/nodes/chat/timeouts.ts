/** How long each node waits for an answer. A caller waits longer than those behind it, so it learns why they failed. */

export const TIMEOUTS_MS = { store: 500, server: 800, gateway: 1200, handshake: 4000 };
