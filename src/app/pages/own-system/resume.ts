/** Plans how a run resumes after the user has left it to edit the system. */
import { changesSystem } from '../../../builder/after-joins';
import { joined } from '../../../builder/joining';
import { US_PER_S } from '../../../kernel/shared/time';
import { changeBranch, currentBranch, freshInputId } from '../../../run/shared/log';
import type { Scenario } from '../../../scenario/system/types';
import { kinds } from '../../state/kinds';
import type { ResumePoint } from '../../state/run/store';
import type { RunOptions } from '../../state/own-system';

/** Changes take effect at the next tenth of a second. */
const STEP_US = US_PER_S / 10;

/** What *Run* will do: a sentence for the user, and the options to resume with. Without `from`, the run restarts. */
export function planResume(
  { spec, position }: ResumePoint,
  before: Scenario,
  after: Scenario,
): { says: string; from?: RunOptions } {
  const { inputs } = currentBranch(spec.log);
  const result = joined(kinds, { running: spec.scenario, before, after, inputs });
  if (!result.ok) return { says: `The run will restart: ${result.problem}.` };
  const { scenario, acts } = result.value;
  // A knob that was set at the start applies only to the nodes that existed then.
  if (acts.length > 0 && Object.keys(spec.knobs).length > 0)
    return { says: 'The run will restart: it began with other settings than this drawing.' };
  // After a rewind, earlier edits may still lie ahead of the playhead. The new ones depend on them, so they go later.
  const earlierEdits = acts.length > 0 ? inputs.filter(changesSystem) : [];
  const fromUs = Math.max(position.us, ...earlierEdits.map((input) => input.atUs));
  const atUs = (Math.floor(fromUs / STEP_US) + 1) * STEP_US;
  const log = acts.reduce((one, act) => {
    const input = { ...act, id: freshInputId(one), atUs, untilUs: null, muted: false };
    return changeBranch(one, { inputs: [...currentBranch(one).inputs, input] });
  }, spec.log);
  const time = `${(atUs / US_PER_S).toFixed(1)} s`;
  return {
    says:
      acts.length > 0
        ? `Your changes will join the run at ${time}.`
        : `The run waits at ${time}. New components can join it.`,
    from: { scenario, seed: spec.seed, knobs: spec.knobs, inputs: currentBranch(log).inputs, atUs },
  };
}
