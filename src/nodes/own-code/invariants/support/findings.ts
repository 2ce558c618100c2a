/** The ways in which a run of own nodes fails, beside an error of their code. */
import { diskOf, stateOf, US_PER_S, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import { MOST_EVENTS, sentBy } from '../../flood';
import { itemsOf, OWN_CLIENTS } from '../../own-clients/state';
import { OWN_NODE } from '../../own-node/state';
import { FINAL_TRIES, RECOVERY_US, TIMEOUT_US, type WorkloadName } from '../../shared/rules';
import { grouped, isNested, oneLine, parsed } from '../../words';
import { shown } from '../../workloads/answers';
import { workloads } from '../../workloads/by-name';
import { causeAt, isOk, isServed, seconds } from '../../workloads/operation';
import type { Finding, Known, Op, Workload } from '../../workloads/operation';
import { absentOf, hasFault } from './fairness';
import type { FoundViolation, Memo } from './memo';
import { review, withAllAnswers } from './review';

export function flood({ judged }: Memo, { nodes, nowUs }: SeenWorld): FoundViolation {
  const [sent, by] = [sentBy(nodes), `by ${(nowUs / US_PER_S).toFixed(1)} s`];
  const isOfMessages = sent > MOST_EVENTS / 3;
  const says = isOfMessages
    ? `Your nodes sent ${grouped(sent)} messages for ${judged} operation${judged === 1 ? '' : 's'} ${by}, and do not stop.`
    : `Your nodes reached the limit of ${grouped(MOST_EVENTS)} events ${by}. Does a timer fire too often?`;
  return { kind: 'limit', says, nodes: [], line: 0, ...(isOfMessages && { symptom: 'flood' }) };
}

/** Claims that are all strings of JSON, as that JSON. */
function unescaped(values: readonly string[]): readonly string[] {
  const texts = values.map(parsed).filter((one) => typeof one === 'string');
  const areJson = texts.length === values.length && texts.every((one) => isNested(parsed(one)));
  return areJson ? texts.map((one) => oneLine(one, Infinity)) : values;
}

export function clashOfClaims(
  { claims }: Memo,
  node: SeenNode,
  { nowUs, events }: SeenWorld,
): FoundViolation | null {
  for (const { about, value, line } of stateOf(node, OWN_NODE)?.claims ?? []) {
    const first = claims.get(about);
    if (!first) claims.set(about, { $shared: true, node: node.id, atUs: nowUs, events, value, line });
    if (!first || first.value === value) continue;
    const [own, other] = unescaped([value, first.value]);
    const [thing, now, then] = [shown(about), shown(own, other), shown(other, own)];
    return {
      kind: 'answer',
      says: `${node.id} says that ${thing} is ${now}. At ${seconds(first.atUs)}, ${first.node} said ${then}.`,
      nodes: [node.id, first.node],
      actions: [
        { node: node.id, value },
        { node: first.node, value: first.value },
      ],
      line,
      about,
      earlier: causeAt(
        { atUs: first.atUs, event: first.events },
        `${first.node} said that ${thing} is ${then}.`,
        first.line,
      ),
    };
  }
  return null;
}

/** Judges the operation that has just ended. An event ends at most one. */
export function wrongAnswer(memo: Memo, clients: SeenNode, world: SeenWorld): FoundViolation | null {
  const state = stateOf(clients, OWN_CLIENTS);
  if (!state || state.durable.ops.length === memo.judged) return null;
  const ops = itemsOf(state.durable.ops);
  memo.judged = ops.length;
  const [op] = ops.splice(-1);
  const isFaulty = hasFault(world);
  const isHealthyAt = (us: number): boolean =>
    !isFaulty && (memo.faultUs < 0 || us >= memo.faultUs + RECOVERY_US);
  if (isHealthyAt(op.askedUs) && op.askedUs >= RECOVERY_US) {
    const { asked = 0, answered = 0 } = memo.baseline.get(op.node) ?? {};
    memo.baseline.set(op.node, { asked: asked + 1, answered: answered + Number(isServed(op)) });
  }
  const known: Known = {
    ops,
    open: [...state.open.values()].map((one) => one.op),
    ids: state.ids,
    isSettled: op.finalTry > 0 && isHealthyAt(op.askedUs - (op.finalTry - 1) * TIMEOUT_US),
    stored: (node, key) => {
      const store = world.nodes.find(({ id }) => id === node);
      return store && diskOf(store, OWN_NODE)?.disk.get(key);
    },
    get absent() {
      const id = isFaulty && absentOf(world, state.ids);
      return id ? { id, sinceUs: memo.faultUs } : null;
    },
  };
  const workload = workloads[clients.params.workload as WorkloadName];
  const finding = unanswered(op, known, memo, workload) ?? workload.judge(op, known);
  if (finding && !finding.isDoubt)
    return { ops: finding.nodes[0] === op.node ? [op] : [], ...finding, kind: 'answer', line: 0 };
  memo.doubt ||= finding?.says ?? '';
  const past = review(memo, workload, op, known);
  return past && { ...past, kind: 'answer', line: 0, isOfPast: true };
}

function unanswered(op: Op, { isSettled, ops }: Known, memo: Memo, workload: Workload): Finding | null {
  const { node, ask, end, code } = op;
  if (end === 'odd') return { says: `${node} responded to “${ask.type}” with ${op.got[0]}.`, nodes: [node] };
  if (!isSettled || op.finalTry < FINAL_TRIES || isServed(op)) return null;
  const asked = ask.order === undefined ? `“${ask.type}”` : `“${ask.type}” for order ${ask.order}`;
  const does =
    end === 'error' ? `responds to ${asked} with error ${code}` : `does not respond to ${asked} within 1 s`;
  const finding = { says: `At the end, with no fault left, ${node} ${does}.`, nodes: [node] };
  const all = ask.order === undefined ? [] : withAllAnswers(ops, memo, workload);
  const paid = Array.isArray(all) && all.find((one) => isOk(one) && one.ask.order === ask.order);
  if (!paid) return finding;
  return { ...finding, ops: [op, paid], earlier: causeAt(paid, `${paid.node} had confirmed that order.`) };
}
