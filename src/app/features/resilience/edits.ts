/** The edits that the resilience report makes to a system: applying a fix, undoing it, and setting the SLO. */
import { navigate } from 'wouter/use-hash-location';
import type { Fix } from '../../../report/shared/fixes/types';
import { gainOf } from '../../../report/shared/fixes/words';
import { withSlo } from '../../../report/shared/typed-slo';
import type { Slo } from '../../../scenario/system/slo';
import type { Scenario } from '../../../scenario/system/types';
import { closeDialogsWithoutResuming, showDialog } from '../../state/dialogs';
import { changeScenario, discardRunAndEdit, openSystem, useOwnSystem } from '../../state/own-system';
import {
  fixesLeadingTo,
  recordFixes,
  useAppliedFixes,
  type Design,
} from '../../state/resilience/applied-fix';
import type { ReportSubject } from '../../state/resilience/report-run';
import { afterRunCloses } from '../../state/run/after-run';
import { notify, replaceLab, useLab } from '../../state/run/store';
import { recordExternalEdit } from '../../state/undo';
import { saveLatencyLimit, savedLatencyLimit, saveSlo } from './latency-limit';
import { isOwnSubject, reportedScenario } from './subject';

/** A new notice replaces the previous one with the same topic. */
const NOTICE_TOPIC = 'fix';

function changeUndoably(changed: Scenario): void {
  const { system } = useOwnSystem.getState();
  recordExternalEdit(system.id, system.scenario, changed);
  changeScenario(changed);
}

/** Replaces the design in the builder, and shows the report on it. */
export function changeDesign({ nodes, links }: Design): void {
  changeUndoably({ ...useOwnSystem.getState().system.scenario, nodes, links });
  // The run on screen is of the system before the edit, so it cannot be resumed.
  if (!useOwnSystem.getState().isEditing) discardRunAndEdit();
  // A run that closes takes its dialogs with it.
  afterRunCloses(() => {
    showDialog('report', false);
  });
}

/** A lab is first copied into the builder. A challenge takes the fix back to its own page, where it is judged. */
export function applyFix(subject: ReportSubject, fix: Fix): void {
  const { id, visit, lab, slo } = subject;
  const { says, cures: failureTitle, scenario } = fix;
  if (visit.back && visit.challenge) {
    closeDialogsWithoutResuming();
    visit.challenge.take(withSlo(scenario, undefined));
    navigate(visit.back);
    afterRunCloses(() => notify(`Applied: ${says}. Undo takes it back.`, 'calm', undefined, NOTICE_TOPIC));
    return;
  }
  if (lab) openSystem({ ...reportedScenario(subject), copyOf: lab.id }, { isEditing: true });
  const before = useOwnSystem.getState().system;
  const applied = useAppliedFixes.getState();
  const earlier = applied.id === before.id ? fixesLeadingTo(applied.fixes, before.scenario) : [];
  changeDesign(scenario);
  const after = useOwnSystem.getState().system;
  if (!slo) saveLatencyLimit(after.id, savedLatencyLimit(id));
  // The builder's status line takes plain text, so word joiners keep the figures on one line.
  const { unit, ...shown } = gainOf(fix);
  const figures = `${shown.before} → ${shown.after}`
    .replaceAll(' ', '\u00a0')
    .replaceAll('–', '\u2060–\u2060');
  const gain = `When ${failureTitle}: ${figures} ${unit}, as simulated before the fix was applied.`;
  recordFixes(after.id, [...earlier, { says, gain, before: before.scenario, after: after.scenario }]);
}

/** Sets or removes the SLO. It changes no run, so a run on screen goes on, and its links and files carry the SLO. */
export function changeSlo(subject: ReportSubject, slo: Slo | undefined): void {
  if (!isOwnSubject(subject)) {
    saveSlo(subject.id, slo);
    return;
  }
  const { system, isEditing } = useOwnSystem.getState();
  changeUndoably(withSlo(system.scenario, slo));
  const { lab } = useLab.getState();
  if (lab && !isEditing) replaceLab({ ...lab, scenario: withSlo(lab.scenario, slo) });
}
