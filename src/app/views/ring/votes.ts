/** Positions the vote responses that candidates have received, each on the link to its voter. Pure. */
import { boxesOverlap, type Box } from '../../../drawing/geometry';
import type { Member } from '../cluster/members';
import { chord, LINK_GAP } from '../../../drawing/views/ring/layout';
import { touchesCircle, type RingViewLayout } from './view-layout';

export interface PlacedVote {
  candidate: string;
  voter: string;
  isYes: boolean;
  epoch: number;
  box: Box;
  /** There is space for "yes" or "no" beside the icon. */
  hasLabel: boolean;
}

const LABELLED_SIZE = { width: 60, height: 24 };
const ICON_SIZE = { width: 18, height: 18 };
/**
 * Positions to try, as fractions of the link from the candidate. With several candidates, a response stays near its
 * own.
 */
const MIDDLE_POSITIONS = [0.5, 0.4, 0.6, 0.3, 0.7];
const NEAR_POSITIONS = [0.2, 0.28, 0.12, 0.36, 0.05, 0.44, 0.5];

/** A response with no free position on its link is left out. The candidate's vote dots still count it. */
export function placeVotes(members: readonly Member[], { centres, nodeR }: RingViewLayout): PlacedVote[] {
  const candidates = members.filter(({ votes }) => votes.length > 0);
  const placed: PlacedVote[] = [];
  const isFree = (box: Box): boolean =>
    !placed.some((other) => boxesOverlap(box, other.box)) &&
    ![...centres.values()].some((centre) => touchesCircle(box, centre, nodeR + LINK_GAP - 4));
  const linkFractions = candidates.length > 1 ? NEAR_POSITIONS : MIDDLE_POSITIONS;
  const sizes = candidates.length > 2 ? [ICON_SIZE] : [LABELLED_SIZE, ICON_SIZE];
  for (const { id, epoch, votes } of candidates) {
    for (const { voter, vote } of votes) {
      const [candidateCentre, voterCentre] = [centres.get(id), centres.get(voter)];
      if (voter === id || vote === 'asked' || !candidateCentre || !voterCentre) continue;
      const { from, to } = chord(candidateCentre, voterCentre, nodeR);
      const boxAt = (size: typeof ICON_SIZE, fraction: number): Box => ({
        x: from.x + (to.x - from.x) * fraction - size.width / 2,
        y: from.y + (to.y - from.y) * fraction - size.height / 2,
        ...size,
      });
      const box = sizes
        .flatMap((size) => linkFractions.map((fraction) => boxAt(size, fraction)))
        .find(isFree);
      if (!box) continue;
      const hasLabel = box.width > ICON_SIZE.width;
      placed.push({ candidate: id, voter, isYes: vote === 'granted', epoch: epoch ?? 0, box, hasLabel });
    }
  }
  return placed;
}
