/**
 * The board of ballots by acceptors. It shows the newest slots, and under them all ballots of the last contested one.
 * Rows outlast the roles that the header shows, so they tell what a server did, in the past tense.
 */
import { isHigher, isSame, type Ballot, type Value } from '../../../../patterns/paxos/index';
import { shortCommand } from '../../../toolkit/commands';
import { counted } from '../../../wording/phrases';
import type { BoardFrame, BoardLook, BoardPicture, BoardRow } from '../../../display/view';
import { slotsText, valueText } from '../../words';
import { askingOf, pinnedSlot, type Asking, type Ballots } from './ballots';
import { chosenIn, type Poll } from './tally';

/** A contested slot, or the election of a new leader, may have one more. */
const ROWS = 3;
/** So many of the newest slots have a row ready for somebody who steps. */
const OLDER = 16;

const LOOKS: Readonly<Record<string, BoardLook>> = {
  v: { shape: 'tick', says: 'vote for the value', word: 'voted' },
  p: { shape: 'bar', tone: 'muted', says: 'promise: no vote in a lower ballot', word: 'promised' },
  h: { shape: 'hatch', says: 'preempted by a higher ballot' },
};
/** The key has these only while a row does. */
const RARE: Readonly<Record<string, BoardLook>> = {
  r: { shape: 'bar', says: 'promise that reports a prior vote', word: 'I had voted' },
  n: { shape: 'bar', tone: 'muted', says: 'promise without a prior vote', word: 'no prior vote' },
  V: { shape: 'cross', tone: 'bad', says: 'forgotten vote', word: 'forgot vote' },
  P: { shape: 'bar', tone: 'bad', says: 'forgotten promise', word: 'forgot it' },
};

/** A ballot in one slot. It has no poll before its proposal, and no asking in its later slots. */
interface Line {
  slot: number;
  ballot: Ballot;
  poll?: Poll;
  asking?: Asking;
  /** The line is the election of a new leader, which then made this proposal. */
  won?: Poll;
}

/** A write is shown as `x=57`, so that its value is not taken for the number of a slot. */
function cellText(value: Value): string {
  const operation = value.command?.operation;
  return operation && operation.kind !== 'cas' ? shortCommand(operation) : valueText(value);
}

export function drawBoard(ballots: Ballots): BoardPicture {
  const lines = withElection(ballots, linesOf(ballots));
  const rows = lines.map((line) =>
    line.won ? electionRow(ballots, line, line.won) : rowOf(ballots, line, lines),
  );
  const rare = Object.entries(RARE).filter(([letter]) =>
    rows.some(({ marks }) => marks.join().includes(letter)),
  );
  const { members, tally } = ballots;
  const isUnsafe = tally.quorum + ballots.promiseQuorum <= members.length;
  return {
    frame: {
      title: 'Votes for the slots of the log',
      note: `A value is chosen when ${tally.quorum} of the ${counted(members.length, 'server')} vote for it${isUnsafe ? ', and a new leader may ask none of them' : ''}.`,
      isUnsafe,
      quorums: [
        { size: ballots.promiseQuorum, says: counted(ballots.promiseQuorum, 'promise') },
        { size: tally.quorum, says: counted(tally.quorum, 'vote') },
      ],
      verdict: verdictOf(ballots, lines),
      decidedUs: ballots.decidedUs,
      rowsAre: 'ballot',
      valuesAre: 'proposes',
      columns: [...members],
      looks: { ...LOOKS, ...Object.fromEntries(rare) },
      leastRows: ROWS,
    },
    rows,
    older: [...olderLines(ballots, lines), ...userLines(ballots)].map((line) => rowOf(ballots, line, [line])),
  };
}

function verdictOf(
  { tally, brokenSlot, promiseQuorum }: Ballots,
  lines: readonly Line[],
): BoardFrame['verdict'] {
  if (brokenSlot > 0) {
    const polls = (tally.polls.get(brokenSlot) ?? []).filter(({ voters }) => voters.length >= tally.quorum);
    const voters = polls.flatMap((poll) => poll.voters);
    const why = new Set(voters).size === voters.length ? ' No server voted on both.' : '';
    const values = [...new Set(polls.map(({ proposal }) => cellText(proposal.value)))];
    return { text: `Slot ${brokenSlot} got two values: ${values.join(' and ')}.${why}`, tone: 'bad' };
  }
  const { ballot, poll, asking } = lines.at(0) ?? {};
  const has = asking?.promisers.length ?? 0;
  if (ballot && !poll && has < promiseQuorum)
    return {
      text: `${ballot.by} got only ${counted(has, 'promise')}, and a leader needs ${promiseQuorum}.`,
      tone: 'warn',
    };
  const bound = lines.find((line) => line.poll?.boundBy);
  if (!bound) {
    const { ballot: own } = lines.find(({ won }) => won && !won.boundBy) ?? {};
    return (
      own && {
        text: `${own.by} heard of no prior vote when it was elected, so it was free to propose.`,
        tone: 'good',
      }
    );
  }
  const text = `${bound.ballot.by} heard of a vote in slot ${bound.slot} when it was elected, and kept its value.`;
  return { text, tone: 'good' };
}

function olderLines(ballots: Ballots, shown: readonly Line[]): Line[] {
  const slots = Array.from({ length: Math.min(OLDER, ballots.newestSlot) }, (_, i) => ballots.newestSlot - i);
  return slots
    .flatMap((slot) => (shown.some((line) => line.slot === slot) ? [] : linesIn(ballots, slot).slice(0, 1)))
    .filter(({ poll }) => !ballots.userPolls.has(poll?.proposal.value.command?.session ?? ''));
}

/** The user's own proposals, whose polls may be long gone from the tally. */
function userLines({ userPolls }: Ballots): Line[] {
  return [...userPolls.values()].map((poll) => ({
    slot: poll.proposal.slot,
    ballot: poll.proposal.ballot,
    poll,
  }));
}

function linesIn(ballots: Ballots, slot: number): Line[] {
  const polls = ballots.tally.polls.get(slot) ?? [];
  const lines: Line[] = polls.map((poll) => {
    const { ballot } = poll.proposal;
    const asking = askingOf(ballots, ballot);
    return { slot, ballot, poll, asking: asking?.slot === slot ? asking : undefined };
  });
  // An election that a higher ballot has overtaken leaves no trace in the log, unless it was for a value.
  const isOver = ({ ballot, wanted }: Asking): boolean =>
    wanted === '' && polls.some(({ proposal }) => isHigher(proposal.ballot, ballot));
  for (const asking of ballots.askings)
    if (asking.slot === slot && !asking.hasProposed && !isOver(asking))
      lines.push({ slot, ballot: asking.ballot, asking });
  return lines.sort((a, b) => (isHigher(a.ballot, b.ballot) ? -1 : 1));
}

function linesOf(ballots: Ballots): Line[] {
  const { tally, newestSlot } = ballots;
  const pinned = pinnedSlot(ballots);
  const contest = linesIn(ballots, pinned);
  // An old slot that nobody has contested tells nothing, unless it holds the first proposal after an election.
  const isUncontested = contest.length === 1 && contest[0].poll !== undefined;
  const isPlain = isUncontested && pinned <= newestSlot - ROWS && !electionOf(ballots, contest[0].ballot);
  // Once the log has moved on, a candidate that cannot win takes only one row, for its latest ballot.
  const isLeftBehind = pinned <= newestSlot - ROWS && ballots.brokenSlot === 0;
  const isFutile = isLeftBehind && contest.at(0)?.asking?.wanted === '' && !contest[0].poll;
  const all = isPlain ? [] : isFutile ? contest.slice(0, 1) : contest;
  const isChosen = (poll?: Poll): boolean => poll !== undefined && poll.voters.length >= tally.quorum;
  // When there are too many, the chosen ones stay, then those whose vote binds another, then the highest.
  const weight = ({ poll, ballot }: Line): number =>
    2 * Number(isChosen(poll)) +
    Number(all.slice(0, 2).some(({ poll: other }) => other?.boundBy && isSame(other.boundBy.ballot, ballot)));
  const kept = [...all.slice(0, 1), ...all.slice(1).sort((a, b) => weight(b) - weight(a))];
  kept.length = Math.min(kept.length, isLeftBehind ? ROWS - 1 : newestSlot > pinned ? ROWS : ROWS + 1);
  const newest: Line[] = [];
  for (let slot = newestSlot; slot > Math.max(0, newestSlot - ROWS); slot--)
    if (slot !== pinned && newest.length + kept.length < ROWS) {
      const lines = linesIn(ballots, slot);
      const line = lines.find(({ poll }) => isChosen(poll)) ?? lines.at(0);
      if (line) newest.push(line);
    }
  // A ballot that still asks for promises is the newest thing.
  const asks = (line: Line): number => Number(line === all[0] && !line.poll);
  return [...newest, ...all.filter((line) => kept.includes(line))].sort(
    (a, b) => asks(b) - asks(a) || b.slot - a.slot,
  );
}

/** Phase 1 of a ballot, if it was the election of a leader that has followed another. */
function electionOf(ballots: Ballots, ballot: Ballot): Asking | undefined {
  const asking = askingOf(ballots, ballot);
  const hasPredecessor = ballots.askings.some((one) => one.hasProposed && isHigher(ballot, one.ballot));
  return asking?.wanted === '' && hasPredecessor ? asking : undefined;
}

/** Adds the election of the newest leader, between its proposals and those of lower ballots. */
function withElection(ballots: Ballots, lines: readonly Line[]): readonly Line[] {
  const top = linesIn(ballots, pinnedSlot(ballots)).at(0);
  const asking = top && electionOf(ballots, top.ballot);
  if (!top?.poll || !asking || lines.length > ROWS) return lines;
  const { slot, ballot, poll: won } = top;
  const place = 1 + lines.findLastIndex((line) => isSame(line.ballot, ballot));
  return lines
    .map((line) => (line.asking === asking ? { ...line, asking: undefined } : line))
    .toSpliced(place, 0, { slot, ballot, asking, won });
}

/** Phase 1 of a new leader: who promised, and who of them reported the vote that binds its proposal. */
function electionRow(
  { members, tally, promiseQuorum }: Ballots,
  { slot, ballot, asking }: Line,
  won: Poll,
): BoardRow {
  const { promisers = [], forgotten = [] } = asking ?? {};
  const polls = tally.polls.get(slot) ?? [];
  const old = polls.find(({ proposal }) => won.boundBy && isSame(proposal.ballot, won.boundBy.ballot));
  const letterOf = (id: string): string => {
    if (!promisers.includes(id)) return ' ';
    if (forgotten.includes(id)) return 'P';
    if (old?.voters.includes(id) && !old.forgotten.includes(id)) return 'r';
    return polls.some(({ proposal, voters }) => isHigher(ballot, proposal.ballot) && voters.includes(id))
      ? 'p'
      : 'n';
  };
  const { value } = won.proposal;
  const [remark, text] = [`${ballot.by} asked for prior votes`, cellText(value)];
  return {
    name: String(ballot.round),
    of: slotsText(slot),
    by: `by ${ballot.by}`,
    words: { r: `I voted ${text}|had ${text}|${text}` },
    feeds: won.boundBy ? 'r' : 'n',
    colours: members.map(() => colourOf(polls, value.name)),
    remark,
    inFull: { name: 'election', by: `ballot ${ballot.round} by ${ballot.by}`, remark },
    marks: [members.map(letterOf).join('')],
    framed: [],
    edge: { text: 'elected', detail: `${promisers.length} promised, ${promiseQuorum} needed`, tone: 'calm' },
  };
}

/** Each value of a slot has a colour of its own. */
function colourOf(polls: readonly Poll[], name: string): number {
  return 1 + [...new Set([...polls.map(({ proposal }) => proposal.value.name), name])].indexOf(name);
}

function rowOf(ballots: Ballots, line: Line, lines: readonly Line[]): BoardRow {
  const { members, promised, tally } = ballots;
  const { slot, ballot, poll, asking } = line;
  const layer = (letterOf: (id: string) => string): string => members.map(letterOf).join('');
  const marked = (letter: string, ids: readonly string[] = [], forgotten: readonly string[] = []): string =>
    layer((id) => (forgotten.includes(id) ? letter.toUpperCase() : ids.includes(id) ? letter : ' '));
  const { value } = poll?.proposal ?? {};
  const wanted = asking && asking.wanted !== '' && asking.wanted !== value?.name ? asking.wanted : '';
  const { voter = '', ballot: binding } = poll?.boundBy ?? {};
  const bindingRow = lines.findIndex(
    (one) => binding && one.poll && one.slot === slot && isSame(one.ballot, binding),
  );
  const isOld = slot <= ballots.newestSlot - ROWS && wanted === '' && !binding;
  const why = wanted === '' ? (binding ? ', adopted' : '') : `, wanted ${wanted}`;
  return {
    name: String(ballot.round),
    of: slotsText(slot),
    session: value?.command?.session,
    by: `by ${ballot.by}`,
    values: value
      ? [{ text: cellText(value), colour: colourOf(tally.polls.get(slot) ?? [], value.name) }]
      : [],
    remark: `slot ${slot}${why}${isOld ? ', long ago' : ''}`,
    inFull: {
      name: poll || wanted !== '' ? slotsText(slot) : 'election',
      by: `ballot ${ballot.round} by ${ballot.by}`,
      remark:
        poll || wanted !== ''
          ? why.slice(2) || (isOld ? 'an old slot' : undefined)
          : `${ballot.by} ran for leader`,
    },
    marks: [
      layer((id) => (isHigher(promised.get(id) ?? ballot, ballot) ? 'h' : ' ')),
      marked('p', asking?.promisers, asking?.forgotten),
      marked('v', poll?.voters, poll?.forgotten),
    ],
    framed: poll && poll.voters.length >= tally.quorum ? poll.voters.map((id) => members.indexOf(id)) : [],
    edge: edgeOf(ballots, line, lines),
    ...(bindingRow >= 0 && { boundBy: { row: bindingRow, column: members.indexOf(voter) } }),
  };
}

function edgeOf(
  { tally, members, promiseQuorum, brokenSlot }: Ballots,
  { slot, ballot, poll, asking }: Line,
  lines: readonly Line[],
): BoardRow['edge'] {
  if (!poll) {
    const count = asking?.promisers.length ?? 0;
    const winner = lines.find((one) => one.poll && isHigher(one.ballot, ballot))?.ballot;
    if (winner) {
      const isTie = winner.round === ballot.round;
      const detail = isTie ? `a tie: ${winner.by} wins by its id` : `ballot ${winner.round} is higher`;
      return { text: 'preempted', detail, tone: 'muted' };
    }
    const detail = count < promiseQuorum ? `needs ${promiseQuorum}` : 'no votes';
    return { text: `${count} promised`, detail, tone: count < promiseQuorum ? 'warn' : 'muted' };
  }
  const count = poll.voters.length;
  const voted = { text: `${count} voted`, detail: `needs ${tally.quorum}` };
  if (count < tally.quorum) return { ...voted, tone: 'calm' };
  if (chosenIn(tally, slot)?.value.name !== poll.proposal.value.name)
    return { text: 'chosen too', detail: 'a second value', tone: 'bad' };
  return {
    text: 'chosen',
    detail: `${count} of ${members.length} voted`,
    tone: slot === brokenSlot ? 'bad' : 'good',
    ...(slot !== brokenSlot && lines.some((one) => one.slot !== slot) && { whileFast: voted }),
  };
}
