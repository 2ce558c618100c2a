/** Determines the system that a resilience report tests, and opens the run behind a row of the report. */
import type { RunSpec } from '../../../protocol/messages';
import type { Sample } from '../../../report/shared/findings';
import { parseSampleInputs, replayStartUs } from '../../../report/shared/replay';
import { withSlo } from '../../../report/shared/typed-slo';
import { createLog } from '../../../run/shared/log';
import { labForOwnSystem } from '../../../run/shared/saved-moment';
import { OWN_LAB, type Scenario } from '../../../scenario/system/types';
import { prefersReducedMotion } from '../../diagram/canvas/reduced-motion';
import { useShownCards } from '../../state/open-views';
import { runSystem, useOwnSystem } from '../../state/own-system';
import { controller } from '../../state/run/controller';
import { currentKnobs, splitTarget, useLab, type LabState } from '../../state/run/store';
import { pathOf } from '../../state/address';
import { fixOnScreen, setRunCaption } from '../../state/resilience/on-screen';
import type { ReportSubject } from '../../state/resilience/report-run';
import { withReplayBanner } from '../share/open';
import { savedSlo } from './latency-limit';
import { unrelatedNodes } from './unrelated-nodes';

/** Whether the report is about the user's own system, and not about a lab or a design for a challenge. */
export const isOwnSubject = ({ lab, visit }: Pick<ReportSubject, 'lab' | 'visit'>): boolean =>
  !lab && !visit.back;

/** The scenario that the report checks. That of the plan stays the very object that runs, by which links know a lab. */
export const reportedScenario = ({ plan, slo }: ReportSubject): Scenario => withSlo(plan.scenario, slo);

function withCurrentSlo(subject: Omit<ReportSubject, 'slo'>): ReportSubject {
  const slo = isOwnSubject(subject) ? useOwnSystem.getState().system.scenario.slo : savedSlo(subject.id);
  return { ...subject, slo };
}

/** The current knob values, plus parameters that an active `set` input has changed but that are not lab knobs. */
function currentSettings(state: LabState): RunSpec['knobs'] {
  const { us } = state.position;
  const knobs = { ...currentKnobs(state) };
  for (const { input, endsAtUs } of state.clips) {
    const [value] = input.args;
    const isActive = !input.muted && input.atUs <= us + 1 && (endsAtUs ?? Infinity) > us + 1;
    if (input.action === 'set' && isActive && value !== undefined) knobs[input.target] = value;
  }
  return knobs;
}

/** The system to test. The seed is the scenario's, as on the command line. */
export async function currentReportSubject(): Promise<ReportSubject> {
  const state = useLab.getState();
  const { system, from, isEditing } = useOwnSystem.getState();
  const isOwn = pathOf(location.hash).split('/')[1] === OWN_LAB;
  const visit = isOwn && !isEditing ? { back: from.back, challenge: from.challenge } : {};
  // While the run of a fix is on screen, the report is still about the system without the fix.
  const fix = isOwn && !isEditing ? fixOnScreen(state) : undefined;
  if (fix) return withCurrentSlo({ ...fix.subject, isDrawing: true, visit });
  // Nodes that joined during a run are absent at its start, but present in the builder's design.
  const hasChanged =
    from.scenario !== undefined || state.clips.some(({ input }) => ['join', 'leave'].includes(input.action));
  const spec = isOwn && (isEditing || (hasChanged && !from.back)) ? null : state.spec;
  const { scenario, invariants } = spec ?? (await labForOwnSystem(system.scenario));
  const names = ['links', ...scenario.nodes.flatMap(({ id, group = id }) => [id, group])];
  const settings = Object.entries(isOwn && isEditing ? {} : currentSettings(state));
  const knobs = Object.fromEntries(settings.filter(([target]) => names.includes(splitTarget(target)[0])));
  const unused = isOwn ? [] : unrelatedNodes(state, useShownCards.getState().cards);
  const plan = { scenario, invariants, knobs, seed: scenario.seed, inputs: [], unused };
  const lab = isOwn ? null : { id: state.labId, path: location.hash.slice(1) };
  return withCurrentSlo({ id: lab?.path ?? visit.back ?? system.id, plan, isDrawing: !spec, visit, lab });
}

/**
 * Start options for a run of the report: one second before it goes wrong, and paused if the user prefers reduced
 * motion.
 */
export function sampleStart(sample: Sample) {
  const [inputs, atUs] = [parseSampleInputs(sample), replayStartUs(sample)];
  return { seed: sample.seed, inputs, atUs, playing: !prefersReducedMotion() };
}

/** Plays the run of a row. */
export async function openSample(
  { plan, isDrawing, visit }: ReportSubject,
  sample: Sample,
  text: string,
): Promise<void> {
  const { scenario, knobs, invariants } = plan;
  const { seed, inputs, atUs, playing } = sampleStart(sample);
  const onOpen = (): void => {
    setRunCaption('report', text);
  };
  if (isDrawing) {
    runSystem({ ...visit, seed, knobs, inputs, atUs, playing, onOpen });
    return;
  }
  const log = createLog(inputs);
  const at = { branch: log.current, us: atUs, events: Number.MAX_SAFE_INTEGER };
  const start = { spec: { scenario, knobs, invariants, seed, log }, at, playing };
  if (await withReplayBanner(atUs, () => controller.openUndoable('open a run of the report', start)))
    onOpen();
}
