import { defineInvariant, type SeenWorld } from '../../../kernel/index';
import type { Picture } from '../../display/index';
import type { Vote } from '../../../patterns/paxos/index';
import { blame, blames, createTrail, mark, type Trail } from '../../toolkit/checks/trail';
import { userEntriesOf } from '../../toolkit/user-entries';
import type { Board } from '../../display/view';
import { ballotText, valueText } from '../words';
import { createBallots, note, pinnedSlot, type Ballots } from './support/ballots';
import { drawBoard } from './support/board';
import { chosenIn, countVote, pollOf, serversIn } from './support/tally';

interface Memo {
  clusters: Map<string, Ballots>;
  broken: string;
  trail: Trail;
}

function onChosen(memo: Memo, ballots: Ballots, vote: Vote, world: SeenWorld): void {
  const { slot } = vote;
  ballots.decidedUs = world.nowUs;
  const first = chosenIn(ballots.tally, slot) ?? vote;
  const differs = first.value.name !== vote.value.name;
  const areWrites = [first, vote].every(({ value }) => value.command?.operation.kind === 'write');
  if (differs && !ballots.hasRivalWrites && (areWrites || ballots.brokenSlot === 0)) {
    ballots.brokenSlot = slot;
    ballots.hasRivalWrites = areWrites;
  }
  if (differs && memo.broken === '') {
    const [a, b] = [first, vote].map(({ value, ballot }) => `“${valueText(value)}” in ${ballotText(ballot)}`);
    memo.broken = `Two values were chosen for slot ${slot}: ${a}, and ${b}.`;
    blame(memo.trail, world, slot);
  }
  mark(memo.trail, world, slot);
}

function keepUserPoll({ tally, userPolls }: Ballots, vote: Vote, world: SeenWorld): void {
  const entry = userEntriesOf(world).find(({ session }) => session === vote.value.command?.session);
  if (!entry) return;
  const { voters, forgotten } = pollOf(tally, vote);
  userPolls.set(entry.session, {
    proposal: vote,
    voters: [...voters],
    forgotten: [...forgotten],
    boundBy: null,
  });
}

const picture: Picture<Board, Memo> = {
  name: 'board',
  draw: ({ clusters }) => {
    const first = [...clusters.values()].at(0);
    return first ? drawBoard(first) : null;
  },
};

/** This holds because each later ballot hears of a chosen value from at least one of its voters, and takes it over. */
export const invariant = defineInvariant<Memo>({
  id: 'paxos-one-value',
  title: 'One value is chosen for each slot',
  explain: 'All ballots that get a quorum of votes for a slot have the same value.',
  on: ['state'],
  init: () => ({ clusters: new Map<string, Ballots>(), trail: createTrail() }),
  check: (memo, world, only) => {
    for (const [group, server] of serversIn(world, only)) {
      const ballots = memo.clusters.get(group) ?? createBallots(server);
      memo.clusters.set(group, ballots);
      ballots.promised.set(server.id, server.durable.promised);
      for (const news of server.news) {
        if (news.type !== 'voted') note(ballots, server.id, news);
        else if (countVote(ballots.tally, server.id, news.vote, pinnedSlot(ballots)))
          onChosen(memo, ballots, news.vote, world);
        if (news.type === 'voted') keepUserPoll(ballots, news.vote, world);
      }
    }
  },
  blames,
  picture,
  holds: ({ clusters }) => {
    const count = [...clusters.values()].reduce((sum, { tally }) => sum + tally.chosen.length, 0);
    return `Slots with a chosen value: ${count}. Each has one.`;
  },
});
