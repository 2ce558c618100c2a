/** The verdict on a design, in Node. */
import { admit } from '../challenges/admit';
import { SPARED_SEEDS, type Challenge, type ChallengeVerdict } from '../challenges/types';
import { Jury } from '../challenges/verdict';
import type { Scenario } from '../scenario/types';
import type { Host } from './host';
import { tryInThreads } from './threads';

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
    if (!jury.isOver) await tryInThreads(host, plan, count, (ask) => jury.work(ask, undefined, upTo));
  return jury.verdict();
}
