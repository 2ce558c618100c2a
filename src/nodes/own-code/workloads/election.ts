/** A term has one leader, whom others have elected. Terms rise, a leader that is gone is replaced, and at the end all name the same one. */
import { FINAL_TRIES, RECOVERY_US, TIMEOUT_US } from '../shared/rules';
import { isWhole, shown } from './answers';
import { firstOf, isDue, replay } from './history';
import {
  causeAt,
  isOk,
  seconds,
  type Finding,
  type History,
  type Known,
  type Op,
  type Workload,
} from './operation';

const termOf = ({ got }: Op): string => got[0];
/** Empty when it names none. */
const leaderOf = (op: Op): string => (isOk(op) && op.got[1] !== 'null' ? op.got[1].slice(1, -1) : '');

export const election: Workload = {
  fields: ['term', 'leader'],
  ask: () => ({ type: 'leader' }),
  final: () => ({ type: 'leader' }),
  asksTwice: true,
  judge: (op, known) =>
    (isOk(op) ? (malformed(op, known) ?? twoLeaders(op, known)) : null) ??
    notReplaced(op, known) ??
    unsettled(op, known),
  review: (history) =>
    replay(election.judge, history) ??
    firstOf(history.ids, (id) => {
      const own = history.ops.filter((op) => op.node === id && isOk(op));
      return (
        unelected(own, history) ??
        termFalls(own, history) ??
        winsOldTerm(own, history) ??
        unaware(own, history)
      );
    }) ??
    firstOf(history.lasts, (op) => endsLower(op, history)),
};

function malformed({ node, got: [term, leader] }: Op, { ids }: Known): Finding | null {
  if (!isWhole(term))
    return { says: `${node} gave ${shown(term)} as its term. It must be a whole number.`, nodes: [node] };
  if (['', 'null', ...ids.map((id) => `"${id}"`)].includes(leader)) return null;
  return {
    says: `${node} named ${shown(leader)} as the leader. It must be one of node.ids, or null.`,
    nodes: [node],
  };
}

function twoLeaders(op: Op, { ops }: Known): Finding | null {
  const [term, leader] = [termOf(op), leaderOf(op)];
  const other = leader && ops.find((one) => termOf(one) === term && leaderOf(one) !== '');
  if (!other || leaderOf(other) === leader) return null;
  const named = (one: Op): string =>
    `${one.node} named ${leaderOf(one) === one.node ? 'itself' : leaderOf(one)} at ${seconds(one.atUs)}`;
  return {
    says: `Term ${term} has two leaders: ${named(other)}, and ${named(op)}.`,
    nodes: [leader, leaderOf(other), op.node, other.node],
    earlier: causeAt(other, `${other.node} ${naming(other)}.`),
    ops: [op, other],
    symptom: 'two leaders',
  };
}

function notReplaced(op: Op, { ops, absent }: Known): Finding | null {
  if (!absent || op.node === absent.id || op.askedUs < absent.sinceUs + RECOVERY_US) return null;
  const isNew = (one: Op): boolean =>
    one.askedUs > absent.sinceUs && !['', absent.id].includes(leaderOf(one));
  const isStale = leaderOf(op) === absent.id;
  if (!isStale && [...ops, op].some(isNew)) return null;
  const does = isOk(op) ? `still names ${isStale ? 'it as the' : 'no'} leader` : 'does not say who leads';
  return {
    says: `${absent.id} has been unreachable since ${seconds(absent.sinceUs)}, and ${op.node} ${does}.`,
    nodes: [op.node, absent.id],
  };
}

/** One try may fall into an election, so only two that fail count. */
function unsettled(op: Op, { ops, ids, isSettled }: Known): Finding | null {
  if (!isSettled || op.finalTry < FINAL_TRIES) return null;
  const [before, now] = [op.askedUs - TIMEOUT_US, op.askedUs].map((us) =>
    [...ops, op].filter(({ askedUs }) => askedUs === us),
  );
  return now.length === ids.length && disagreement(before) ? disagreement(now) : null;
}

function disagreement(round: readonly Op[]): Finding | null {
  const without = round.find((op) => leaderOf(op) === '');
  if (without) return { says: `${without.node} names no leader at the end.`, nodes: [without.node] };
  const [first] = round;
  const other = round.find(({ got }) => got.join() !== first.got.join());
  if (!other) return null;
  const names = (op: Op): string => `${op.node} names ${leaderOf(op)} in term ${termOf(op)}`;
  return {
    says: `The nodes do not agree at the end: ${names(first)}, and ${names(other)}.`,
    nodes: [first.node, other.node],
  };
}

const isHigher = (op: Op, other: Op): boolean => Number(termOf(op)) > Number(termOf(other));
const naming = (op: Op): string =>
  `named ${leaderOf(op) === op.node ? 'itself' : leaderOf(op)} as the leader of term ${termOf(op)}`;
const namingAt = (op: Op): string => `${op.node} ${naming(op)} at ${seconds(op.atUs)}`;

/** Each answer with the one before it. Answers that overlap have no order. */
const inPairs = (ops: readonly Op[]): [before: Op, op: Op][] =>
  ops.flatMap((op, i): [Op, Op][] => (i > 0 && ops[i - 1].endedUs < op.askedUs ? [[ops[i - 1], op]] : []));

const keyOf = ({ got }: Op): string => got.join();

/** The answers in which a node begins to name itself, each with the answer before it. */
const winsIn = (own: readonly Op[]): [before: Op, op: Op][] =>
  inPairs(own).filter(([before, op]) => leaderOf(op) === op.node && keyOf(before) !== keyOf(op));

/** Terms that each node draws from a range of its own never have two leaders, and need no vote. */
function unelected(own: readonly Op[], { hasHeard }: History): Finding | null {
  return firstOf(winsIn(own), ([last, op]) => {
    // It may have been a candidate of this term for a while.
    const before = own.findLast((one) => one.endedUs <= last.endedUs && termOf(one) !== termOf(op));
    if (!before || !isHigher(op, before) || hasHeard(before, op)) return null;
    return {
      says: `${namingAt(op)}, without a vote: no message had reached it since it was in term ${termOf(before)}.`,
      nodes: [op.node],
      ops: [op, before],
      earlier: causeAt(before, `${op.node} was still in term ${termOf(before)}.`),
    };
  });
}

const fall = (op: Op, before: Op): Finding => ({
  says: `${namingAt(op)}, after term ${termOf(before)} had had a leader. Each election needs a higher term.`,
  nodes: [op.node, before.node],
  ops: [op, before],
  earlier: causeAt(before, `${before.node} ${naming(before)}.`),
});

/** After a crash a node may be behind for a while. */
function termFalls(own: readonly Op[], { hasCrashed }: History): Finding | null {
  return firstOf(inPairs(own.filter((op) => leaderOf(op) !== '')), ([before, op]) =>
    isHigher(before, op) && !hasCrashed(before, op) ? fall(op, before) : null,
  );
}

/** A vote may arrive late. But once a higher term has had a leader, no majority can give new ones. */
function winsOldTerm(own: readonly Op[], { ops, hasHeard, hasCrashed }: History): Finding | null {
  return firstOf(winsIn(own), ([before, op]) => {
    const higher = ops.find((one) => leaderOf(one) !== '' && isHigher(one, op));
    if (!higher || higher.atUs >= before.askedUs || hasCrashed(before, op)) return null;
    return hasHeard(before, op) && !hasHeard(before, op, higher.atUs) ? fall(op, higher) : null;
  });
}

function endsLower(last: Op, { ops }: History): Finding | null {
  const before = ops.findLast((op) => leaderOf(op) !== '' && isDue(op, last) && isHigher(op, last));
  return before && leaderOf(last) !== '' ? fall(last, before) : null;
}

/** A node names a leader for longer than news can take, and that leader never names itself. */
function unaware(own: readonly Op[], { ops, isUndisturbed }: History): Finding | null {
  const admitted = new Set(ops.filter((op) => leaderOf(op) === op.node).map(keyOf));
  const doubtful = own.filter((op) => leaderOf(op) !== '' && !admitted.has(keyOf(op)));
  return firstOf(doubtful, (op) => {
    const [leader, fromUs] = [leaderOf(op), op.atUs - RECOVERY_US];
    const first = doubtful.find((one) => keyOf(one) === keyOf(op) && one.atUs <= fromUs);
    if (!first || !isUndisturbed(op.node, leader, fromUs, op.atUs)) return null;
    const denial = ops.findLast(
      (one) => one.node === leader && isOk(one) && one.askedUs >= fromUs && one.atUs <= op.atUs,
    );
    if (!denial) return null;
    return {
      says: `${op.node} ${naming(op)} at ${seconds(first.atUs)} and at ${seconds(op.atUs)}, but ${leader} never said so itself.`,
      nodes: [op.node, leader],
      ops: [op, denial],
      earlier: causeAt(denial, `${leader} ${leaderOf(denial) === '' ? 'named no leader' : naming(denial)}.`),
    };
  });
}
