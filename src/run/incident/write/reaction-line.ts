/** The line on how the system reacted, as one chain of steps. */
import { exactForm, say, withLinks, type NarrationPart } from '../../shared/narration-parts';
import { formatSeconds } from '../../shared/quantities';
import type { IncidentLine } from '../log';
import type { ReactionRow } from '../record/tally';
import { countOf, groupedBy, ofType, type Finding, type Incident } from './findings';
import { amountWords } from './harm-lines';
import { fillNodes, joinParts } from './wording';

interface Step {
  atUs: number;
  delayUs?: number;
  parts: NarrationPart[];
}

/** The last failure may come just before the step that has ended the failures, and is told after it. */
const RECOVERY_DELAY_US = 500_000;
/** A longer chain keeps this many steps at each end. */
const KEPT_AT_ENDS = 2;

/** Of several elections only the latest is told. */
function stepOf(incident: Incident, rows: readonly ReactionRow[]): Step {
  const latest = latestOf(rows);
  if (latest.sort === 'step' || latest.sort === 'start')
    return { atUs: Math.min(...rows.map(({ fromUs }) => fromUs)), parts: fillNodes(incident, rows, 'and') };
  const atUs = latest.sort === 'recovery' ? latest.fromUs : latest.toUs;
  return {
    atUs,
    delayUs: latest.sort === 'recovery' ? RECOVERY_DELAY_US : 0,
    parts: say`${fillNodes(incident, [latest], 'and')} at ${formatSeconds(atUs)}`,
  };
}

function latestOf(rows: readonly ReactionRow[]): ReactionRow {
  return rows.reduce((a, b) => (b.toUs >= a.toUs ? b : a));
}

/** Each step is told once. If the latest one has happened before, it is told again, so that the chain ends in the present. */
function stepsOf(incident: Incident, all: readonly ReactionRow[]): Step[] {
  // "s1 started" adds nothing to "ops restarted s1".
  const rows = all.filter(
    ({ sort, me, toUs }) =>
      sort !== 'start' || !all.some((other) => other.toUs === toUs && other.it[0] === me[0]),
  );
  const steps = groupedBy(rows, ({ text }) => text).map((group) => stepOf(incident, group));
  const repeatable = rows.filter(({ sort }) => sort === 'step' || sort === 'start');
  if (repeatable.length === 0) return steps;
  const latest = latestOf(repeatable);
  const isOutdated = repeatable.some(({ text, fromUs }) => text !== latest.text && fromUs > latest.fromUs);
  const again = { atUs: latest.toUs, parts: say`${fillNodes(incident, [latest], 'and')} again` };
  return isOutdated ? [...steps, again] : steps;
}

export function reactionLine(incident: Incident, findings: readonly Finding[]): IncidentLine[] {
  const { meters } = incident.recorder.setup;
  const events = groupedBy(ofType(findings, 'growth'), ({ row }) => row.topic).flatMap((group): Step[] => {
    const [{ row }] = group;
    const meter = meters[row.meter];
    return meter.harm.to ? [] : [{ atUs: row.fromUs, parts: withLinks(amountWords(meter, countOf(group))) }];
  });
  const rows = ofType(findings, 'reaction').map(({ row }) => row);
  const steps = [...stepsOf(incident, rows), ...events].sort(
    (a, b) => a.atUs + (a.delayUs ?? 0) - b.atUs - (b.delayUs ?? 0),
  );
  if (steps.length === 0) return [];
  const words = steps.map(({ parts }) => parts);
  if (words.length > 2 * KEPT_AT_ENDS + 1)
    words.splice(KEPT_AT_ENDS, words.length - 2 * KEPT_AT_ENDS, say`…`);
  const rest = say` ${exactForm(joinParts(words, ' → '))}`;
  return [{ key: 'reactions', tone: 'good', lead: say`Then:`, rest, interval: '', atUs: steps[0].atUs }];
}
