/** Exports the data for sharing a run: its current position with its inputs, and its scenario. */
import type { MomentFacts } from '../protocol/messages';
import { applyKnobs, type KnobValues } from '../scenario/model/build';
import type { Scenario } from '../scenario/system/types';
import type { HostedRun } from './hosted-run';

/** Log, position and trace hash of the same moment. */
export function momentFacts({ session, position }: HostedRun): MomentFacts {
  return { log: session.log, position, hash: session.sim.hashHex() };
}

/** The scenario of a run with other knobs and the run's seed. @throws ScenarioProblem when a knob does not fit */
export function scenarioWith({ session }: HostedRun, knobs: KnobValues): Scenario {
  const { scenario, seed } = session.spec;
  return { ...applyKnobs(session.catalogue, scenario, knobs), seed };
}
