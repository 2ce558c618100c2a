/** The limits of the challenges of Gossip Glomers (https://fly.io/dist-sys/), which a check can use in place of ours. */
import type { Program } from '../../scenario/system/types';
import type { Exercise } from './list';
import { termsOf, type LimitsName } from './terms';
import type { ExerciseId } from './titles';

export interface Challenge extends Pick<Exercise, 'limits'>, Partial<Pick<Exercise, 'workload'>> {
  name: string;
  /** What differs from our limits, as the end of a sentence. */
  terms: string;
  /** Every request must succeed, also in a partition. */
  isTotallyAvailable?: true;
}

const unlimited = (name: string): Challenge => ({ name, limits: {}, terms: 'messages are not counted' });

function efficient(name: string, messages: number, median: number, longest: number): Challenge {
  const terms = `${messages} messages per operation, a median latency of ${median} s and a maximum of ${longest} s`;
  return { name, limits: { messages, median, longest }, terms };
}

const CHALLENGES: Partial<Record<ExerciseId, Partial<Record<LimitsName, Challenge>>>> = {
  echo: { glomers: { name: '1', limits: {}, workload: 'echo-strings', terms: 'clients send only strings' } },
  ids: {
    glomers: {
      name: '2',
      limits: {},
      isTotallyAvailable: true,
      terms: 'messages are not counted, and every request must succeed in a partition',
    },
  },
  spread: { glomers: unlimited('3b') },
  broadcast: { glomers: unlimited('3c') },
  thrift: { glomers: efficient('3e', 20, 1, 2), 'glomers-3d': efficient('3d', 30, 0.4, 0.6) },
  counter: { glomers: unlimited('4') },
};

/** The values of `--limits` that an exercise takes. */
export const limitsNamesOf = ({ id }: Exercise): LimitsName[] =>
  Object.keys(CHALLENGES[id] ?? {}) as LimitsName[];

/** The challenge whose limits the last line of the code asks for, if the exercise has it. */
export function challengeOf({ id }: Exercise, program: Program): Challenge | undefined {
  const { limits } = termsOf(program);
  return limits ? CHALLENGES[id]?.[limits] : undefined;
}

/** Why an exercise does not take these limits, in a sentence. */
export function noChallengeText(exercise: Exercise): string {
  return limitsNamesOf(exercise).length > 0
    ? `Challenge 3d of Gossip Glomers is the exercise thrift, so ${exercise.id} takes only --limits glomers.`
    : `Gossip Glomers has no challenge for ${exercise.id}, so --limits applies only to ${Object.keys(CHALLENGES).join(', ')}.`;
}

/** For a verdict; empty with our own limits. */
export function limitsText(exercise: Exercise, program: Program): string {
  const challenge = challengeOf(exercise, program);
  if (challenge) return `The limits were those of Gossip Glomers ${challenge.name}: ${challenge.terms}.`;
  return termsOf(program).limits ? noChallengeText(exercise) : '';
}
