/** The words on and beside a ring. Pure. */
import type { ShownFace } from '../../../protocol/messages';
import { formatNumber } from '../../format';
import { sayVotes, type Member } from '../cluster/members';

/** The effect of a fault on a node that is up. */
export function faultOn(face: ShownFace | undefined): string {
  if (!face || face.life === 'down') return '';
  if (face.paused) return 'paused';
  if (face.isolated) return 'cut off';
  return face.slow > 1 ? `slow ×${formatNumber(face.slow)}` : '';
}

/** The state of the election, or what a term is when there is none. */
export function sayElection(members: readonly Member[]): string {
  const leaders = members.filter(({ mode }) => mode?.id === 'leader').length;
  if (leaders > 1)
    return 'The older one has not heard of the election. Without a majority it commits nothing.';
  if (leaders === 1) return 'Each election begins a new term, with a colour of its own.';
  const [first, ...others] = members.filter(({ votes }) => votes.length > 0);
  if (!first) return 'Nobody has asked for votes yet.';
  if (others.length > 0)
    return `${String(others.length + 1)} servers ask for votes. A leader needs a majority.`;
  return `${first.id} wants to lead: ${sayVotes(first)}.`;
}
