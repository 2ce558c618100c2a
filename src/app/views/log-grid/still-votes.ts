/** Draws the votes below the logs in a still image: a circle for each voter, and a line at the quorum. Pure. */
import type { ElectionPicture } from '../../../nodes/serving/view';
import { disc, text, type Mark } from '../../diagram/widgets/marks';
import { fitText } from '../../diagram/widgets/text';
import { sentenceMarks, polyline, type StillPart } from '../../diagram/still/part';
import { epochInk } from '../../../ui/epochs';
import type { NodeLogConflict } from '../cluster/use-log-conflicts';
import { splitTallies } from './vote-lines';
import { conflictSides, type Tally } from './conflicts';
import type { NodeLog } from './logs';

const ROW = 36;
const SEAT = { radius: 12, pitch: 27 };
const QUORUM_GAP = 8;

function seatMarks({ seats, voters, needs, epoch }: Tally, left: number, y: number): Mark[] {
  return Array.from({ length: voters }, (_, i): Mark[] => {
    const at = { x: left + (i + 0.5) * SEAT.pitch + (needs !== null && i >= needs ? QUORUM_GAP : 0), y };
    const seat = seats.filter(({ state }) => state === 'counted').at(i);
    const x = at.x + (SEAT.pitch + QUORUM_GAP) / 2;
    return [
      disc(at, SEAT.radius, seat ? { fill: epochInk(epoch) } : { stroke: 'link', thick: 1 }),
      ...(seat ? [text(seat.id, at, { size: 12, ink: 'on-acc', isBold: true, align: 'middle' })] : []),
      ...(i + 1 === needs ? [polyline([x, y - 15, x, y + 15], { stroke: 'ink', thick: 2 })] : []),
    ];
  }).flat();
}

/** The commits of two conflicting leaders, with the client that each acknowledged, or else the latest election. */
function talliesIn(
  election: ElectionPicture,
  logs: readonly NodeLog[],
  clashes: readonly NodeLogConflict[],
): Tally[] {
  const sides = conflictSides(logs, clashes, election.counts.at(0)?.needs ?? null);
  if (sides.length === 0)
    return splitTallies(election, null, false).shown.map((count) => ({ ...count, epoch: election.epoch }));
  return sides.map((side) => {
    const told = clashes.find(({ id }) => id === side.candidate)?.told;
    return { ...side, says: [side.says[0], told ? `and told ${told.client} so` : ''] };
  });
}

/** @returns marks relative to the origin, with their total height */
export function votesPart(
  election: ElectionPicture,
  logs: readonly NodeLog[],
  clashes: readonly NodeLogConflict[],
  width: number,
): StillPart & { height: number } {
  const tallies = talliesIn(election, logs, clashes);
  const seatsWidth = Math.max(0, ...tallies.map(({ voters }) => voters)) * SEAT.pitch + QUORUM_GAP;
  const left = Math.min(190, width - seatsWidth);
  const rows = tallies.flatMap((tally, i) => {
    const [y, [first, second]] = [(i + 0.5) * ROW, tally.says];
    return [
      ...fitText([`${tally.candidate} ${first}`], { x: 0, y: y - 7 }, left - 4, { ink: 'ink', isBold: true }),
      ...fitText([second], { x: 0, y: y + 8 }, left - 4, { size: 12 }),
      ...seatMarks(tally, left, y),
    ];
  });
  const { says, isAlarm } = election.note;
  const type = { size: 12, isBold: isAlarm, ink: isAlarm ? 'warn' : 'ink2' } as const;
  const [note, height] = sentenceMarks(says, { x: 0, y: tallies.length * ROW + 2 }, width, type);
  return {
    marks: [...rows, ...note],
    height,
    says: tallies.map((tally) => `${tally.candidate} ${tally.says.join(' ')}`),
  };
}
