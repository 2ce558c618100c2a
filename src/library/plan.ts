/** Combines the words of a command with the content of a recording into the run to start. */
import { parseParamTarget, type Input } from '../kernel/shared/input';
import type { Model } from '../kernel/model';
import { releasedRevision } from '../labs/index';
import { currentBranch } from '../run/shared/log';
import { changesAnyOf, inputsWithout } from '../run/shared/sweep/held-knobs';
import type { Axis, SweepPlan } from '../run/shared/sweep/sweep-plan';
import { buildModel, type KnobValues } from '../scenario/model/build';
import { readInput } from '../scenario/model/typed-input';
import { formatInput } from '../scenario/text/words';
import type { Host } from './host';
import { readKnobs, valueIn } from './knobs';
import { lacksIn, notesOn } from './notes';
import { DEFAULT_UNTIL_US, readUntil } from './options';
import type { Subject } from './subject';
import { UsageError } from './usage-error';
import { onNodes } from '../scenario/model/targets';

export interface PlanWords {
  variant?: string;
  until?: string;
  set?: readonly string[];
  input?: readonly string[];
}

/** The runs of a command. @throws UsageError for an invalid word */
export function readPlan(
  host: Host,
  found: Subject,
  options: PlanWords,
  seeds: SweepPlan['seeds'],
  axes: readonly Axis[] = [],
): SweepPlan {
  const { scenario, invariants, recorded } = found;
  const moment = recorded?.moment;
  const { input = [] } = options;
  const knobs = readKnobs(host, scenario, options.set ?? []);
  const varied = axes.map(({ target }) => target);
  const logged = moment ? currentBranch(moment.log).inputs.filter(({ muted }) => !muted) : [];
  const done = inputsWithout(scenario, logged, varied);
  const plan = {
    lab: labOfRecording(found) ?? found.name,
    scenario,
    invariants,
    knobs: { ...knobsOf(found, axes), ...knobs },
    axes,
    seeds,
    inputs: [...done, ...readInputs(host, found, input, { ...knobsOf(found, axes), ...knobs }, done)],
    inputWords: [...done.map(formatInput), ...input],
    // A recording at time 0 has no run to report, so the default length is used. But code can fail at its start.
    untilUs: readUntil(options.until, moment?.program ? moment.us : moment?.us || DEFAULT_UNTIL_US),
  };
  // A typed input is kept: it is the way to vary only the initial value.
  for (const one of plan.inputs)
    if (changesAnyOf(scenario, one, varied))
      host.note(`The input "${formatInput(one)}" overrides a varied setting in every run.`);
  const notes = notesOn(host.catalogue, plan, { inputs: input, knobs: Object.keys(knobs) });
  for (const one of new Set([...notes, ...lacksIn(host.catalogue, found, plan)])) host.note(one);
  return plan;
}

/** The id of the lab whose scenario a stored run uses; null for other subjects. */
function labOfRecording({ recorded }: Subject): string | null {
  return !recorded || recorded.moment.scenario || recorded.moment.program ? null : recorded.moment.lab;
}

/** The argument with which `run` starts the same lab again. A user's own scenario or code is named by its file. */
export function nameOf(found: Subject): string {
  const lab = labOfRecording(found);
  const revision = releasedRevision(found.scenario);
  return lab === null ? found.name : revision === null ? lab : `${lab}@${revision}`;
}

/** The knobs of a recording or a variant, except those that are varied. */
export function knobsOf({ recorded, variant }: Subject, axes: readonly Axis[] = []): SweepPlan['knobs'] {
  const turned = Object.entries(recorded?.moment.knobs ?? variant?.knobs ?? {});
  return Object.fromEntries(turned.filter(([knob]) => !axes.some(({ target }) => target === knob)));
}

/** A model whose nodes have a changed setting, for the check of later inputs. */
function withSetting(
  model: Model,
  { action, target, args }: Pick<Input, 'action' | 'target' | 'args'>,
): Model {
  const knob = action === 'set' ? parseParamTarget(target) : null;
  if (!knob) return model;
  const nodes = model.nodes.map((node) =>
    [node.id, node.group].includes(knob.node)
      ? { ...node, params: { ...node.params, [knob.param]: args[0] } }
      : node,
  );
  return { ...model, nodes };
}

/** `knobs` and the settings among `earlier` inputs decide what a sent request may name. */
export function readInputs(
  host: Host,
  { scenario, recorded }: Subject,
  texts: readonly string[],
  knobs: KnobValues = {},
  earlier: readonly Input[] = [],
): Input[] {
  if (texts.length === 0) return [];
  const settings = Object.entries(knobs).map(([target, value]) => ({
    action: 'set' as const,
    target,
    args: [value],
  }));
  let model = [...settings, ...earlier].reduce(withSetting, buildModel(host.catalogue, scenario));
  const valueOf = valueIn(host, scenario);
  // No input of a recording has such an id.
  const prefix = recorded ? 'typed' : 'i';
  return texts.flatMap((text, index) => {
    const read = readInput(model, text, `${prefix}${index + 1}`, valueOf);
    if (!read.ok) throw new UsageError(read.problem);
    model = withSetting(model, read.value);
    return onNodes(model, [read.value]);
  });
}
