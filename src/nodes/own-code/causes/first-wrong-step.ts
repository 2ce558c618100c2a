/** Chooses the rules that look for the first wrong step of an echo, a broadcast, a counter, an election or a replicated store. */
import { isStore } from '../messages';
import { isOk, isRefused, isServed, type Op } from '../workloads/operation';
import { twoLeaders } from './clash';
import type { Facts } from './facts';
import { keyHistory, valueOf } from './key-history';
import {
  answeredForReplaced,
  appendedTwice,
  diverged,
  entryWrites,
  truncated,
  votedForOlderLog,
} from './log-entries';
import { repeated } from './lost-and-repeated';
import type { FoundViolation } from '../invariants/support/memo';
import { missingValue } from './missing-value';
import { stepIn } from './node-step';
import { originOf } from './origin';
import type { Reason } from './reason';
import {
  answeredAlone,
  answeredEarly,
  answeredFrom,
  lostInCrash,
  newerIgnored,
  orderedApart,
  tookOlder,
} from './replicas';
import { badVersion, refusedEverywhere, versionLost } from './versions';
import { answerBegan, twoElected, twoNamed } from './votes';
import { addIgnored, countBroke, countedAgain, countFell, countRose, notRestored } from './wrong-count';
import { wrongEcho } from './wrong-echo';

export function firstWrongStep(found: FoundViolation, facts: Facts): Reason | undefined {
  if (found.kind !== 'answer' || found.symptom === 'unavailable' || facts.ids.some(isStore)) return undefined;
  const [op, other] = [found.ops?.at(0), found.ops?.at(1)];
  const has = (type: string): boolean => facts.ops.some(({ ask }) => ask.type === type);
  if (found.about !== undefined) return ofClaims(found, facts) ?? (has('cas') ? ofLog(facts) : undefined);
  if (has('leader')) return ofElection(found, facts);
  if (!op) return undefined;
  if (op.ask.type === 'echo') return isOk(op) && !found.earlier ? wrongEcho(op, facts) : undefined;
  if (other && other.ask.order === undefined && isRefused(other) && !isServed(other))
    return originOf(other, facts);
  if (op.ask.key !== undefined && has('write')) return ofKey(found, op, has('cas'), facts);
  if (other?.ask.type === 'broadcast') return missingValue(op, other, facts);
  return has('add') ? ofCounter(found, facts) : undefined;
}

function ofCounter({ symptom, nodes, earlier }: FoundViolation, facts: Facts): Reason | undefined {
  if (symptom === 'too low') return notRestored(facts) ?? countFell(facts) ?? addIgnored(nodes[0], facts);
  if (symptom === undefined) return countBroke(nodes[0], facts);
  if (symptom !== 'too high' && symptom !== 'wrong sum') return undefined;
  const again = repeated(nodes[0], facts);
  if (again) return countedAgain(again, facts);
  // `earlier` is a rejected add that explains the excess.
  return earlier ? undefined : countRose(facts);
}

function ofElection(
  { symptom, ops = [], nodes, isOfPast }: FoundViolation,
  facts: Facts,
): Reason | undefined {
  if (symptom !== 'two leaders') {
    const lasts = nodes.flatMap((id) => facts.ops.findLast((op) => op.node === id && isOk(op)) ?? []);
    const behind = lasts.sort((a, b) => Number(a.got[0]) - Number(b.got[0])).at(0);
    const op = isOfPast || (ops.length > 0 && lasts.length < 2) ? ops.at(0) : behind;
    return op && isOk(op) ? answerBegan(op, facts) : undefined;
  }
  const reason = twoNamed(ops, facts);
  const { arrows, tags } = twoLeaders(ops, facts) ?? {};
  return reason && { ...reason, ...(tags && { arrows, tags }) };
}

/** Two nodes each claim to be something, such as the leader of a term. */
function ofClaims({ about = '', actions = [], earlier }: FoundViolation, facts: Facts): Reason | undefined {
  const term = /\d+/.exec(about)?.[0];
  if (!term || !earlier || !actions.every(({ node, value }) => value === `"${node}"`)) return undefined;
  const steps = actions.flatMap(
    ({ node }, i) => stepIn(node, i === 0 ? Infinity : earlier.events, facts) ?? [],
  );
  return twoElected(steps, Number(term), facts);
}

function ofLog(facts: Facts, writes = entryWrites(facts)): Reason | undefined {
  return [truncated, votedForOlderLog, diverged]
    .flatMap((rule) => rule(writes, facts) ?? [])
    .sort((a, b) => a.cause.events - b.cause.events)
    .at(0);
}

function ofKey({ ops = [] }: FoundViolation, op: Op, hasLog: boolean, facts: Facts): Reason | undefined {
  const history = keyHistory(op.ask.key, facts);
  const values = ops.map(valueOf).filter((value) => !Number.isNaN(value));
  const newer = valueOf(ops[ops.length - 1]);
  const refused = hasLog ? undefined : refusedEverywhere(history, newer, facts);
  if (!hasLog)
    return (
      answeredAlone(op, facts) ??
      tookOlder(history, values, facts) ??
      answeredEarly(history, values, false, facts) ??
      (refused ? undefined : lostInCrash(history, newer, facts)) ??
      versionLost(history, facts) ??
      badVersion(history, values, facts) ??
      orderedApart(history, values, facts) ??
      refused ??
      newerIgnored(history, op, newer, facts)
    );
  const writes = entryWrites(facts);
  const isAtStake = (entry: string): boolean => values.some((value) => history.stores(entry, value));
  return (
    (ops.length > 1 ? answeredAlone(op, facts) : undefined) ??
    answeredForReplaced([...ops, ...history.ops], writes, facts) ??
    ofLog(facts, writes) ??
    answeredEarly(history, values, true, facts) ??
    lostInCrash(history, newer, facts) ??
    appendedTwice(writes, isAtStake, facts) ??
    (facts.spells.length === 0 ? answeredFrom(op, facts) : undefined)
  );
}
