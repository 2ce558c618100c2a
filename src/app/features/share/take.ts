/** Captures the current run as a `Moment`: its setup, inputs, position and view state, for links, files and drafts. */
import { releasedRevision } from '../../../labs/index';
import type { Checked } from '../../../patterns/reading/checked';
import type { Moment } from '../../../scenario/formats/links/moment';
import { MOST_EVENTS, writeMoment } from '../../../scenario/formats/links/write-moment';
import { ENGINE_REVISION, labRevision } from '../../../scenario/formats/revision';
import { CODE_LAB, OWN_LAB } from '../../../scenario/system/types';
import { lessonStepNumber, lessonStartUs } from '../../state/lesson/store';
import { loadOrNotify } from '../../state/loading/on-demand';
import { controller } from '../../state/run/controller';
import { useLab, type ResumePoint } from '../../state/run/store';
import { rangeForLink } from '../../charts/live/link-zoom';
import { openViews } from '../../state/open-views';
import { replayRequest } from '../../state/why/ask-why';
import { useWhy } from '../../state/why/store';
import { useShare } from '../../state/share';
import { isCodeShown } from '../../state/stage';
import { isRegularLab } from './title';

/** The moment for a position of a run; null before a lab is open. */
export function momentAt({ spec, position, speed, lab }: ResumePoint, hash: string | null): Moment | null {
  const { home, back } = useShare.getState();
  if (!home) return null;
  const { scenario, knobs, seed, log, variant, numbers } = spec;
  const { title, slo } = lab.scenario;
  const [lessonStep, pressUs] = [lessonStepNumber(), lessonStartUs()];
  const program = home.id.startsWith(CODE_LAB) ? scenario.programs?.main : undefined;
  const knownRevision = scenario === home.lab.scenario ? home.revision : releasedRevision(scenario);
  const revision = program ? labRevision({ ...lab, scenario }) : knownRevision;
  return {
    lab: home.id,
    // A user-built system may have been renamed or given an SLO during its run.
    scenario: revision === null || home.id === OWN_LAB ? { ...scenario, title, slo } : null,
    ...(program && { program }),
    engine: ENGINE_REVISION,
    revision: revision ?? home.revision,
    knobs,
    seed,
    log: { ...log, current: position.branch },
    us: position.us,
    // Before the first frame, the position is the requested one, which often means "after all events at this time".
    events: Math.min(position.events, MOST_EVENTS),
    selection: useLab.getState().selection,
    views: openViews(home.id),
    speed,
    hash,
    ...(variant !== undefined && { variant }),
    ...(numbers && { numbers }),
    ...(home.id === OWN_LAB && back !== undefined && { back }),
    ...(lessonStep !== null && { beat: lessonStep }),
    ...(pressUs !== null && { pressUs }),
  };
}

/**
 * The current moment with its trace hash from the worker, or the reason why it cannot be shared.
 * @param retry retries the user's action if the validation code fails to load
 */
export async function captureMoment(retry: () => void): Promise<Checked<Moment> | null> {
  // A *Why?* replay has rewound the run. The moment to share is the one at which the user started the replay.
  const { request, replay } = useWhy.getState();
  const replayedRequest = replay?.result ? null : request;
  const { step: currentStep } = useLab.getState();
  const step = currentStep ? { size: currentStep.size, follows: currentStep.follows } : undefined;
  await controller.leaveReplay?.();
  const resumePoint = controller.resumePoint();
  const workerState = resumePoint ? await controller.request('moment', {}) : null;
  if (replayedRequest !== null) void replayRequest(replayedRequest, true);
  if (!resumePoint || !workerState) return null;
  const { log, position, hash } = workerState;
  const moment = momentAt({ ...resumePoint, spec: { ...resumePoint.spec, log }, position }, hash);
  if (!moment) return null;
  const written = writeMoment({
    ...moment,
    // The address of a challenge can hold its reference solution, or a student's name.
    back: undefined,
    why: replayedRequest ?? undefined,
    followed: replay?.result && replay.request?.number,
    step,
    ...(isRegularLab({ labId: moment.lab }) && isCodeShown() && { code: true }),
    chart: rangeForLink(position.us),
  });
  // The moment is read again as a check, so that only a valid moment is shared.
  const code = await loadOrNotify(
    'The code that checks runs',
    () => import('../../../scenario/formats/links/moment'),
    retry,
  );
  return code && code.checkMoment(written);
}
