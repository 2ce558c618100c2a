/** The time and the memory of a large report's fixes. One run gives both, since it takes minutes. */
import { runInNode, type Stage } from './places';
import type { FixesCost } from './real-size-case';
import type { SingleRow } from './row';
import { FAST, scaledRow } from './scale';

const GOAL = { sec: 60, gb: 1 };

export function fixesRows(stage: Stage): SingleRow[] {
  let output: Promise<string> | undefined;
  const measure = async (): Promise<FixesCost> =>
    JSON.parse(await (output ??= runInNode(stage.setting, ['--fixes']))) as FixesCost;
  const time = scaledRow(stage, {
    name: 'ten components at 10,000 req/s: fixes after that, 2 threads, Node',
    goal: `< ${GOAL.sec} s`,
    simjs: FAST,
    measure,
    judge: ({ elapsedSec, processorSec }, faster) => ({
      says: `${elapsedSec.toFixed(1)} s`,
      scaled: `${(elapsedSec * faster).toFixed(1)} s`,
      met: elapsedSec * faster < GOAL.sec,
      all: [
        `half the processor time: ${processorSec.toFixed(1)} s, scaled ${(processorSec * faster).toFixed(1)} s`,
      ],
    }),
  });
  // Memory does not depend on the processor, so it is not scaled.
  const memory: SingleRow = {
    name: 'ten components at 10,000 req/s: memory of 2 threads, Node',
    goal: `< ${GOAL.gb} GB`,
    measure: async () => {
      const { peakGb } = await measure();
      return { says: `${peakGb.toFixed(2)} GB`, met: peakGb < GOAL.gb };
    },
  };
  return [time, memory];
}
