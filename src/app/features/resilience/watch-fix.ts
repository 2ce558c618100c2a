/** Plays the run of a fix that the resilience report suggests. */
import type { Report } from '../../../report/shared/findings';
import type { Fix } from '../../../report/shared/fixes/types';
import { parseSampleInputs } from '../../../report/shared/replay';
import { formatPercentRange } from '../../../report/shared/report-words';
import { createLog } from '../../../run/shared/log';
import { closeDialogsWithoutResuming } from '../../state/dialogs';
import { openSystem, runSystem } from '../../state/own-system';
import { setRunCaption } from '../../state/resilience/on-screen';
import type { ReportSubject } from '../../state/resilience/report-run';
import { applyFix } from './edits';
import { sampleStart } from './subject';

/** Plays the fixed system under the failure's worst run. The charts overlay the run without the fix. */
export function watchFix(subject: ReportSubject, { failures }: Report, fix: Fix): void {
  const { plan, visit, lab } = subject;
  const { says, cures: failureTitle, run, scenario, before } = fix;
  const unfixedRun = failures.find(({ title }) => title === failureTitle)?.run ?? run;
  const { knobs, seed } = { ...plan, ...run };
  const spec = {
    scenario: plan.scenario,
    knobs,
    seed,
    invariants: [],
    log: createLog(parseSampleInputs(unfixedRun)),
  };
  const text = `${says}. When ${failureTitle}, ${formatPercentRange(run.share)} fail or are slow in this run, and ${formatPercentRange(unfixedRun === run ? before : unfixedRun.share)} without the fix.`;
  const onOpen = (): void => {
    const apply = (): void => {
      applyFix(subject, fix);
    };
    setRunCaption('report', text, { subject, apply, ghost: { spec, fromUs: run.fromUs, toUs: run.toUs } });
  };
  const from = { ...visit, ...sampleStart({ ...run, wrongAtUs: unfixedRun.wrongAtUs }), scenario, onOpen };
  closeDialogsWithoutResuming();
  if (!lab) runSystem(from);
  else openSystem(plan.scenario, { from: { ...from, back: lab.path } });
}
