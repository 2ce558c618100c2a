/** The words on and beside a ring. Pure. */
import type { ShownFace } from '../../../protocol/messages';
import { formatNumber } from '../../../ui/format';

/** The effect of a fault on a node that is up. */
export function faultOn(face: ShownFace | undefined): string {
  if (!face || face.life === 'down') return '';
  if (face.paused) return 'paused';
  if (face.isolated) return 'cut off';
  return face.slow > 1 ? `slow ×${formatNumber(face.slow)}` : '';
}

/**
 * The clients in two words: those that wait while nobody leads or for too long, else their failures.
 * @param isOver the system is well again, so failures of the last seconds are no news
 * @param isStepping every open request counts as waiting
 */
export function sayClients(
  faces: readonly ShownFace[],
  { hasLeader, isOver, isStepping }: Record<'hasLeader' | 'isOver' | 'isStepping', boolean>,
): { says: string; tone: 'calm' | 'warn' | 'bad' } {
  const sum = (of: (face: ShownFace) => number | undefined): number =>
    faces.reduce((all, face) => all + (of(face) ?? 0), 0);
  const open = sum(({ meters }) => Number(meters.find(({ label }) => label === 'in progress')?.text ?? 0));
  const waiting = hasLeader && !isStepping ? sum(({ tally }) => tally?.overdue) : open;
  const failed = sum(({ tally }) => tally?.givenUp);
  if (waiting > 0)
    return { says: `${formatNumber(waiting)} ${waiting === 1 ? 'waits' : 'wait'}`, tone: 'warn' };
  if (failed > 0 && !isOver) return { says: `${formatNumber(failed)} failed`, tone: 'bad' };
  return { says: hasLeader ? 'get answers' : 'no leader', tone: 'calm' };
}
