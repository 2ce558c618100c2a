/** Judges the whole history after each round of last questions, with the answers that no client waited for. */
import { itemsOf } from '../../own-clients/state';
import { FINAL_TRIES, RECOVERY_US, TIMEOUT_US } from '../../shared/rules';
import { endsOf, jsonOf, labelOf } from '../../words';
import { bodyOf, readAnswer, shown } from '../../workloads/answers';
import { causeAt, isQuestion, isRefused, isServed, outcomeOf, seconds } from '../../workloads/operation';
import type { Finding, History, Known, Op, Workload } from '../../workloads/operation';
import type { Memo } from './memo';
import { sparedIn } from './spared';
import { firstCrashIn, isCrash, spares } from './spells';

/** So many requests of one type without any answer are no accident. */
const ENOUGH = 8;

const roundOf = ({ askedUs, finalTry }: Op): number => askedUs - (finalTry - 1) * TIMEOUT_US;
const hasOutcome = (op: Op): boolean => isServed(op) || isRefused(op);

/** @param op the operation that has just ended */
export function review(memo: Memo, workload: Workload, op: Op, known: Known): Finding | null {
  if (op.finalTry === 0 || known.open.length > 0) return null;
  const [all, { ids, isSettled, stored }] = [[...known.ops, op], known];
  const round = all.filter(
    (one) =>
      roundOf(one) === roundOf(op) &&
      (one.finalTry === FINAL_TRIES || (one.finalTry > 0 && isServed(one) && !workload.asksTwice)),
  );
  const asked = all.filter((one) => one.finalTry === 1 && one.askedUs === roundOf(op));
  if (round.length < asked.length) return null;
  memo.doubt ||= neverServed(all, memo);
  const ops = withAllAnswers(all, memo, workload);
  if (!Array.isArray(ops)) return ops;
  const lasts = isSettled ? round.filter(isServed) : [];
  const finding = workload.review?.({ ops, lasts, ids, stored, ...queriesOf(memo, ids) }) ?? null;
  const late = finding?.ops?.find((one) => one.isLate && finding.says.includes(one.node));
  if (!finding || !late) return finding;
  return { ...finding, says: `${finding.says} ${late.node} responded after its client had timed out.` };
}

/** The operations with their late answers; or an answer that is wrong under any workload. */
export function withAllAnswers(
  ended: readonly Op[],
  { replies }: Memo,
  { fields }: Workload,
): Op[] | Finding {
  const byId = new Map<unknown, Op>(ended.map((op) => [op.id, op]));
  const further: Op[] = [];
  for (const { message, event, atUs: endedUs } of itemsOf(replies)) {
    const body = bodyOf(jsonOf(message));
    const op = byId.get(body.in_reply_to);
    if (!op || endedUs < op.askedUs) continue;
    const answer = readAnswer(body, op.ask.type, fields);
    const now: Op = { ...op, ...answer, event, endedUs, atUs: message.sentAtUs, isLate: true };
    const [, to] = endsOf(jsonOf(message));
    if (to !== op.client) return misdirected({ ...now, node: message.from }, to);
    if (!hasOutcome(now) || (hasOutcome(op) && outcomeOf(now) === outcomeOf(op))) continue;
    if (!hasOutcome(op)) byId.set(op.id, now);
    // A question that was passed on twice can have two true answers.
    else if (isQuestion(op)) further.push(now);
    else return contradiction(now, op);
  }
  return [...byId.values(), ...further].sort((a, b) => a.endedUs - b.endedUs);
}

function misdirected(op: Op, to: string): Finding {
  const { node, client, ask } = op;
  return {
    says: `${client} sent “${labelOf(ask, 30)}” at ${seconds(op.askedUs)}, but ${node} sent the response to ${to}. A response goes to the src of its request.`,
    nodes: [node],
    ops: [op],
    expected: `sent to ${client}`,
    earlier: causeAt(op, `${node} sent to ${to} the response for ${client}.`),
  };
}

function contradiction(second: Op, first: Op): Finding {
  const [now, then] = [outcomeOf(second), outcomeOf(first)];
  return {
    says: `${first.node} responded to one “${labelOf(first.ask, 30)}” in two ways: ${shown(then, now)} at ${seconds(first.atUs)}, and then ${shown(now, then)}.`,
    nodes: [first.node],
    ops: [second, first],
    earlier: causeAt(first, `${first.node} gave the first response.`),
  };
}

function queriesOf(memo: Memo, ids: readonly string[]): Omit<History, 'ops' | 'lasts' | 'ids'> {
  const { passages, spells } = memo;
  const isBetween = (event: number, first: Op, second: Op): boolean =>
    first.event < event && event <= second.event;
  const arrived = itemsOf(passages).filter(({ lost }) => !lost);
  return {
    isSpared: sparedIn(memo, ids),
    hasHeard: (first, second, sentBeforeUs = Infinity) =>
      arrived.some(
        ({ message, ended }) =>
          isBetween(ended, first, second) && message.to === first.node && message.sentAtUs < sentBeforeUs,
      ),
    haveTalked: (among, fromUs, untilUs) =>
      arrived.some(
        ({ message: { from, to }, atUs }) =>
          fromUs <= atUs && atUs <= untilUs && from !== to && among.includes(from) && among.includes(to),
      ),
    firstFaultUs: memo.faultsUs.at(0) ?? Infinity,
    firstCrash: firstCrashIn(spells),
    hasCrashed: (first, second) =>
      spells.some((one) => isCrash(one) && one.target === first.node && isBetween(one.event, first, second)),
    isUndisturbed: (a, b, fromUs, untilUs) =>
      spells.every((one) => one.endedUs < fromUs || one.atUs > untilUs || spares(one, a, b)),
  };
}

/** A node that refuses all changes once a fault has hit it breaks no rule, and proves nothing. */
function neverServed(ops: readonly Op[], { spells }: Memo): string {
  const groups = new Map<string, Op[]>();
  for (const op of ops) {
    const isHealthy = spells.every(
      ({ atUs, endedUs }) => op.endedUs < atUs || op.askedUs >= endedUs + RECOVERY_US,
    );
    const key = `${op.node} ${op.ask.type}`;
    if (isHealthy && op.askedUs >= RECOVERY_US && !groups.get(key)?.push(op)) groups.set(key, [op]);
  }
  const group = [...groups.values()].find((all) => all.length >= ENOUGH && !all.some(isServed));
  return group
    ? `${group[0].node} served none of ${group.length} requests “${group[0].ask.type}” while nothing failed.`
    : '';
}
