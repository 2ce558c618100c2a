/** The playback speeds, as simulated time per real time, and their labels. */
import { formatSpeed } from '../../../drawing/text/format';
import type { LabState } from '../../state/run/store';

/** The possible speeds, from 1/1000 to 1000. */
export const SPEEDS = [0.001, 0.005, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 50, 200, 1000] as const;

/** The next higher or lower speed of the list. */
export function nextSpeed(speed: number, up: boolean): number {
  const found = up
    ? SPEEDS.find((candidate) => candidate > speed * 1.001)
    : SPEEDS.findLast((candidate) => candidate < speed * 0.999);
  return found ?? speed;
}

/** A speed compared with real time: `5× slower`. */
export function describeSpeed(speed: number): string {
  const factor = formatSpeed(Math.max(speed, 1 / speed));
  return factor === '1×' ? 'real time' : `${factor} ${speed < 1 ? 'slower' : 'faster'}`;
}

/** `stepSpeed` is set while a lesson step sets the speed. */
type Pace = Pick<LabState, 'life' | 'speed' | 'realSpeed' | 'adaptive'> & { stepSpeed?: number };

/** Tells whether the run plays clearly slower than the user has asked for. */
export function isLagging({ life, speed, realSpeed, adaptive, stepSpeed }: Pace): boolean {
  return life === 'running' && !adaptive && !stepSpeed && realSpeed > 0 && realSpeed < speed * 0.8;
}

/** The speed that the run achieves, in words. */
export function describePace(pace: Pace): string {
  const { speed, realSpeed, adaptive, stepSpeed } = pace;
  if (stepSpeed) return `This step sets the speed: now ${describeSpeed(stepSpeed)}`;
  if (isLagging(pace)) return `Your device lags: ${formatSpeed(realSpeed)} instead of ${formatSpeed(speed)}`;
  return `Speed: ${describeSpeed(adaptive && realSpeed > 0 ? realSpeed : speed)}`;
}
