/** Why users send their requests to a region that cannot respond. */
import { stateOf } from '../../../kernel/index';
import type { Wait, WaitContext } from '../../display/index';
import { describeAbsent } from '../../display/waits';
import { NAME_SERVICE } from '../kinds';
import { isHealthy, isOffered } from '../name-service/record';
import type { RegionUsersState } from './state';

export function whyWaiting(context: WaitContext<RegionUsersState, { readonly names: string }>): Wait | null {
  const { state, params, nodes, reaches } = context;
  const lost = state.addresses.find((id) => id !== '' && !reaches(id));
  const names = nodes.find(({ id }) => id === params.names);
  if (lost === undefined || !names) return null;
  const wait = (reason: string, why: string): Wait => ({
    reason,
    of: 'requests',
    says: `users still go to {${lost}}${why}`,
  });
  const record = reaches(names.id) ? stateOf(names, NAME_SERVICE) : null;
  if (!record)
    return wait('dnsAbsent', `: a new address must come from ${describeAbsent(context, [names.id])}`);
  if (!isOffered(record, lost))
    return wait('addressCached', ', until the TTL of their cached address expires');
  return isHealthy(record, lost)
    ? wait('notDetectedYet', `, which {${names.id}} counts as healthy`)
    : wait('standbyNotReady', `: {${names.id}} fails over only when a standby is ready`);
}
