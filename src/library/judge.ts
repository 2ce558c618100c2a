/** The verdict on a design, in Node. */
import { admit } from '../challenges/runs/admit';
import { SPARED_SEEDS, type Challenge, type ChallengeVerdict } from '../challenges/shared/types';
import { Jury } from '../challenges/shared/verdict';
import type { Scenario } from '../scenario/system/types';
import type { Host } from './host';
import { inThreads } from './threads';

/** The catalogue of the host must have the kinds of the design. */
export async function judgeDesign(
  host: Host,
  challenge: Challenge,
  design: Scenario,
  threads: number,
): Promise<ChallengeVerdict> {
  const admitted = admit(host.catalogue, challenge, design);
  const [jury, plan] = [new Jury(challenge, admitted), { challenge, scenario: admitted.scenario }];
  // Most bad designs have failed before a thread could start.
  for (const [count, upTo] of [
    [1, SPARED_SEEDS + 1],
    [threads, Infinity],
  ])
    if (!jury.isOver)
      await inThreads(host, 'trySeed', plan, count, (all) =>
        Promise.all(all.map((thread) => jury.work(thread, undefined, upTo))),
      );
  return jury.verdict();
}
