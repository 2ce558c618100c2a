/** Checks designs for a challenge, and runs their seeds. */
import { admit, challengeProblem } from '../challenges/admit';
import { allNodes } from '../challenges/design';
import { trierOf } from '../challenges/seed';
import type { Answer, RequestMessage } from '../protocol/messages';
import { ScenarioProblem } from '../scenario/build';
import { builtIn, loadParts } from '../scenario/parts';
import type { HostOptions } from './host-options';
import { inSlices } from './in-slices';

type VerdictType = 'admit' | 'trySeed';

export async function answer(
  message: Extract<RequestMessage, { type: VerdictType }>,
  options: HostOptions,
): Promise<Answer<VerdictType>> {
  if (message.type === 'trySeed')
    return inSlices(trierOf(builtIn, message)(message.seed), message.run, options);
  const { challenge, scenario } = message;
  await loadParts({ nodes: allNodes(challenge.given) }, []);
  const problem = challengeProblem(builtIn, challenge);
  if (problem !== null) throw new ScenarioProblem(`This challenge has a mistake. ${problem}`);
  return admit(builtIn, challenge, scenario);
}
