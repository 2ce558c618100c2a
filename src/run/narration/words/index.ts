/** Turns a fact into its sentence. */
import { grouped } from '../../../nodes/wording/phrases';
import { cardOf } from '../../../scenario/cards/cards';
import { unitOf } from '../../../scenario/cards/palette';
import { formatLatency, formatRate } from '../../../scenario/text/signal-format';
import { claim, event, node, nodes, running, say, withLinks } from '../../shared/narration-parts';
import { describeCause, FAULT_REASONS, isAboutRequests, ofGroup } from '../../why/cause';
import type { Fact, FactOf, Leadership, Remainder, ToldCause } from '../facts';
import type { NarrationPart, Statement } from '../narration';
import { formatSeconds } from '../../shared/quantities';
import { damageWords, harmWords, levelStatement } from './harm';
import { countPart, earlier, type Scene } from './onset';
import { fromWords, requestWords } from './requests';

const MAX_NAMED = 3;

/** A reaction in the past tense. One from before the action says so. */
function pastWords(words: NarrationPart[], isNew = true): Statement {
  const parts = isNew ? words : earlier(words);
  return { parts, brief: event(parts) };
}

const deposalWords = ({ deposal, epoch }: Leadership): NarrationPart[][] =>
  deposal ? [say`the higher ${epoch} of ${node(deposal.by)} deposed ${node(deposal.of)}`] : [];

const joinClauses = (clauses: readonly NarrationPart[][]): NarrationPart[] =>
  clauses.reduce((all, one) => say`${all}, and ${one}`);

function leaderWords(fact: FactOf<'newLeader' | 'staleLeader'>): Statement {
  const { elected, stale, role, says } = fact;
  const rivals =
    stale.length > 0
      ? [say`the stale ${role} ${nodes(stale)} ${stale.length === 1 ? 'has' : 'have'} not stepped down`]
      : [];
  const deposal = deposalWords(fact);
  if (!elected) return rivals.length > 0 ? { parts: rivals[0] } : pastWords(deposal[0]);
  const { id, isAgain, afterUs } = elected;
  const when = isAgain ? ' again' : afterUs === null ? '' : ` after ${formatSeconds(afterUs)}`;
  return { parts: joinClauses([...deposal, say`${node(id)} ${says}${when || ' now'}`, ...rivals]) };
}

function vacancyWords(fact: FactOf<'leaderless'>): Statement {
  const vacancy = say`${fact.isNew ? '' : 'still '}no node ${fact.says}${fact.isNew ? ' now' : ''}`;
  return { parts: joinClauses([...deposalWords(fact), vacancy]) };
}

function spikeWords({ charts }: Scene, { peak, worst, baseline, isSlower }: FactOf<'spikeLoad'>): Statement {
  const latency = `latency${charts.scope.waits ? ' of jobs' : ''}`;
  const rise = isSlower
    ? running(
        `p99 ${latency} from ${formatLatency(baseline.p99Ms)} to ${formatLatency(worst.p99Ms)}`,
        latency,
      )
    : running(
        `throughput from ${formatRate(baseline.throughput)} to ${formatRate(peak.throughput)} req/s`,
        'throughput',
      );
  return pastWords(say`${running('at its peak, ')}the spike raised the ${rise}`);
}

function unreachedWords(fact: FactOf<'unreached'>): Statement {
  const [caller, callee] = [node(fact.caller), node(fact.callee)];
  return { parts: say`${caller} ${fact.leads === null ? '' : `${fact.leads}, but `}cannot reach ${callee}` };
}

function retryWords(
  { session, tightness }: Scene,
  { receiver, isGroup, perSec, usual, isEarly }: FactOf<'retryStorm'>,
): Statement {
  const card = cardOf(session.spec.scenario, receiver);
  const isPlural = isGroup && card && card.name !== receiver;
  const who = isPlural
    ? say`the ${unitOf(card.part)[1]} of ${card.name}`
    : say`${isGroup ? receiver : node(receiver)}`;
  const load = say`${who} ${isPlural ? 'get' : 'gets'} ${grouped(Math.round(perSec))} attempts/s instead of ${grouped(Math.round(usual))}${tightness > 0 ? '' : ', on average over the last seconds'}`;
  return isEarly
    ? { parts: say`retries add load: ${load}`, brief: event(say`retries add load on ${who}`) }
    : {
        parts: say`a retry storm keeps the load high: ${load}`,
        brief: event(say`a retry storm keeps the load on ${who} high`),
      };
}

/** Without numbers, nothing else shows that the cause is not that of all the errors in the chart. */
function briefFormOf({ affected, hasOlderErrors }: ToldCause): Parameters<typeof describeCause>[1] {
  return hasOlderErrors ? 'latestFailed' : affected.outcome;
}

/** Only after a total does a cause say which part of it it explains. */
function causeWords({ tightness }: Scene, cause: ToldCause, ownWords?: NarrationPart[]): Statement {
  const { reason, isOfLatest, affected } = cause;
  const parts = ownWords ?? withLinks(describeCause(cause, affected.outcome === 'slow' ? 'slow' : 'alone'));
  // While the run plays, the sentence on the harm may appear later or leave earlier.
  const alone = ownWords ?? withLinks(describeCause(cause, briefFormOf(cause)));
  const brief = ([...FAULT_REASONS, 'wasFull'].includes(reason) ? event : claim)(alone);
  if (!isOfLatest || tightness > 1) return { parts, brief };
  if (isAboutRequests(reason)) return { parts: withLinks(describeCause(cause, 'latest')), brief };
  const verb = affected.outcome === 'fallback' ? 'got a fallback' : 'failed';
  return { parts: say`the latest ${verb} because ${parts}`, brief };
}

/** A cause is put down to a group or to one of its members, depending on which of them the last requests have met. */
function groupCauseWords({ session: { model } }: Scene, cause: ToldCause): NarrationPart[][] {
  const member = model.nodes.find(({ id }) => id === cause.part);
  return member ? [withLinks(describeCause(ofGroup(cause, member.group), briefFormOf(cause)))] : [];
}

function remainderWords(scene: Scene, remainder: Remainder): Statement {
  switch (remainder.kind) {
    case 'catchUp':
      return { parts: remainder.says ?? say`not all nodes are back in service` };
    case 'backlog': {
      const { at, count } = remainder;
      return at
        ? levelStatement({ ...remainder, shares: [{ id: at, count }], isNew: false })
        : { parts: say`a backlog remains` };
    }
    case 'lag':
      return {
        parts: say`${remainder.at ? node(remainder.at) : 'a replica'} ${running(`still lacks ${remainder.lacks}`, 'has not caught up yet')}`,
      };
    case 'down':
      return { parts: say`${remainder.at ? node(remainder.at) : 'a node'} is down` };
    default:
      return factWords(scene, remainder);
  }
}

export function factWords(scene: Scene, fact: Fact): Statement {
  if ('requests' in fact) return requestWords(scene, fact);
  const { nodes: ids = [] } = fact;
  switch (fact.kind) {
    case 'violation':
    case 'loss':
      return damageWords(scene, fact);
    case 'harm':
    case 'pastHarm':
      return harmWords(scene, fact);
    case 'cause':
    case 'linkCause':
    case 'plainCause':
      return { ...causeWords(scene, fact.cause), alsoTrue: groupCauseWords(scene, fact.cause) };
    case 'wait':
      return fact.cause ? causeWords(scene, fact.cause, fact.says) : { parts: fact.says };
    case 'silentClients':
      return fact.isPast
        ? pastWords(say`no requests were sent${fromWords(ids)} during the outage`)
        : { parts: say`no requests are sent${fromWords(ids)} now` };
    case 'outOfMemory':
      return pastWords(
        say`${ids.length > MAX_NAMED ? countPart(ids.length, 'node') : nodes(ids)} ran out of memory`,
        fact.isNew,
      );
    case 'spikeLoad':
      return spikeWords(scene, fact);
    case 'unreached':
      return unreachedWords(fact);
    case 'leaderless':
      return vacancyWords(fact);
    case 'newLeader':
    case 'staleLeader':
      return leaderWords(fact);
    case 'protocolEvent':
      return pastWords(say`${countPart(fact.count, fact.harm.one, fact.harm.many)}`);
    case 'transition':
      return pastWords(fact.says, fact.isNew);
    case 'retryStorm':
      return retryWords(scene, fact);
    case 'userEntry':
      return fact.isPending
        ? { parts: say`${fact.says}`, brief: claim(say`${fact.label} is not committed yet`) }
        : pastWords(say`${fact.says}`);
    case 'unfinished': {
      const { parts, brief = claim(parts), alsoTrue } = remainderWords(scene, fact.remainder);
      const hasPaused = 'amount' in fact.remainder && fact.remainder.amount.hasPaused;
      return { parts: say`it ${hasPaused ? 'may not be' : 'is not'} over yet: ${parts}`, brief, alsoTrue };
    }
    case 'recovered':
      return {
        parts: fact.hasSuffered
          ? say`the system has recovered`
          : say`no request failed, and the system is healthy`,
      };
    default:
      return { parts: fact.says };
  }
}
