/** Counts the votes of one partition of a log, and adds the partitions up. Rules [TA1] … in `SPEC.md`. */
import { mix32 } from '../../kernel/shared/hash';

export const OPTIONS = ['A', 'B', 'C', 'D'] as const;

/** The record that ends a partition. All other records are votes. */
export const CLOSE_MARK = -1;

function isCloseMarker(record: number): boolean {
  return record === CLOSE_MARK;
}

export type Vote = { voter: number; option: number };

export function recordOf({ voter, option }: Vote): number {
  return voter * OPTIONS.length + option;
}

export function voteOf(record: number): Vote {
  return { voter: Math.floor(record / OPTIONS.length), option: record % OPTIONS.length };
}

/**
 * [TA1] The key of a vote chooses its partition, and so the one tally that counts it.
 * @shown chooses the partition for the vote of voter {vote.voter}
 * @value option: {OPTIONS[$]} ({$})
 * @value partitionFor: partition {$}
 * @decides key === 'option'
 */
// prettier-ignore
export function partitionFor(
  vote: Vote, key: 'voter' | 'option', partitions: number,
): number {
  // The favourite makes a hot partition, and two votes of one voter
  // can reach different tallies.
  if (key === 'option') return vote.option % partitions;

  // The load is even, and one tally sees all votes of a voter.
  return hashOf(vote.voter) % partitions;
}

function hashOf(voter: number): number {
  return mix32(voter + 1);
}

/** Which of the votes of one voter counts. */
export type CountedVote = 'first' | 'last';

export type Tally = {
  position: number;
  /** For each option: the votes that count, and those that give way to another vote of the same voter. */
  votes: number[];
  repeats: number[];
  /** Votes that were read after the close. */
  late: number;
  /** The option of each voter. A running tally has only those since its snapshot, so that saving stays cheap. */
  voters: Map<number, number>;
  isClosed: boolean;
};

export function noVotes(): number[] {
  return OPTIONS.map(() => 0);
}

export function emptyTally(): Tally {
  return { position: 0, votes: noVotes(), repeats: noVotes(), late: 0, voters: new Map(), isClosed: false };
}

/** The tally that goes on from a snapshot [TA4]. */
export function resume(snapshot: Tally): Tally {
  return { ...snapshot, votes: [...snapshot.votes], repeats: [...snapshot.repeats], voters: new Map() };
}

/**
 * [TA2] [TA3] Counts one vote for each voter, until the record that closes the poll.
 * @shown counts the record at offset {offset}
 * @value option, earlier, get: {OPTIONS[$]}
 * @value record: {isCloseMarker($) ? 'close marker' : 'voter ' + voteOf($).voter + ' for ' + OPTIONS[voteOf($).option]}
 * @value votes, repeats: {$} vote|votes
 * @decides countedVote === 'first' when true
 * @decides earlier === undefined
 */
// prettier-ignore
export function countRecord(
  tally: Tally, snapshot: Tally, offset: number, record: number,
  countedVote: CountedVote, // a voter's 'first' or 'last'
): 'counted' | 'repeat' | 'late' | 'close' {
  tally.position = offset + 1;
  if (isCloseMarker(record)) {
    tally.isClosed = true;
    return 'close';
  }
  if (tally.isClosed) {
    tally.late++;
    return 'late';
  }
  const { voter, option } = voteOf(record);
  // Voters from before the last checkpoint are in the snapshot.
  const earlier = tally.voters.get(voter) ?? snapshot.voters.get(voter);
  if (earlier !== undefined && countedVote === 'first') {
    tally.repeats[option]++;
    return 'repeat';
  }
  tally.voters.set(voter, option);
  tally.votes[option]++;
  if (earlier === undefined) return 'counted';
  tally.votes[earlier]--; // the voter has changed the vote
  tally.repeats[earlier]++;
  return 'repeat';
}

/** Saves counts, voters and position in one step [TA4]. */
export function save(tally: Tally, snapshot: Tally): void {
  saveCounts(tally, snapshot);
  for (const [voter, option] of tally.voters) snapshot.voters.set(voter, option);
  tally.voters.clear();
  snapshot.repeats = [...tally.repeats];
  snapshot.late = tally.late;
  snapshot.position = tally.position;
  snapshot.isClosed = tally.isClosed;
}

/** Alone this is a mistake: the saved counts then include votes beyond the saved position [TA5]. */
export function saveCounts({ votes }: Tally, snapshot: Tally): void {
  snapshot.votes = [...votes];
}

/** The sum for each option. */
export function addUp(counts: readonly (readonly number[])[]): number[] {
  return OPTIONS.map((_, option) => counts.reduce((sum, votes) => sum + votes[option], 0));
}

/** The partitions that have not passed the close, or not reported. The result is final without any [TA6]. */
export function stillOpen(reports: ReadonlyMap<number, { isClosed: boolean }>, partitions: number): number[] {
  return Array.from({ length: partitions }, (_, partition) => partition).filter(
    (partition) => reports.get(partition)?.isClosed !== true,
  );
}
