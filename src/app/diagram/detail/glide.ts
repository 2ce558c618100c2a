/** How marks move between two snapshots. */
import { SNAPSHOT_EVERY_MS } from '../../../protocol/frame';
import { frameLoad } from '../../state/run/frame-load';
import { prefersReducedMotion } from '../canvas/reduced-motion';

/** Slightly longer than the interval between snapshots, so that marks never stop between two. 0 makes them jump. */
export function glideMs(): number {
  return prefersReducedMotion() || frameLoad.isSlow ? 0 : SNAPSHOT_EVERY_MS + 30;
}
