/** The one table that decides which facts the narration tells, and in which order. */
import type { Fact, FactKind } from './facts';
import type { NarrationRule, NarrationTone } from './narration';

/** Each slot holds one fact. They are read in this order, except for those that `placeOf` moves. */
const SLOTS = [
  'entry',
  'memory',
  'damage',
  'reaction',
  'event',
  'verdict',
  'clients',
  'requests',
  'others',
  'cause',
  'harm',
  'note',
] as const;

interface Row {
  slot: (typeof SLOTS)[number];
  rule: NarrationRule;
  tone: NarrationTone;
  /** It is not told if one of these has been measured, since they say the same or belie it. */
  yieldsTo?: readonly FactKind[];
  /** It is told only if one of these has been measured. */
  needs?: readonly FactKind[];
}

/** The signals show that something is wrong now. */
export const TROUBLE: readonly FactKind[] = [
  'outage',
  'errors',
  'stalled',
  'pending',
  'unconfirmed',
  'fallbacks',
  'latency',
  'throughput',
];
const DAMAGE: readonly FactKind[] = ['violation', 'loss'];
const SUFFERING: readonly FactKind[] = [...DAMAGE, ...TROUBLE, 'othersFail', 'harm', 'pastHarm'];
const OWN_WORDS: readonly FactKind[] = ['actionEffect', 'actionSuccess', 'downtime'];
export const LEADERSHIP: readonly FactKind[] = ['leaderless', 'staleLeader', 'newLeader'];
const REACTIONS: readonly FactKind[] = [...OWN_WORDS, ...LEADERSHIP, 'protocolEvent', 'missedWork', 'risk'];

/** What the system does about a fault. */
const RESPONSES: readonly FactKind[] = ['transition', 'newLeader'];

const row = (slot: Row['slot'], rule: Row['rule'], tone: Row['tone'], rest?: Partial<Row>): Row => ({
  slot,
  rule,
  tone,
  ...rest,
});

/** The most important first. */
const RANKING: Readonly<Record<FactKind, Row>> = {
  violation: row('damage', 'invariant', 'bad'),
  loss: row('damage', 'loss', 'bad'),
  outOfMemory: row('memory', 'reaction', 'bad'),
  userEntry: row('entry', 'reaction', 'calm'),
  outage: row('requests', 'outage', 'bad'),
  actionEffect: row('reaction', 'reaction', 'warn'),
  errors: row('requests', 'errors', 'bad'),
  stalled: row('requests', 'pending', 'warn'),
  pending: row('requests', 'pending', 'warn'),
  unconfirmed: row('requests', 'pending', 'warn'),
  fallbacks: row('requests', 'degraded', 'warn'),
  latency: row('requests', 'degraded', 'warn'),
  throughput: row('requests', 'degraded', 'warn'),
  idle: row('requests', 'idle', 'calm', { yieldsTo: ['unfinished'] }),
  othersFail: row('others', 'errors', 'bad'),
  unfinished: row('verdict', 'notRecovered', 'warn'),
  recovered: row('verdict', 'recovered', 'good'),
  // A kind knows only its own nodes, so its good news must not hide a problem elsewhere.
  actionSuccess: row('reaction', 'reaction', 'good', { yieldsTo: [...DAMAGE, ...TROUBLE] }),
  downtime: row('reaction', 'reaction', 'warn'),
  staleLeader: row('reaction', 'reaction', 'warn'),
  newLeader: row('reaction', 'reaction', 'good'),
  retryStorm: row('reaction', 'reaction', 'warn', { needs: TROUBLE }),
  cause: row('cause', 'reaction', 'warn'),
  plainCause: row('cause', 'reaction', 'warn'),
  explanation: row('note', 'reaction', 'warn', { needs: SUFFERING, yieldsTo: REACTIONS }),
  wait: row('cause', 'reaction', 'warn'),
  leaderless: row('reaction', 'leaderless', 'warn'),
  unproven: row('requests', 'unproven', 'warn', { yieldsTo: ['unfinished'] }),
  errorCount: row('requests', 'healing', 'warn', { yieldsTo: DAMAGE }),
  errorsStopped: row('requests', 'errorsStopped', 'warn'),
  missedWork: row('reaction', 'reaction', 'warn'),
  risk: row('reaction', 'reaction', 'warn'),
  transition: row('reaction', 'reaction', 'warn', { yieldsTo: ['protocolEvent', 'explanation'] }),
  harm: row('harm', 'impact', 'warn'),
  linkCause: row('cause', 'reaction', 'warn'),
  protocolEvent: row('event', 'reaction', 'warn', { yieldsTo: OWN_WORDS }),
  silentClients: row('clients', 'idle', 'calm', { yieldsTo: ['idle'] }),
  comeback: row('clients', 'reaction', 'calm'),
  spikeLoad: row('others', 'reaction', 'calm'),
  pastHarm: row('harm', 'impact', 'warn', {
    yieldsTo: ['idle', 'comeback', 'unfinished', 'outage', 'errors'],
  }),
  usualErrors: row('requests', 'usualErrors', 'calm', { yieldsTo: ['unfinished', 'harm'] }),
  unreached: row('reaction', 'impact', 'warn', { yieldsTo: SUFFERING }),
  succeeding: row('requests', 'noImpact', 'calm'),
  noErrors: row('requests', 'noImpact', 'calm', {
    yieldsTo: [...SUFFERING, ...OWN_WORDS, 'unfinished', 'recovered'],
  }),
  tooEarly: row('requests', 'tooEarly', 'calm', {
    yieldsTo: [...SUFFERING, ...REACTIONS, 'wait', 'transition', 'unfinished'],
  }),
};

export const KINDS = Object.keys(RANKING);
/** More facts than this are not read. */
const MAX_FACTS = 4;

/** A wait that is not the requests' cause follows the harm, which it may explain. */
const slotOf = (fact: Fact): Row['slot'] =>
  fact.kind === 'wait' && !fact.cause ? 'note' : RANKING[fact.kind].slot;
export const ruleOf = ({ kind }: Fact): NarrationRule => RANKING[kind].rule;
export const isCause = ({ kind }: Fact): boolean =>
  ['cause', 'plainCause', 'linkCause', 'wait', 'explanation', 'retryStorm'].includes(kind);
export const toneOf = ({ kind, tone }: Fact): NarrationTone => tone ?? RANKING[kind].tone;

/** Whether a more important fact has told its metric, or has the kind's own words for the same fault. */
function repeats({ kind, nodes = [], metrics = [] }: Fact, told: Fact): boolean {
  if (kind === 'silentClients')
    return told.kind === 'downtime' && nodes.every((id) => id === told.nodes?.at(0));
  if (kind === 'wait') return told.kind === 'downtime' || told.kind === 'explanation';
  return metrics.some((metric) => told.metrics?.includes(metric));
}

/** Whether another fact says more: about all the nodes of a plain cause, or about why harm outlasts the faults. */
function isCovered(fact: Fact, other: Fact): boolean {
  if (LEADERSHIP.includes(fact.kind)) return other.kind === 'retryStorm' && other.outlastsFaults;
  if (fact.kind !== 'plainCause') return false;
  const ownWords = fact.cause.reason === 'openBreaker' ? ['transition'] : ['explanation', 'downtime'];
  return ownWords.includes(other.kind) && (fact.nodes ?? []).every((id) => other.nodes?.includes(id));
}

export function byRank(facts: readonly Fact[]): Fact[] {
  return facts.toSorted((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
}

/** The facts to tell, the most important first. */
export function chooseFacts(measured: readonly Fact[]): Fact[] {
  const has = (facts: readonly Fact[], kinds: readonly FactKind[]): boolean =>
    facts.some(({ kind }) => kinds.includes(kind));
  const relevant = measured.filter(({ kind }) => has(measured, RANKING[kind].needs ?? [kind]));
  const standing = relevant.filter(({ kind }) => !has(relevant, RANKING[kind].yieldsTo ?? []));
  const chosen: Fact[] = [];
  for (const fact of byRank(standing.filter((one) => !standing.some((other) => isCovered(one, other)))))
    if (!chosen.some((told) => slotOf(told) === slotOf(fact) || repeats(fact, told))) chosen.push(fact);
  return chosen.slice(0, MAX_FACTS);
}

/** Whether all that it tells happened before the action. What a fault has lost stays its effect after its end. */
export function isOlder(fact: Fact): boolean {
  if (fact.kind === 'loss') return !fact.isNew && !fact.isOwn;
  return ['outOfMemory', 'transition'].includes(fact.kind) && 'isNew' in fact && !fact.isNew;
}

/**
 * The place of a fact in the text, which follows the order in which things happened: the system responds after requests
 * have suffered, and recovers last. What is older than the action comes after all that followed it.
 * @param told all facts of the text
 */
export function placeOf(fact: Fact, told: readonly Fact[]): number {
  const own = SLOTS.indexOf(slotOf(fact));
  const hasSuffered = told.some((one) => 'requests' in one && toneOf(one) !== 'calm');
  if (isOlder(fact)) return SLOTS.length + 1 + own;
  if (fact.kind === 'recovered') return SLOTS.length;
  return hasSuffered && RESPONSES.includes(fact.kind) ? SLOTS.indexOf('cause') + 1 / 2 : own;
}

export function inReadingOrder(facts: readonly Fact[]): Fact[] {
  return facts.toSorted((a, b) => placeOf(a, facts) - placeOf(b, facts));
}
