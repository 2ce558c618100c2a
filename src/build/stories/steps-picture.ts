/** An empty picture of a run, above its chart. */
import type { Session } from '../../run/session';
import type { Lab } from '../../scenario/types';
import type { Drawing } from './steps-svg';

export function drawRun(_lab: Lab, _session: Session, _room: 'wide' | 'phone'): Promise<Drawing> {
  return Promise.resolve({ width: 1, height: 1, alt: '', draw: () => undefined });
}
