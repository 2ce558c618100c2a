/** The inside of a display: the result as a viewer sees it, and the votes that it still lacks. */
import { stateOf } from '../../../kernel/index';
import { OPTIONS } from '../../../patterns/tally/index';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { grouped } from '../../serving/phrases';
import { TALLY_STORE, VOTE_DISPLAY, VOTE_TALLY } from '../kinds';
import type { DisplayState } from './state';
import { shownVotes } from './status';

function result({ state, world }: Seen<DisplayState>): Screen {
  const items = shownVotes(state).map((votes, id): ScreenItem => ({
    id,
    form: 'row',
    text: `Option ${OPTIONS[id]}`,
    end: grouped(votes),
  }));
  const waiting = world.nodes
    .flatMap((node) => stateOf(node, TALLY_STORE)?.waiting ?? [])
    .reduce((a, b) => a + b, 0);
  // What one tally counts in a second is always under way.
  const usual = Number(world.nodes.find(({ kind }) => kind === VOTE_TALLY)?.params.votesPerSec ?? 0);
  const verdict: Screen['verdict'] =
    waiting > usual
      ? { text: `Lacks ${grouped(waiting)} votes.`, stress: 'hurts' }
      : { text: 'Keeps up.', stress: 'calm' };
  return { is: 'screen', title: 'Live result', of: '', who: 'one of the viewers', items, verdict };
}

export const inside = defineInside<DisplayState, unknown>({ kind: VOTE_DISPLAY, parts: { result } });
