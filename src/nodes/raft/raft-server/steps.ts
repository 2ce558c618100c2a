/** One event of a server in words, from the facts that the algorithm has returned. */
import type { SeenNode, ProtocolStep, StepFormatter } from '../../../kernel/index';
import type { Fact } from '../../../patterns/raft/index';
import { ofNeeded } from '../../wording/phrases';
import { counted, stood, voted, won } from './election-steps';
import { entriesFromTo, namedEntries } from './entries';

export const sayFacts: StepFormatter<readonly Fact[]> = (facts, me, nodes) => {
  const all = facts.flatMap((fact) =>
    isImplied(fact, facts) ? [] : (sayFact(fact, facts, me, nodes) ?? []),
  );
  const major = all.filter(({ isMinor }) => !isMinor);
  const steps = major.length > 0 ? major : all;
  if (steps.length === 0) return null;
  // The server is named once, and is “it” from then on.
  const says = steps
    .map(({ says }, i) => (i === 0 ? says.replace(/^It /, `{${me}} `) : says.replace(`{${me}} `, 'It ')))
    .join(' ');
  const { brief } = steps.findLast((step) => step.brief !== undefined) ?? {};
  return { says, brief, isMinor: major.length === 0, notices: steps.some(({ notices }) => notices) };
};

/** Tells whether the sentence of another fact of the event has this one in it. */
function isImplied(fact: Fact, facts: readonly Fact[]): boolean {
  const has = (...types: Fact['type'][]): boolean => facts.some(({ type }) => types.includes(type));
  if (fact.type === 'newTerm') return has('follows') || (fact.was === 'follower' && has('voted'));
  if (fact.type === 'appended') return has('won');
  return fact.type === 'heartbeat' && facts.length > 1;
}

function sayFact(
  fact: Fact,
  facts: readonly Fact[],
  id: string,
  nodes: readonly SeenNode[],
): ProtocolStep | null {
  const me = `{${id}}`;
  switch (fact.type) {
    case 'timedOut':
      return null;
    case 'stood': {
      const timeout = facts.find((one) => one.type === 'timedOut');
      const isFirst = facts.find(({ type }) => type === 'stood') === fact;
      return stood(fact, isFirst ? timeout : undefined, id, nodes);
    }
    case 'voted':
      return voted(fact.verdict, id, nodes);
    case 'counted':
      return counted(fact, id);
    case 'lateVote':
      return { says: `${me} no longer needs this response from {${fact.voter}}.`, isMinor: true };
    case 'won':
      return won(fact, id);
    case 'newTerm':
      return { says: `${me} learns of term ${fact.term}${givesUp(fact.was)}.` };
    case 'follows': {
      const was = facts.find((one) => one.type === 'newTerm')?.was ?? fact.was;
      return { says: `${me} learns that {${fact.leader}} is leader of term ${fact.term}${givesUp(was)}.` };
    }
    case 'quorumLost':
      return { says: `${me} has heard from no majority for too long, and steps down.`, notices: true };
    case 'removed':
      return { says: `${me} is no longer a member, and stops.` };
    default:
      return sayAboutLog(fact, me);
  }
}

function givesUp(was: string): string {
  if (was === 'leader') return ', and steps down';
  return was === 'candidate' || was === 'preCandidate' ? ', and abandons its election' : '';
}

function sayAboutLog(fact: Fact, me: string): ProtocolStep | null {
  switch (fact.type) {
    case 'heartbeat':
      return { says: `${me} hears from {${fact.leader}}, and restarts its election timer.`, isMinor: true };
    case 'refusedOldTerm':
      return {
        says: `${me} rejects {${fact.leader}}: term ${fact.term} is over, and it is in term ${fact.ownTerm}.`,
      };
    case 'refusedEntries': {
      const entry = `entry ${fact.index}`;
      const why =
        fact.ownTerm === null
          ? `it lacks ${entry}`
          : `its ${entry} is of term ${fact.ownTerm}, not of term ${fact.term}`;
      return { says: `${me} rejects the entries of {${fact.leader}}: ${why}.` };
    }
    case 'dropped': {
      const rest = fact.to > fact.from ? ', and all after it' : '';
      return {
        says: `${me} drops entry ${fact.from}${rest}: the leader has an entry of another term at that index.`,
      };
    }
    case 'stored':
      return { says: `${me} stores ${namedEntries(fact.entries)}.` };
    case 'appended':
      return { says: `${me} appends ${namedEntries([fact.entry])} and sends it to the followers.` };
    case 'confirmed':
      return confirmed(fact, me);
    case 'goesBack':
      return {
        says: `${me} learns that the log of {${fact.follower}} differs. It retries from entry ${fact.next}.`,
      };
    case 'committed': {
      const entries = entriesFromTo(fact.from, fact.to);
      const are = fact.from === fact.to ? 'is' : 'are';
      return {
        says: fact.isLeader ? `${me} commits ${entries}.` : `${me} learns that ${entries} ${are} committed.`,
      };
    }
    case 'compacted':
      return { says: `${me} replaces its log up to entry ${fact.index} by a snapshot.` };
    case 'installed':
      return { says: `${me} installs the snapshot from {${fact.leader}}, up to entry ${fact.index}.` };
    default:
      return null;
  }
}

function confirmed(fact: Extract<Fact, { type: 'confirmed' }>, me: string): ProtocolStep {
  const { follower, index, has, needs } = fact;
  const confirms = `${me} learns that {${follower}} has entry ${index}`;
  if (fact.isCommitted) return { says: `${confirms}, which is committed already.`, isMinor: true };
  if (fact.isOfOldTerm)
    return { says: `${confirms}. A majority has it, but a leader may commit only an entry of its own term.` };
  const copies = needs === null ? `${has} replicas` : ofNeeded(has, needs, 'replica', 'replicas');
  return { says: `${confirms}, and counts ${copies}.` };
}
