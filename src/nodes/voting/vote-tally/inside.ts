/** The inside of a tally: the votes that wait in its partitions, in front of the door at which it counts them. */
import { diskOf, stateOf } from '../../../kernel/kinds';
import { OPTIONS, partitionFor } from '../../../patterns/tally/index';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Crowd } from '../../serving/insides/crowd';
import { grouped, listed } from '../../serving/phrases';
import { TALLY_STORE, VOTE_INTAKE, VOTE_TALLY } from '../kinds';
import type { TallyContext, TallyState } from './counting';

type Tally = Seen<TallyState, TallyContext['params']>;

/** The field has room for the votes of so many seconds of counting. */
const ROOM_SEC = 15;

/** The store measures what waits, so card, chart and line have one number. */
function waiting({ state, params, world, rate }: Tally): Crowd {
  const store = world.nodes.flatMap((node) => stateOf(node, TALLY_STORE) ?? []).at(0);
  const count = [...state.readings.keys()].reduce(
    (sum, partition) => sum + (store?.waiting.at(partition) ?? 0),
    0,
  );
  const isKnown = store !== undefined && store.waiting.length > 0;
  const says =
    count === 1 ? ['vote waits'] : ['votes wait in its partition of the log', 'votes wait', 'wait'];
  return {
    is: 'crowd',
    noun: 'votes',
    size: ROOM_SEC * params.votesPerSec,
    form: 'presses',
    parts: isKnown ? [{ state: count > params.votesPerSec ? 'harmed' : 'waits', count, says }] : [],
    door: { inPerSec: rate('counted'), refusedPerSec: 0, says: 'counted' },
    ...(state.readings.size === 0 && { off: 'no partition to count' }),
  };
}

function settingOf({ state, params, world }: Tally): string {
  const intake = world.nodes.find(({ kind }) => kind === VOTE_INTAKE);
  const partitions = intake && diskOf(intake, VOTE_INTAKE)?.partitions;
  const isOwn = (option: number): boolean =>
    state.readings.has(partitionFor({ voter: 0, option }, 'option', partitions ?? 1));
  const options = intake?.params.partitionBy === 'option' ? OPTIONS.filter((_, option) => isOwn(option)) : [];
  if (options.length > 0) return `gets all votes for ${listed(options)}`;
  return `counts up to ${grouped(params.votesPerSec)} votes a second`;
}

export const inside = defineInside<TallyState, Tally['params']>({
  kind: VOTE_TALLY,
  head: (seen) => ({
    setting: settingOf(seen),
    said: {
      value: Math.min(100, Math.round((100 * seen.rate('counted')) / seen.params.votesPerSec)),
      says: '% busy',
    },
  }),
  parts: { waiting },
});
