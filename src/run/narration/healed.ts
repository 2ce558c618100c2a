/** The narration rules that apply after a fault has been healed: has the system recovered, and at what cost? */
import { US_PER_S } from '../../kernel/time';
import { describeAbsence, describeRecovery } from './absence';
import { findReactions, describeUnrecoveredMachine } from './reactions';
import { describeOpenFaults } from './action-words';
import type { Facts, Sentence } from './facts';
import { describeWorstImpact, hasPermanentLoss, describePermanentLoss } from './impact';
import type { NarrationContext } from './context';
import {
  describeInFlight,
  describeFailures,
  linkedRequestCount,
  countingPeriodWords,
  fromClients,
} from './losses';
import { impactOfEarlierFault } from './earlier-fault';
import { node, say, textOf } from './parts';
import { countWords } from './quantities';
import { describeRetryLoad } from './retries';
import { violationRule } from './rules';
import { describeErrorRate } from './signal-words';
import { describeSlowdown } from './slowness';
import type { NarrationPart } from './narration';

/** Requests count as still failing if one did within this time before `dueUs`. */
const STILL_FAILING_US = 0.5 * US_PER_S;

/** A reaction to the fault that the system has not reverted, which explains why the impact continues. */
function unrevertedReaction({ context, reactions }: Facts): NarrationPart[] | null {
  return reactions.length > 0 ? null : (findReactions(context, context.atUs).at(0)?.parts ?? null);
}

/** Describes the requests from the time of the fault that are still pending. */
function describeLeftoverRequests({ context, outcomes }: Facts): NarrationPart[] | null {
  const { asked, answered, givenUp } = context.requestsSent(
    outcomes.since.fromUs,
    context.action.healedUs ?? 0,
  );
  const waiting = asked - answered - givenUp;
  return waiting > 0
    ? say`${countWords(waiting, 'request', 'requests')} from the time of the fault may still time out`
    : null;
}

/** Describes a continuing outage. Its failures are counted from its beginning. */
function describeContinuingOutage(facts: Facts): NarrationPart[] {
  const { outcomes } = facts;
  const { since, from } = outcomes;
  const who = from.length === 0 ? say`no request` : say`no request${fromClients(from)}`;
  const size =
    since.givenUp > 0
      ? say`${linkedRequestCount(outcomes, since.givenUp)} failed ${countingPeriodWords(facts)}`
      : describeInFlight(facts);
  return say`but still ${who} is served${size ? say`: ${size}` : ''}`;
}

/** Describes the failures when many of the newest requests still do not succeed; else null. */
function describeContinuingFailures(facts: Facts): NarrationPart[] | null {
  const { context, outcomes } = facts;
  const { since, share, from, isSilent, isServing, isStuck } = outcomes;
  // Closed-loop clients that are waiting send no new requests from which a share could be computed.
  if (share === null && isSilent && isStuck) return describeContinuingOutage(facts);
  if (share === null || share <= 0.08 || (!isSilent && context.dueUs - since.lastUs >= STILL_FAILING_US))
    return null;
  if (isServing && context.action.alsoOpen.length === 0) return null;
  if (share > 0.93 && isSilent) return describeContinuingOutage(facts);
  const words = describeErrorRate(context, from, 'is still') ?? describeInFlight(facts);
  return say`but ${words ?? say`some requests${fromClients(from)} failed a moment ago`}`;
}

/** Names a node that went down by itself, for example out of memory. */
function describeSelfCrash({ world, atUs }: NarrationContext): NarrationPart[] | null {
  const down = world.nodes.find(({ present, up, sinceUs }) => present && !up && sinceUs >= atUs);
  return down ? say`${node(down.id)} is down` : null;
}

/** Says why recovery is not certain yet, when the counters do not show that requests succeed as before. */
function describeUnprovenRecovery({
  context,
  outcomes: { since, isSilent, wasHealthy },
}: Facts): NarrationPart[] | null {
  if (isSilent && context.baselineCount('requests.completed', US_PER_S) > 0) return say`no request succeeds`;
  const isFailing =
    wasHealthy && since.lastUs > Math.max(context.action.healedUs ?? 0, context.dueUs - STILL_FAILING_US);
  return isFailing ? say`some requests failed a moment ago` : null;
}

/** The sentence about recovery from a healed fault, and its cost. Null while it is too early to tell. */
export function narrateAfterHealing(facts: Facts): Sentence | null {
  const { context } = facts;
  const broken = violationRule(facts);
  if (broken) return broken;
  const open = context.action.alsoOpen.length > 0 ? describeOpenFaults(context.action.alsoOpen) : null;
  if (context.sinceUs < Math.max(US_PER_S, context.latencyBoundUs))
    return open && { rule: 'healing', tone: 'warn', parts: open };
  const still = { rule: 'still', tone: 'warn', addition: open } as const;
  const failing = describeContinuingFailures(facts);
  // A node may end a fault after a newer one has begun. “Without this fault” would then be ambiguous.
  const isNewest = context.action.alsoOpen.every(({ atUs }) => atUs <= context.atUs);
  if (failing)
    return (
      (isNewest ? impactOfEarlierFault(facts) : null) ?? {
        ...still,
        parts: failing,
        addition:
          open ??
          describeRetryLoad(context) ??
          unrevertedReaction(facts) ??
          describeWorstImpact(context, true),
      }
    );
  const rest =
    describeRecovery(context) ??
    describeWorstImpact(context, true) ??
    describeSlowdown(context) ??
    describeLeftoverRequests(facts) ??
    (open
      ? null
      : (describeSelfCrash(context) ??
        describeUnrecoveredMachine(context) ??
        describeUnprovenRecovery(facts)));
  const loss = describePermanentLoss(context);
  // With another fault active, it is unknown which of the two the remaining impact comes from.
  const left = rest && (open ? say`but ${rest}` : say`it is not over yet: ${rest}`);
  if (loss && (rest || open) && !(rest && textOf(rest).includes(textOf(loss))))
    return { ...still, parts: loss, addition: open ?? left };
  if (left) return { ...still, parts: left };
  if (open) return { ...still, parts: open, addition: null };
  return narrateRecovery(facts, loss);
}

/** Requests succeed again. The sentence avoids "all is well" if an invariant was violated or data was lost. */
function narrateRecovery(facts: Facts, loss: NarrationPart[] | null): Sentence {
  const { context, outcomes } = facts;
  const lost = outcomes.since.givenUp > 0 ? describeFailures(facts) : null;
  const answered = say`requests succeed as before`;
  if (loss) {
    const parts = lost ? say`${loss}, and ${lost}` : loss;
    return { rule: 'well', tone: 'warn', parts, addition: say`now ${answered}` };
  }
  const done = describeWorstImpact(context, false);
  const both = lost && done ? say`${lost}, and ${done}` : (lost ?? done);
  const wasBroken = context.world.invariants.some(
    ({ brokenAtUs }) => brokenAtUs >= 0 && brokenAtUs < context.atUs,
  );
  return {
    rule: 'well',
    tone: 'good',
    parts: wasBroken || hasPermanentLoss(context) ? answered : say`the system has recovered`,
    addition: describeAbsence(context, 'whenBack') ?? (both && say`before that, ${both}`),
  };
}
