/** The incident log of a session at its playhead. It is the same however the run got there. */
import { US_PER_S } from '../../kernel/shared/time';
import { ALL_CLIENTS, gridAt, type ChartContext, type SignalScope } from '../../scenario/lab/signals';
import { signalSourcesOf } from '../metrics/scope';
import { signalsNow } from '../metrics/signals';
import type { Narration } from '../narration/narration';
import { Visibility } from '../narration/visibility';
import type { Session } from '../session';
import { metersOf } from './record/meters';
import { IncidentRecorder } from './record/recorder';
import type { Setup } from './record/recording';
import { summarise } from './summary';
import { findingsOf, type Incident } from './write/findings';
import { writeLog } from './write/index';

const recorders = new WeakMap<Session, IncidentRecorder>();

function rolesOf({ model }: Session, scope: SignalScope, visibility: Visibility): Setup['roles'] {
  const charted = signalSourcesOf(model, scope).nodes;
  return model.nodes.map(({ id }, index) => {
    if (charted.includes(index)) return 'charted';
    if (!visibility.isRelated(id)) return 'unrelated';
    return visibility.isDrawn(id) ? 'drawn' : 'hidden';
  });
}

function recorderOf(session: Session, scope: SignalScope, visibility: Visibility): IncidentRecorder {
  const { model, branch, spec } = session;
  const roles = rolesOf(session, scope, visibility);
  const known = recorders.get(session);
  if (known?.canFollow(branch.inputs) && known.setup.roles.join() === roles.join()) return known;
  const meters = metersOf(model, (id) => visibility.isRelated(id));
  const recorder = new IncidentRecorder(session, {
    model,
    meters,
    roles,
    secondUs: spec.scenario.pace * US_PER_S,
  });
  recorders.set(session, recorder);
  return recorder;
}

/** The log, with a summary for where there is room for one paragraph only. Null before the first action. */
export function narrate(
  session: Session,
  { scope, step, keys }: ChartContext = ALL_CLIENTS,
): Narration | null {
  const { branch, playheadUs } = session;
  if (!branch.inputs.some(({ atUs, muted }) => !muted && atUs <= playheadUs + 1)) return null;
  const visibility = new Visibility(session, scope);
  const recorder = recorderOf(session, scope, visibility);
  const periods = recorder.periodsAt(session);
  const incident: Incident = {
    session,
    visibility,
    recorder,
    periods,
    findings: findingsOf(recorder, periods),
  };
  const signals = signalsNow(session, scope, gridAt(step, playheadUs));
  return summarise(incident, writeLog(incident, signals, keys), signals);
}
