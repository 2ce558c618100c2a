/** The inside of the users of a region: a dot for each, by the region whose address it has. */
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Crowd, CrowdPart } from '../../serving/insides/crowd';
import { REGION_USERS } from '../kinds';
import type { RegionUsersState } from './index';

type Users = Seen<RegionUsersState, { near: string }>;

function addresses({ state, world, params }: Users): Crowd {
  const parts = [...new Set([params.near, ...state.addresses.toSorted()])].flatMap((id): CrowdPart[] => {
    const count = state.addresses.filter((one) => one === id).length;
    const region = world.nodes.find((node) => node.id === id);
    if (!region) return [];
    if (!region.up)
      return [{ state: 'harmed', count, says: [`still call ${id}, which is lost`, `still call ${id}`] }];
    return [{ state: id === params.near ? 'calm' : 'reached', count, says: [`call ${id}`] }];
  });
  return { is: 'crowd', noun: 'users', size: state.addresses.length, form: 'spreads', parts };
}

export const inside = defineInside<RegionUsersState, Users['params']>({
  kind: REGION_USERS,
  head: ({ rate }) => {
    const failed = Math.round(
      rate('requests.timedOut') + rate('requests.failed') + rate('requests.rejected'),
    );
    return { said: { value: failed, says: 'fail/s', stress: failed > 0 ? 'hurts' : 'calm' } };
  },
  parts: { addresses },
});
