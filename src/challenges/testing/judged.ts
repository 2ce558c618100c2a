import type { Edit } from '../../builder/settle';
import { runToCompletion } from '../../run/grading/run-guide';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { admit } from '../runs/admit';
import { designOf } from '../shared/design';
import { CHALLENGES } from '../shared/list/index';
import { trierOf } from '../runs/seed';
import type { Challenge, Sketch, ChallengeVerdict } from '../shared/types';
import { Jury } from '../shared/verdict';

export function byId(id: string): Challenge {
  const challenge = CHALLENGES.find((one) => one.id === id);
  if (!challenge) throw new Error(`There is no challenge ${id}.`);
  return challenge;
}

export function done(edit: Edit): Scenario {
  if (!edit.ok) throw new Error(edit.problem);
  return edit.value;
}

export const drawn = (challenge: Challenge, sketch: Sketch | undefined = challenge.reference): Scenario =>
  done(designOf(builtIn, challenge, sketch));

export async function judged(
  challenge: Challenge,
  design: Scenario,
  seeds?: number,
): Promise<ChallengeVerdict> {
  const admitted = admit(builtIn, challenge, design);
  const jury = new Jury(challenge, admitted, seeds);
  await jury.work((seed) =>
    Promise.resolve(runToCompletion(trierOf(builtIn, { challenge, ...admitted })(seed))),
  );
  return jury.verdict();
}
