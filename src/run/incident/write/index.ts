/** Writes the log from what was recorded: a block for each action, and the line on the present. */
import type { Input } from '../../../kernel/shared/input';
import type { Signals } from '../../metrics/signals';
import { withDiagramNames } from '../../narration/as-drawn';
import type { NarrationPart } from '../../shared/narration-parts';
import { isHealingAction } from '../actions';
import type { IncidentBlock, IncidentLine, IncidentLines, IncidentLog } from '../log';
import { countOf, isChartedFailure, isUsual, type Finding, type Incident } from './findings';
import { harmLines } from './harm-lines';
import { presentFacts } from './present';
import { reactionLine } from './reaction-line';
import { remarksOn } from './remarks';
import { requestLines } from './request-lines';
import { drawnInputs, titleOf } from './title';

/** A block has room for this many lines. Only the least severe harm is ever left out. */
const MAX_LINES = 4;

function linesOf(
  incident: Incident,
  findings: readonly Finding[],
  remarks: readonly IncidentLine[],
): IncidentLines {
  const { failures, others } = requestLines(incident, findings);
  const harms = harmLines(incident, findings);
  const chain = reactionLine(incident, findings);
  const severe = harms.filter(({ tone }) => tone === 'bad');
  const mild = [...others, ...harms.filter(({ tone }) => tone !== 'bad')];
  const room = Math.max(1, MAX_LINES - failures.length - severe.length - chain.length - remarks.length);
  // What an action was is told before its effects, and that no request failed after them.
  const [closing, opening] = [true, false].map((isClosing) =>
    remarks.filter(({ key }) => ['harmless', 'missed'].includes(key) === isClosing),
  );
  const lines = [...opening, ...failures, ...severe, ...mild.slice(0, room), ...closing, ...chain];
  return {
    failed: countOf(findings.filter(({ row }) => isChartedFailure(row))),
    lines: lines.length > MAX_LINES ? lines.filter(({ key }) => key !== 'harmless') : lines,
  };
}

/** Of two actions, the run without one is the run with only the other. */
function whyUnattributed({ recorder, periods }: Incident, findings: readonly Finding[]): string {
  const actions = recorder.actions.slice(0, periods.length);
  const usual = findings.filter(({ row, period }) => period === 0 || isUsual(recorder, row));
  if (usual.length === findings.length)
    return `Also without your ${actions.length > 1 ? 'actions' : 'action'}`;
  const isEither = usual.length === 0 && actions.length === 2 && !actions.some(isHealingAction);
  return isEither ? 'Either action alone causes this' : 'Not due to one action alone';
}

/** @param keys the lab's names for its first keys */
export function writeLog(incident: Incident, signals: Signals, keys?: readonly string[]): IncidentLog {
  const { session, recorder, findings } = incident;
  // A new action is scheduled one microsecond after the playhead, and has its block already while the run is paused.
  const actions = recorder.actions.filter(({ atUs }) => atUs <= session.playheadUs + 1);
  const inputs: Input[] = actions.flatMap((action) => action.inputs);
  const named = (parts: NarrationPart[]): NarrationPart[] => withDiagramNames(session, inputs, parts);
  const withNames = ({ failed, lines }: IncidentLines): IncidentLines => ({
    failed,
    lines: lines.map((line) => ({ ...line, lead: named(line.lead), rest: named(line.rest) })),
  });
  const blocks = actions.map((whole): IncidentBlock => {
    const drawn = drawnInputs(incident, {
      ...whole,
      inputs: whole.inputs.filter(({ atUs }) => atUs <= session.playheadUs + 1),
    });
    const own = findings.filter(({ owner }) => owner === whole);
    return {
      atUs: whole.atUs,
      inputs: [...new Set([drawn[0].id, ...whole.inputs.map(({ id }) => id)])],
      title: named(titleOf(incident, drawn, keys)),
      ...withNames(linesOf(incident, own, remarksOn(incident, whole, drawn[0], own))),
    };
  });
  const unattributed = findings.filter(({ owner }) => owner === null);
  return {
    now: presentFacts(incident, signals).map(({ tone, parts }) => ({ tone, parts: named(parts) })),
    blocks,
    unattributed: {
      title: whyUnattributed(incident, unattributed),
      ...withNames(linesOf(incident, unattributed, [])),
    },
  };
}
