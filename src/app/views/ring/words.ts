/** The words on and beside a ring. Pure. */
import type { ShownFace } from '../../../protocol/messages';
import { formatNumber } from '../../../ui/format';
import {
  errorWords,
  inFlightWhileStuck,
  signalsOfAll,
  throughputWords,
} from '../../diagram/canvas/client-words';

/** The effect of a fault on a node that is up. */
export function faultOn(face: ShownFace | undefined): string {
  if (!face || face.life === 'down') return '';
  if (face.paused) return 'paused';
  if (face.isolated) return 'cut off';
  return face.slow > 1 ? `slow ×${formatNumber(face.slow)}` : '';
}

/**
 * The clients in two words: those that wait while nobody leads or for too long, else their error rate or throughput.
 * @param isStepping every open request counts as waiting
 */
export function sayClients(
  faces: readonly ShownFace[],
  { hasLeader, isStepping }: Record<'hasLeader' | 'isStepping', boolean>,
): { says: string; tone: 'calm' | 'warn' | 'bad' } {
  const sum = (of: (face: ShownFace) => number | undefined): number =>
    faces.reduce((all, face) => all + (of(face) ?? 0), 0);
  const open = sum(({ meters }) => Number(meters.find(({ label }) => label === 'in progress')?.text ?? 0));
  const signals = signalsOfAll(faces);
  const waiting = hasLeader && !isStepping ? inFlightWhileStuck(signals) : open;
  if (waiting > 0)
    return { says: `${formatNumber(waiting)} ${waiting === 1 ? 'waits' : 'wait'}`, tone: 'warn' };
  if (!signals) return { says: '', tone: 'calm' };
  if (signals.errors > 0) return { says: errorWords(signals), tone: 'bad' };
  return { says: hasLeader ? throughputWords(signals) : 'no leader', tone: 'calm' };
}
