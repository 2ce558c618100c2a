/** Reports the current run as data, for tests and for users who write scripts: `await window.faultline.run()`. */
import { controller } from './controller';
import { useLab } from './store';

/** The current run and its position. The names of the fields do not change, but fields may be added. */
export interface RunReport {
  lab: string;
  seed: number;
  /** Simulated time, in microseconds. */
  us: number;
  events: number;
  /** Trace hash: the same in every browser and on the command line. */
  hash: string;
  /** The state of each node that has a state machine, by node id. */
  modes: Readonly<Record<string, string>>;
}

declare global {
  interface Window {
    faultline?: { run: () => Promise<RunReport | null> };
  }
}

/** @returns null while no run is open */
export async function reportRun(): Promise<RunReport | null> {
  const summary = await controller.tryRequest('summary', {});
  if (!summary) return null;
  const { seed, untilUs, events, traceHash, nodes } = summary;
  const modes = Object.entries(nodes).flatMap(([id, { mode }]) => (mode === '' ? [] : [[id, mode]]));
  return {
    lab: useLab.getState().labId,
    seed,
    us: untilUs,
    events,
    hash: traceHash,
    modes: Object.fromEntries(modes) as Record<string, string>,
  };
}
