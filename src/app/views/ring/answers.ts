/** Positions the vote responses that candidates have received, each on the link to its voter. Pure. */
import type { Box } from '../../diagram/canvas/geometry';
import type { Member } from '../cluster/members';
import { chord, SOCKET } from './layout';
import { overlap, touches, type Stage } from './stage';

export interface PlacedAnswer {
  candidate: string;
  voter: string;
  isYes: boolean;
  epoch: number;
  box: Box;
  /** There is space for "yes" or "no" beside the icon. */
  hasWord: boolean;
}

const WITH_WORD = { width: 60, height: 24 };
const SIGN = { width: 18, height: 18 };
/**
 * Positions to try, as fractions of the link from the candidate. With several candidates, a response stays near its
 * own.
 */
const ALONE = [0.5, 0.4, 0.6, 0.3, 0.7];
const NEAR = [0.2, 0.28, 0.12, 0.36, 0.05, 0.44, 0.5];

/** A response with no free position on its link is left out. The candidate's vote dots still count it. */
export function placeAnswers(members: readonly Member[], { centres, nodeR }: Stage): PlacedAnswer[] {
  const candidates = members.filter(({ votes }) => votes.length > 0);
  const placed: PlacedAnswer[] = [];
  const isFree = (box: Box): boolean =>
    !placed.some((other) => overlap(box, other.box)) &&
    ![...centres.values()].some((centre) => touches(box, centre, nodeR + SOCKET - 4));
  const shares = candidates.length > 1 ? NEAR : ALONE;
  const sizes = candidates.length > 2 ? [SIGN] : [WITH_WORD, SIGN];
  for (const { id, epoch, votes } of candidates) {
    for (const { voter, vote } of votes) {
      const [own, theirs] = [centres.get(id), centres.get(voter)];
      if (voter === id || vote === 'asked' || !own || !theirs) continue;
      const { from, to } = chord(own, theirs, nodeR);
      const boxAt = (size: typeof SIGN, share: number): Box => ({
        x: from.x + (to.x - from.x) * share - size.width / 2,
        y: from.y + (to.y - from.y) * share - size.height / 2,
        ...size,
      });
      const box = sizes.flatMap((size) => shares.map((share) => boxAt(size, share))).find(isFree);
      if (!box) continue;
      const hasWord = box.width > SIGN.width;
      placed.push({ candidate: id, voter, isYes: vote === 'granted', epoch: epoch ?? 0, box, hasWord });
    }
  }
  return placed;
}
