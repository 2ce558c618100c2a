/** The lines on an action itself: that it was rejected, its outcome, the load that it added, or why it did no harm. */
import { isFaultName, isHealing, takesDown, type Input } from '../../../kernel/shared/input';
import { sum } from '../../../kernel/shared/numbers';
import { US_PER_MS, US_PER_S } from '../../../kernel/shared/time';
import type { SimNode } from '../../../kernel/world';
import { displayOf, type KindNarration } from '../../../nodes/display/index';
import { formatLatency, formatRate } from '../../../scenario/text/signal-format';
import { describeHealing, rejectionReason } from '../../narration/action-words';
import type { DrawnInput } from '../../narration/as-drawn';
import { affectedNodes, mergeGroupFaults } from '../../narration/group-faults';
import { clipsOf } from '../../shared/log';
import {
  capitalizeSentence,
  exactForm,
  node,
  say,
  withLinks,
  type NarrationPart,
} from '../../shared/narration-parts';
import { countWords } from '../../shared/quantities';
import type { UserAction } from '../actions';
import type { IncidentLine, Tone } from '../log';
import { countSince, findOutcome } from '../record/action-result';
import type { Period } from '../record/recorder';
import { slowThresholdUs } from '../record/recording';
import { isChartedFailure, ofType, type Finding, type Incident } from './findings';
import { actionNoun, joinParts, nodeList } from './wording';

interface Subject {
  incident: Incident;
  action: UserAction;
  /** The input that the title tells. */
  input: DrawnInput;
  /** Its own period and the later ones. */
  periods: readonly Period[];
  /** The failures in its period that stand elsewhere. */
  otherFailures: readonly Finding[];
  /** Some harm other than failed requests stands under it. */
  hasHarm: boolean;
}

/** Most actions take a few round trips. Only a longer wait is news. */
const PENDING_AFTER_US = US_PER_S / 2;

function remark(
  key: string,
  lead: NarrationPart[],
  rest: NarrationPart[] = [],
  tone: Tone = 'calm',
): IncidentLine {
  return { key, tone, lead: capitalizeSentence(exactForm(lead)), rest: exactForm(rest), interval: '' };
}

function wordsOf({ session }: Incident, { index }: SimNode): KindNarration {
  return displayOf(session.model.nodes[index].kind).narration ?? {};
}

function outcomeLines({ incident, input, periods }: Subject): IncidentLine[] {
  const { sim } = incident.recorder.actual;
  const { playheadUs } = incident.session;
  const [{ result }] = periods;
  const current = findOutcome(sim, input, result, playheadUs);
  const outcome = current === undefined && result.outcome?.status !== 'pending' ? result.outcome : current;
  const lines: IncidentLine[] = [];
  if (outcome?.status === 'failed')
    lines.push(remark('outcome', say`It failed`, say`: ${withLinks(outcome.says)}`, 'warn'));
  else if (outcome?.status === 'pending') {
    const tone = playheadUs - input.atUs < PENDING_AFTER_US ? 'calm' : 'warn';
    lines.push(remark('pending', say`It is pending`, say`: ${withLinks(outcome.says)}`, tone));
  } else if (outcome)
    lines.push(remark('outcome', withLinks(outcome.says), [], outcome.status === 'done' ? 'calm' : 'warn'));
  const nodes = sim.world.nodes.filter(({ present }) => present);
  const actor = nodes.find(({ id }) => id === input.target);
  // A kind tells this from its present state, which a later action may have changed.
  if (input.action !== 'do' || !actor || periods.length > 1) return lines;
  const effect = wordsOf(incident, actor).afterAction?.({
    action: String(input.args[0]),
    actor,
    nodes,
    isAlone: !sim.world.clips.some(({ action }) => isFaultName(action)),
    hasViolation: sim.world.invariants.some(({ brokenAtUs }) => brokenAtUs >= input.atUs),
    count: (metric) => countSince(sim, result, metric),
  });
  return effect ? [...lines, remark('effect', withLinks(effect.says), [], effect.tone)] : lines;
}

/** Where some findings stand, if they all stand under one action. */
function whereCounted(findings: readonly Finding[]): NarrationPart[] {
  const [{ owner }] = findings;
  const isShared = owner && findings.every((finding) => finding.owner === owner);
  return isShared ? say`due to ${actionNoun(owner)}` : say`for other reasons`;
}

/** What became of the requests during a spike that has done no harm by itself. */
function duringSpike({ incident, periods, otherFailures }: Subject): NarrationPart[] {
  if (otherFailures.length > 0) return say`; requests kept failing ${whereCounted(otherFailures)}`;
  const slow = ofType(incident.findings, 'requests').filter(
    ({ row, period }) => row.outcome === 'slow' && incident.periods[period] === periods[0],
  );
  return slow.length > 0 ? say`; requests kept waiting ${whereCounted(slow)}` : say`, and no request failed`;
}

function loadLine(subject: Subject, isHarmless: boolean): IncidentLine[] {
  const { incident, input, periods } = subject;
  const { load } = periods[0].result;
  if (!load)
    return periods.length > 1
      ? [remark('brief', say`The next action came before its load could be measured`)]
      : [];
  const { sent, without, spanUs, isCharted } = load;
  const factor = Number(input.args[0]);
  if (factor > 1 && sent <= without) {
    const isDown = incident.session.sim.world.nodes.some(({ id, up }) => id === input.target && !up);
    const why = isDown ? say`: ${node(input.target)} was down` : [];
    return [remark('load', say`It added no load`, why)];
  }
  const rate = (count: number): string => formatRate((count * US_PER_S) / spanUs);
  const whose = isCharted || input.isHidden ? '' : say` from ${node(input.target)}`;
  const lead = say`The load${whose} averaged ${rate(sent)} req/s instead of ${rate(without)}`;
  return [remark('load', lead, isHarmless ? duringSpike(subject) : [])];
}

function healingLine(subject: Subject, hasFailures: boolean): IncidentLine[] {
  const { incident, action } = subject;
  const { session, visibility } = incident;
  const clips = clipsOf(session.branch.inputs, session.marks).filter(
    ({ input, endsAtUs }) => isFaultName(input.action) && action.inputs.some(({ atUs }) => atUs === endsAtUs),
  );
  const ended = mergeGroupFaults(session.model, clips).filter(({ input }) => visibility.concerns(input));
  const lead = joinParts(
    ended.map(({ input }) => describeHealing(input)),
    '. ',
  );
  if (hasFailures) return lead.length > 0 ? [remark('healed', lead)] : [];
  const after = afterHealing(subject);
  return [lead.length > 0 ? remark('healed', lead, say`; ${after}`) : remark('healed', after)];
}

function afterHealing({ action, periods, otherFailures }: Subject): NarrationPart[] {
  if (otherFailures.length === 0)
    return say`no request failed ${periods.length > 1 ? 'until the next action' : 'afterwards'}`;
  const wereSentBefore = ofType(otherFailures, 'requests').every(({ row }) => row.lastStartUs < action.atUs);
  return wereSentBefore
    ? say`only requests sent before the healing still failed`
    : say`requests still failed ${whereCounted(otherFailures)}`;
}

function isUnavailable({ action }: Input): boolean {
  return takesDown(action) || action === 'isolate' || action === 'pause';
}

/** Why no request has failed, as far as the dropped messages and the target's kind tell. */
function whyHarmless(
  { incident, action, input, periods }: Subject,
  target: SimNode | undefined,
): NarrationPart[] {
  const { session, recorder, visibility } = incident;
  const { nodes } = session.sim.world;
  const { spare, neededOnly } = target ? wordsOf(incident, target) : {};
  const [{ tally }] = periods;
  const isServing = tally.succeeded > 0 && ![...tally.rows.values()].some(({ type }) => type === 'requests');
  if (target && neededOnly !== undefined) return say`: ${node(target.id)} is needed only ${neededOnly}`;
  const hasPeer = nodes.some((one) => one !== target && one.kind === target?.kind && one.up);
  if (spare !== undefined && isServing && hasPeer) return say`: ${spare}`;
  const dropped = periods.flatMap((period) =>
    action.inputs.flatMap(({ id }) => period.tally.dropped.get(id) ?? []),
  );
  if (dropped.length > 0) {
    const count = sum(dropped);
    const sides = input.drawnSides?.toSorted((a, b) => a.length - b.length);
    const ids = target ? [target.id] : (sides?.[0] ?? []).filter((id) => visibility.isDrawn(id));
    const where =
      ids.length > 0 ? say` ${takesDown(input.action) ? 'to' : 'to or from'} ${nodeList(ids)}` : '';
    return say`, but ${countWords(count, 'message')}${where} ${count === 1 ? 'was' : 'were'} lost`;
  }
  if (!target) {
    const overUs = slowThresholdUs(recorder.actual.counts.baseline.slowestUs.charted);
    return isServing && input.action !== 'partition'
      ? say`, and none waited over ${formatLatency(overUs / US_PER_MS)}`
      : [];
  }
  if (input.action === 'pause' || session.sim.kindOf(target).isSource) return [];
  const isFirstFault = recorder.actions.every(
    ({ atUs, inputs }) =>
      atUs >= action.atUs || inputs.every((one) => one.action === 'spike' || !isFaultName(one.action)),
  );
  return say`: none ${isServing && isFirstFault ? 'needed' : 'got as far as'} ${node(target.id)}`;
}

/** The work left undone by a node that the fault has taken out or cut off, if no other node of its kind can do it. */
function missedLines({ incident, periods }: Subject, target: SimNode | undefined): IncidentLine[] {
  const { nodes } = incident.session.sim.world;
  return (target ? [target] : periods[0].result.cutOff.map((index) => nodes[index]))
    .flatMap((gone) => {
      const { missed } = wordsOf(incident, gone);
      const isAlone = nodes.every((one) => one === gone || one.kind !== gone.kind || !one.present);
      const isTold = missed !== undefined && isAlone && incident.visibility.isDrawn(gone.id);
      return isTold ? remark('missed', say`Without ${node(gone.id)}, ${missed}`) : [];
    })
    .slice(0, 1);
}

function faultLines(subject: Subject, isHarmless: boolean): IncidentLine[] {
  const { incident, input } = subject;
  const { world, model } = incident.session.sim;
  const ids = isUnavailable(input) ? affectedNodes(input) : [];
  const target = ids.length === 1 ? world.nodes.find(({ id }) => id === ids[0]) : undefined;
  if (target && model.nodes[target.index].kind.isSource && input.action !== 'isolate')
    return [remark('silent', say`The traffic from ${node(target.id)} stopped`, [], 'warn')];
  const lines = missedLines(subject, target);
  if (!isHarmless) return lines;
  if (incident.session.playheadUs - input.atUs < incident.recorder.setup.secondUs)
    return [remark('harmless', say`No effect on requests yet`), ...lines];
  const index = incident.periods.length - subject.periods.length;
  const failures = incident.findings.filter(({ row, period }) => period >= index && isChartedFailure(row));
  const isAccomplice = failures.some(
    ({ accomplices, owner }) => owner === null || accomplices.includes(subject.action),
  );
  const lead = say`No request failed${isAccomplice ? ' from it alone' : failures.length > 0 ? ' because of it' : ''}`;
  return [
    remark('harmless', lead, subject.hasHarm || lines.length > 0 ? [] : whyHarmless(subject, target)),
    ...lines,
  ];
}

/** @param own the findings that stand under the action */
export function remarksOn(
  incident: Incident,
  action: UserAction,
  input: DrawnInput,
  own: readonly Finding[],
): IncidentLine[] {
  const { session, recorder, findings } = incident;
  const reason = session.refusals.reasonFor(input.id);
  const index = recorder.actions.indexOf(action);
  const periods = incident.periods.slice(index);
  if (periods.length === 0) return [];
  if (reason !== undefined)
    return [
      remark(
        'rejected',
        say`It had no effect`,
        say`: ${rejectionReason(session.model, input, reason)}`,
        'warn',
      ),
    ];
  const otherFailures = findings.filter(
    ({ row, period, owner }) => period === index && owner !== action && isChartedFailure(row),
  );
  const hasHarm = own.some(
    ({ row }) => row.type === 'requests' || ('meter' in row && recorder.setup.meters[row.meter].harm.to),
  );
  const subject: Subject = { incident, action, input, periods, otherFailures, hasHarm };
  const isHarmless = !own.some(
    ({ row }) => row.type === 'requests' && (row.outcome !== 'degraded' || row.others !== ''),
  );
  if (input.action === 'spike') return loadLine(subject, isHarmless);
  if (isHealing(input.action)) return healingLine(subject, !isHarmless);
  const outcome = outcomeLines(subject);
  return outcome.length > 0 ? outcome : faultLines(subject, isHarmless);
}
