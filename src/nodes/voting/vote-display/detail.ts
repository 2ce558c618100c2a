/** The detail view of a display: the result as a viewer sees it, and whether it is up to date or final. */
import { diskOf, stateOf } from '../../../kernel/index';
import { OPTIONS } from '../../../patterns/tally/index';
import { defineDetail, type Seen } from '../../display/details/contract';
import type { Screen, ScreenItem } from '../../display/details/screen';
import { PRESENT_SEC } from '../../display/details/sent';
import { grouped } from '../../wording/phrases';
import { TALLY_STORE, VOTE_DISPLAY, VOTE_INTAKE, VOTE_TALLY } from '../kinds';
import { talliesOf } from '../observing';
import type { DisplayState } from './state';
import { shownVotes, statusOf } from './status';

function verdictOf({ state, world, count, secondUs }: Seen<DisplayState>): Screen['verdict'] {
  const { text, tone } = statusOf(state);
  if (tone === 'good') return { text: 'Final result.', stress: 'calm' };
  // The phone has room only for the reason, which is the last part of the status.
  const reason = text.replace(/.* · /, '');
  if (tone === 'warn') return { text: `${reason[0].toUpperCase()}${reason.slice(1)}.`, stress: 'warns' };
  const waiting = world.nodes
    .flatMap((node) => stateOf(node, TALLY_STORE)?.waiting ?? [])
    .reduce((a, b) => a + b, 0);
  // What one tally counts in a second is always under way.
  const usual = Number(world.nodes.find(({ kind }) => kind === VOTE_TALLY)?.params.votesPerSec ?? 0);
  if (waiting > usual) return { text: `${grouped(waiting)} votes behind.`, stress: 'hurts' };
  const isCounting = world.nodes.some(
    ({ id, kind }) => kind === VOTE_TALLY && count(`${id}.counted`, PRESENT_SEC * secondUs) > 0,
  );
  return isCounting ? { text: 'Updates live.', stress: 'calm' } : { text: 'No new votes.', stress: 'warns' };
}

/** A tally knows only its own voters. Split by option, a voter who changes sides counts in two partitions. */
function votersTwice({ world: { nodes } }: Seen<DisplayState>): number {
  if (!nodes.some(({ kind, params }) => kind === VOTE_INTAKE && params.partitionBy === 'option')) return 0;
  const [first, twice] = [new Map<number, number>(), new Set<number>()];
  for (const node of nodes)
    for (const { partition, tally } of talliesOf(node))
      for (const voters of [tally.voters, diskOf(node, VOTE_TALLY)?.get(partition)?.snapshot.voters])
        for (const voter of voters?.keys() ?? []) {
          if ((first.get(voter) ?? partition) === partition) first.set(voter, partition);
          else twice.add(voter);
        }
  return twice.size;
}

function result(seen: Seen<DisplayState>): Screen {
  const items = shownVotes(seen.state).map((votes, id): ScreenItem => ({
    id,
    form: 'row',
    text: `Option ${OPTIONS[id]}`,
    end: grouped(votes),
  }));
  const twice = votersTwice(seen);
  if (twice > 0)
    items.push({
      id: 'twice',
      form: 'row',
      text: `${grouped(twice)} counted twice`,
      state: 'harm',
    });
  const verdict = verdictOf(seen);
  return { is: 'screen', title: 'Live result', of: '', who: 'one of the viewers', items, verdict };
}

export const detail = defineDetail<DisplayState, unknown>({ kind: VOTE_DISPLAY, parts: { result } });
