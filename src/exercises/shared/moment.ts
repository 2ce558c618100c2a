/** Runs of an exercise as moments, for links and recordings. */
import { changeBranch, createLog } from '../../run/shared/log';
import type { Moment } from '../../scenario/formats/links/moment';
import { ENGINE_REVISION, isRevisionOf, labRevision } from '../../scenario/formats/revision';
import { CODE_LAB, type Program } from '../../scenario/system/types';
import type { FittedProgram } from './fitting';
import type { Exercise } from './list';
import { INVARIANTS, scenarioOf } from './scenario';
import type { RunTo } from './types';

/** The program of a moment, for the scenario with which the moment was made. */
export function programAsMade(exercise: Exercise, program: Program, revision: string): FittedProgram {
  const fits = (one: FittedProgram): boolean =>
    isRevisionOf({ scenario: scenarioOf(exercise, one), invariants: INVARIANTS }, revision);
  const unfitted = { ...program, isUnfitted: true } as const;
  return !fits(program) && fits(unfitted) ? unfitted : program;
}

export function momentOfRun(exercise: Exercise, program: Program, run: RunTo): Moment {
  const { seed, inputs, atUs, events, hash } = run;
  const scenario = scenarioOf(exercise, program);
  return {
    lab: CODE_LAB + exercise.id,
    scenario: null,
    program,
    engine: ENGINE_REVISION,
    revision: labRevision({ scenario, invariants: INVARIANTS }),
    knobs: {},
    seed,
    log: changeBranch(createLog(inputs), { headUs: atUs }),
    us: atUs,
    events,
    hash,
    selection: null,
    views: [],
    speed: scenario.pace,
  };
}
