/** Why requests wait for a shard. */
import type { Wait, WaitContext } from '../display/index';
import { waitForAbsent } from '../display/waits';
import { asksDirectory } from './shard-router/requests';
import type { RouterState } from './shard-router/state';
import type { ShardState } from './shard/state';

export function whyRouterWaits(
  context: WaitContext<RouterState, { readonly directory: string }>,
): Wait | null {
  const { state, params } = context;
  const wait = (reason: string, says: string, ids: readonly string[]): Wait | null =>
    waitForAbsent(context, ids, { reason, of: 'requests', says });
  const owners = state.map?.ranges.map(({ owner }) => owner) ?? [];
  const directories = asksDirectory(params, state) ? [params.directory] : [];
  return (
    wait('directoryAbsent', 'every request begins with a lookup in', directories) ??
    wait('shardAbsent', 'no other shard has the keys of', owners)
  );
}

/** A move closes its keys only for a moment, unless nobody completes it. */
export function whyShardWaits(context: WaitContext<ShardState, { readonly planner: string }>): Wait | null {
  const { state, params } = context;
  if (!state.durable.leaving?.closed) return null;
  const says = 'keys that move stay closed until the decision of';
  return waitForAbsent(context, [params.planner], { reason: 'moveUndecided', of: 'requests', says });
}
