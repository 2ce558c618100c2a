/** The slowest verdict among the twenty challenges: on a reference, and on one that has a single server of each part. */
import { admit } from '../../challenges/runs/admit';
import { designOf } from '../../challenges/shared/design';
import { CHALLENGES } from '../../challenges/shared/list/index';
import { trierOf } from '../../challenges/runs/seed';
import { SEEDS } from '../../challenges/shared/types';
import { Jury } from '../../challenges/shared/verdict';
import { runToCompletion } from '../../run/grading/run-guide';
import { builtIn } from '../../scenario/model/parts';
import { check, sized } from './measure';
import { processorMs } from './processor';

/** Seconds of processor time. */
export async function slowestVerdict(isGood: boolean): Promise<number> {
  let slowest = 0;
  for (const challenge of CHALLENGES.slice(0, sized(CHALLENGES.length))) {
    const single = Object.entries(challenge.reference ?? {}).map(
      ([name, piece]) => [name, piece.part ? { ...piece, count: 1, spare: 0 } : piece] as const,
    );
    const design = designOf(builtIn, challenge, isGood ? challenge.reference : Object.fromEntries(single));
    if (!design.ok) throw new Error(design.problem);
    const began = processorMs();
    const admitted = admit(builtIn, challenge, design.value);
    const [jury, trier] = [
      new Jury(challenge, admitted, sized(SEEDS)),
      trierOf(builtIn, { challenge, ...admitted }),
    ];
    await jury.work((seed) => Promise.resolve(runToCompletion(trier(seed))));
    const { held, passes } = jury.verdict();
    check(!isGood || held > 0, `The reference of ${challenge.id} has failed.`);
    if (isGood || !passes) slowest = Math.max(slowest, processorMs() - began);
  }
  return slowest / 1000;
}
