/** Reconstructs leader elections from the run's marks, its record of notable events such as transitions. Pure. */
import type { Mark } from '../../../protocol/messages';

export interface Election {
  /** The term of the election. */
  epoch: number;
  /** What the protocol calls a term. The default is `term`. */
  word?: string;
  /** The time and event at which the first candidate started the election. */
  atUs: number;
  event: number;
  candidates: readonly string[];
  /** The winner; empty when there is none, or none yet. */
  winner: string;
  /**
   * `split`: several candidates and no winner. `failed`: one candidate, who did not win. `open`: the election is
   * still in progress.
   */
  outcome: 'won' | 'split' | 'failed' | 'open';
}

/** The machine id in a transition of the node's own state, as opposed to one of its other machines. */
const OWN_MACHINE = '';

/** All elections with a candidate, by term. */
export function electionsOf(marks: readonly Mark[]): Election[] {
  const electionByTerm = new Map<
    number,
    { atUs: number; event: number; candidates: string[]; winner: string }
  >();
  const states = new Map<string, string>();
  for (const { node, moved, kind, epoch, atUs, event } of marks) {
    if (moved?.machine === OWN_MACHINE) states.set(node, moved.change.to);
    if (epoch === undefined) continue;
    const state = states.get(node);
    const isCandidacy = (moved?.machine === OWN_MACHINE || kind === 'epoch') && state === 'candidate';
    if (isCandidacy) {
      const existing = electionByTerm.get(epoch);
      if (!existing) electionByTerm.set(epoch, { atUs, event, candidates: [node], winner: '' });
      else if (!existing.candidates.includes(node)) existing.candidates.push(node);
    }
    const election = moved?.change.to === 'leader' ? electionByTerm.get(epoch) : undefined;
    if (election) election.winner = node;
  }
  const newest = Math.max(...electionByTerm.keys());
  return [...electionByTerm]
    .sort(([a], [b]) => a - b)
    .map(([epoch, one]) => ({ epoch, ...one, outcome: outcomeOf(one, epoch === newest) }));
}

function outcomeOf(
  { winner, candidates }: { winner: string; candidates: readonly string[] },
  newest: boolean,
): Election['outcome'] {
  if (winner !== '') return 'won';
  if (newest) return 'open';
  return candidates.length > 1 ? 'split' : 'failed';
}

/** `s1, s2 and s4`. */
function joinNames(names: readonly string[]): string {
  const last = names.at(-1) ?? '';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}

/** The result of an election in words. */
export function describeElection({ epoch, word = 'term', candidates, winner, outcome }: Election): string {
  const candidacy = `${joinNames(candidates)} started an election`;
  const outcomeTexts = {
    won:
      candidates.length === 1 && candidates[0] === winner ? `${winner} won` : `${candidacy}, ${winner} won`,
    split: `${candidacy}, the votes were split`,
    failed: `${candidacy} and did not win`,
    open: candidacy,
  };
  return `${word.charAt(0).toUpperCase()}${word.slice(1)} ${epoch}: ${outcomeTexts[outcome]}`;
}

/** The SVG path of an election's mark, centred at 0. It is a diamond, which is split when the votes were split. */
export function electionPath(outcome: Election['outcome']): string {
  return outcome === 'split' ? 'M-1-6-6 0-1 6zM1-6 6 0 1 6z' : 'M0-6 6 0 0 6-6 0z';
}
