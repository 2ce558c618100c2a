/** What an observer of all nodes knows about a vote: for the view, the line and the promises. */
import { diskOf, stateOf, type Absence, type Picture, type SeenNode } from '../../kernel/index';
import type { PartitionLog } from '../../patterns/partitioned-log/index';
import { addUp, OPTIONS, type Tally } from '../../patterns/tally/index';
import { LOG_BROKER } from '../partitioned-log/kinds';
import { counted } from '../serving/phrases';
import { TALLY_STORE, VOTE_DISPLAY, VOTE_TALLY } from './kinds';
import { namesOf, total } from './reports';
import type { Status, Votes } from './shown';
import { shownVotes, statusOf } from './vote-display/status';
import type { IntakeState } from './vote-intake/state';

/** The copy of a partition with the most readable records, and the offset at which these end. */
export function readable(
  nodes: readonly SeenNode[],
  partition: number,
): { log: PartitionLog | null; end: number } {
  let best: ReturnType<typeof readable> = { log: null, end: 0 };
  for (const node of nodes) {
    const disk = diskOf(node, LOG_BROKER);
    const end = disk?.marks.at(partition) ?? 0;
    if (disk && end > best.end) best = { log: disk.logs[partition], end };
  }
  return best;
}

type Seen = { id: string; partition: number; tally: Tally; twice: number; isUp: boolean };

/** Of a node that is down, only the snapshots are left. */
export function talliesOf(node: SeenNode): Seen[] {
  const readings = stateOf(node, VOTE_TALLY)?.readings;
  return [...(diskOf(node, VOTE_TALLY) ?? [])].map(([partition, { snapshot, twice }]) => ({
    id: node.id,
    partition,
    tally: readings?.get(partition)?.tally ?? snapshot,
    twice,
    isUp: node.up,
  }));
}

/** So many votes are under way in a healthy system. */
const FEW = 10;

/** @param waiting as the store has measured it, so that view, chart and line have one number */
function progressOf(seen: Seen | undefined, waiting: number | undefined): Status {
  const wait = waiting === undefined ? 'backlog unknown' : counted(waiting, 'vote waits', 'votes wait');
  if (seen?.isUp !== true) return { text: wait, tone: 'bad' };
  if (seen.tally.isClosed) return { text: 'finished', tone: 'good' };
  return { text: wait, tone: (waiting ?? 0) > FEW ? 'warn' : 'calm' };
}

export const votesPicture: Picture<Votes, Pick<IntakeState, 'durable'>> = {
  name: 'tally',
  draw: ({ durable: { accepted, partitions, closedAtUs } }, _params, _ask, world) => {
    const nodes = world?.nodes.filter(({ present }) => present) ?? [];
    const tallies = nodes.flatMap(talliesOf);
    const display = nodes.flatMap((node) => stateOf(node, VOTE_DISPLAY) ?? []).at(0);
    const store = nodes.flatMap((node) => stateOf(node, TALLY_STORE) ?? []).at(0);
    const votes = addUp(tallies.map(({ tally }) => tally.votes));
    const repeats = addUp(tallies.map(({ tally }) => tally.repeats));
    const shown = display ? shownVotes(display) : addUp([]);
    const isSetBack = ({ partition, tally }: Seen): boolean =>
      total(display?.reports.get(partition)?.votes ?? []) > total(tally.votes);
    return {
      status: display ? statusOf(display) : { text: 'nothing', tone: 'bad' },
      options: OPTIONS.map((name, i) => ({
        name,
        accepted: accepted[i],
        repeats: repeats[i],
        counted: votes[i],
        shown: shown[i],
      })),
      isOpen: closedAtUs === null,
      partitions: Array.from({ length: partitions }, (_, partition) => {
        const seen = tallies.find((one) => one.partition === partition);
        return { tally: seen?.id ?? '', ...progressOf(seen, store?.waiting.at(partition)) };
      }),
      setBack: [...new Set(tallies.filter(isSetBack).map(({ id }) => id))],
      countedTwice: total(tallies.map(({ twice }) => twice)),
      leftOut: total(tallies.map(({ tally }) => tally.late)),
    };
  },
};

export function withoutTally({ gone }: Absence): string | null {
  const open = talliesOf(gone).filter(({ tally }) => !tally.isClosed);
  if (open.length === 0) return null;
  const names = namesOf(open.map(({ partition }) => partition));
  return `the votes in ${names} wait in the log. No other tally takes over, because only {${gone.id}} has their counts on its disk`;
}
