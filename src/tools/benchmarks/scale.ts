/**
 * Takes the processor out of a speed. A goal is set for a processor on which the library simjs has a certain speed.
 * simjs is measured beside each row, and the figure of the row is scaled by the ratio of the two speeds.
 */
import type { Finding, SingleRow } from './row';

/** The two speeds of simjs for which goals are set, in million events per second. */
export const SLOW = 0.5;
export const FAST = 1.5;

/** 60 frames per second, minus the measurement error on a shared machine. */
const FRAMES_PER_SEC = 55;
/** The processor time of a frame at that rate. */
const FRAME_MS = 18;
/** A run at real time, minus the measurement error. */
const REAL_PACE = 0.98;

/** A time to stay below, or a rate to reach. */
export type Goal = { unit: string; simjs: number } & ({ below: number } | { atLeast: number });

/** What measures simjs on this machine. */
interface Machine {
  simjs: () => Promise<number>;
}

interface Scaled<Raw> extends Pick<SingleRow, 'name' | 'goal'> {
  simjs: number;
  measure: () => Promise<Raw>;
  /** @param faster how many times as fast as the processor of the goal this one is */
  judge: (raw: Raw, faster: number) => Finding;
}

/** simjs is measured before and after the row, because the speed of a virtual machine varies. */
export function scaledRow<Raw>(machine: Machine, { measure, judge, ...row }: Scaled<Raw>): SingleRow {
  return {
    ...row,
    measure: async () => {
      const before = await machine.simjs();
      const raw = await measure();
      const simjs = (before + (await machine.simjs())) / 2;
      return { ...judge(raw, simjs / row.simjs), peer: `${simjs.toFixed(2)} M/s` };
    },
  };
}

/** A row with one time or one rate. */
export function figureRow(
  machine: Machine,
  name: string,
  goal: Goal,
  measure: () => Promise<number>,
): SingleRow {
  const shown = (figure: number): string =>
    `${figure.toLocaleString('en', figure < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 })} ${goal.unit}`;
  return scaledRow(machine, {
    name,
    goal: 'below' in goal ? `< ${shown(goal.below)}` : `≥ ${shown(goal.atLeast)}`,
    simjs: goal.simjs,
    measure,
    judge: (raw, faster) => {
      const scaled = 'below' in goal ? raw * faster : raw / faster;
      const met = 'below' in goal ? scaled < goal.below : scaled >= goal.atLeast;
      return { says: shown(raw), scaled: shown(scaled), met };
    },
  });
}

/** What a page has drawn. */
export interface Frames {
  count: number;
  totalMs: number;
  /** The processor time of its main thread. */
  busyMs: number;
  /** The simulated time that has passed, where a run has to keep up with real time. */
  simulatedMs?: number;
  /** Further figures, in words. */
  more?: string;
}

/**
 * A row of a page that moves. No processor draws more than 60 frames a second, so that rate hides how fast it is, and
 * the processor time of a frame is scaled instead. The real frames must come too: the main thread is not all of the work.
 */
export function framesRow(
  machine: Machine,
  name: string,
  simjs: number,
  measure: () => Promise<Frames>,
): SingleRow {
  return scaledRow(machine, {
    name,
    goal: `≤ ${FRAME_MS} ms a frame, ≥ ${FRAMES_PER_SEC} frames/s`,
    simjs,
    measure,
    judge: ({ count, totalMs, busyMs, simulatedMs, more }, faster) => {
      const [rate, frameMs] = [(count * 1000) / totalMs, busyMs / count];
      const pace = simulatedMs === undefined ? undefined : simulatedMs / totalMs;
      // A slower processor than that of the goal owes only its share of frames and pace.
      const share = Math.min(1, faster);
      const keepsUp = rate >= FRAMES_PER_SEC * share && (pace === undefined || pace > REAL_PACE * share);
      const paced = pace === undefined ? undefined : `${pace.toFixed(2)} × real time`;
      const says = [`${frameMs.toFixed(1)} ms a frame`, `${rate.toFixed(1)} frames/s`, paced, more];
      return {
        says: says.filter((part) => part !== undefined).join(', '),
        scaled: `${(frameMs * faster).toFixed(1)} ms a frame`,
        met: frameMs * faster <= FRAME_MS && keepsUp,
      };
    },
  });
}
