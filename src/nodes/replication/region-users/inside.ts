/** The inside of users: for each region a field, with a dot for each user who has its address. */
import { stateOf } from '../../../kernel/kinds';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Crowd } from '../../serving/insides/crowd';
import { NO_NUMBER } from '../../serving/insides/log';
import { REGION_USERS } from '../kinds';
import { usersAt } from './addresses';
import type { RegionUsersState } from './index';

type Users = Seen<RegionUsersState, { regions: string }>;

function addresses({ members, named, params }: Users): Crowd[] {
  const size = members.flatMap((node) => stateOf(node, REGION_USERS)?.addresses ?? []).length;
  return named(params.regions).map(({ id, up }) => {
    const count = usersAt(members, id);
    const isHarmed = !up && count > 0;
    const says = isHarmed ? [`still call ${id}, and fail`, `still call ${id}`, `at ${id}`] : [`call ${id}`];
    const state = isHarmed ? 'harmed' : 'reached';
    return { is: 'crowd', noun: 'users', size, form: 'spreads', parts: [{ state, count, says }] };
  });
}

export const inside = defineInside<RegionUsersState, Users['params']>({
  kind: REGION_USERS,
  head: () => ({ said: NO_NUMBER }),
  parts: { addresses },
});
