/** Turns a change of settings that the user makes outside the form of a goal into an attempt at that goal. */
import { currentBranch } from '../../../run/shared/log';
import { stopSetup } from '../../../scenario/formats/guides/guide';
import { goalKnobs, knobsProblem } from '../../../scenario/formats/guides/guide-goal';
import { useGuide, type Knobs } from '../../state/guide';
import { runIdentity } from '../../state/run/same-run';
import { knobValue, notify, splitTarget, useLab } from '../../state/run/store';
import { classifyUserAction } from './guide-actions';
import { faultContextOf, labStateWithKnobs } from './knob-specs';
import { guideInputs } from './move-run';

const NOTICE_TOPIC = 'goal';

/** Whether the run on screen has the guide's inputs and no others, at whatever time. */
function isRunOfGuide(): boolean {
  const { spec, log } = useLab.getState();
  if (!spec || !log || runIdentity(spec) !== useGuide.getState().run) return false;
  return classifyUserAction(currentBranch(log).inputs, guideInputs(), null, new Set()) === 'nothing';
}

/** The only node of a group has two names for each knob. A control may use one of them, and the goal the other. */
function nameAmong(names: readonly string[], target: string): string {
  const [name, param] = splitTarget(target);
  const nodes = useLab.getState().lab?.scenario.nodes ?? [];
  const group = nodes.find(({ id }) => id === name)?.group ?? name;
  const members = nodes.filter((node) => node.group === group);
  const aliases =
    members.length === 1 ? [group, ...members.map(({ id }) => id)].map((one) => `${one}.${param}`) : [];
  return [target, ...aliases].find((alias) => names.includes(alias)) ?? target;
}

/** All changed knobs of the attempt. Null if no goal waits, or if the change cannot count, which a notice then says. */
export function attemptWith(values: Knobs): Knobs | null {
  const { guide, index, phase, turned, tries, attempt } = useGuide.getState();
  const { lab } = useLab.getState();
  const slide = guide?.stops[index];
  if (!guide || !lab || !slide?.goal || phase === 'playing') return null;
  const refuse = (reason: string): null => {
    notify(`This does not count for the goal. ${reason}`, 'warn', undefined, NOTICE_TOPIC);
    return null;
  };
  if (phase === 'astray' && !isRunOfGuide()) return refuse('Go back to the guide first.');
  const { goal } = slide;
  const setup = stopSetup(lab, guide, index);
  const context = faultContextOf(lab, setup.inputs, slide.atSec);
  const initial = labStateWithKnobs(setup.knobs);
  const names = goal.knobs ?? goalKnobs(lab).map(({ target }) => target);
  const change = Object.fromEntries(
    Object.entries(values).map(([target, value]) => [nameAmong(names, target), value]),
  );
  const differing = (knobs: Knobs): Knobs =>
    Object.fromEntries(
      Object.entries(knobs).filter(([target, value]) => value !== knobValue(initial, target)),
    );
  // The settings of an attempt that is no longer on screen would make the result differ from what the user has chosen.
  const earlier = attempt || !(index in tries) ? turned[index] : {};
  const combined = differing({ ...earlier, ...change });
  if (knobsProblem(context, goal, combined) === null) return combined;
  // Where the goal limits the number of changes, the new one replaces the earlier ones.
  const problem = knobsProblem(context, goal, differing(change));
  return problem === null ? differing(change) : refuse(problem);
}
