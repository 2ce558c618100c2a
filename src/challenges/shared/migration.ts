/** Brings the components of a stored challenge up to date, with the steps that a scenario's nodes take. */
import { defined } from '../../builder/kinds';
import { partById } from '../../scenario/cards/palette';
import { isRetired } from '../../scenario/formats/migrations/retired-switches';
import { SCENARIO_STEPS, withoutRetiredSwitches } from '../../scenario/formats/migrations/scenario-steps';
import type { ScenarioNode } from '../../scenario/system/types';
import type { Challenge, Piece } from './types';

type Step = typeof withoutRetiredSwitches;

const kindOf = ({ part, nodes }: Piece): string => nodes?.at(0)?.kind ?? partById(part)?.kind ?? '';

/** @param given what the piece of a reference adds to: it has the part, and may have the backoff rule */
function migratePiece<T extends Piece>(step: Step, piece: T, given: Piece = {}): T {
  const migrate = (nodes: readonly object[]) => step({ nodes }).nodes as ScenarioNode[];
  const params = { ...given.params, ...piece.params };
  return defined({
    ...piece,
    nodes: piece.nodes && migrate(piece.nodes),
    params: piece.params && migrate([{ kind: kindOf({ ...given, ...piece }), params }])[0].params,
  });
}

/** @param version none for a file that was written by hand, whose values are taken as those of today */
export function migrateChallenge(challenge: Challenge, version: number | undefined): Challenge {
  if (version !== undefined && version > 1) return challenge;
  const step = version === 1 ? (SCENARIO_STEPS[1] as Step) : withoutRetiredSwitches;
  const { given, reference, trials } = challenge;
  const isRetiredSetting = (input: string): boolean => {
    const param = /\bset\s+\S+\.(\w+)/.exec(input)?.[1] ?? '';
    return Object.values(given).some((piece) => isRetired(kindOf(piece), param));
  };
  const newGiven = Object.entries(given).map(([name, piece]) => {
    const free = piece.free?.filter((param) => !isRetired(kindOf(piece), param));
    return [name, migratePiece(step, { ...piece, free })] as const;
  });
  const newReference = Object.entries(reference ?? {}).map(
    ([name, piece]) => [name, migratePiece(step, piece, given[name])] as const,
  );
  return defined({
    ...challenge,
    given: Object.fromEntries(newGiven),
    reference: reference && Object.fromEntries(newReference),
    trials: trials.map((trial) => ({
      ...trial,
      inputs: trial.inputs.filter((one) => !isRetiredSetting(one)),
    })),
  });
}
