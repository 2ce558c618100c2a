/** Keeps a narration from saying a fact twice, as when an invariant and a metric both count stale reads. */
import type { NarrationContext } from './context';
import type { NarrationPart, Statement } from './narration';
import { say, textOf, truncate } from '../shared/narration-parts';

/** Splits a text before the punctuation that begins a clause. */
const CLAUSE_START = /(?=[:;.] )/;

/** A clause without what may differ between two statements of one fact: the count, its period, and remarks. */
function factOf(clause: string): string {
  return clause
    .replace(/^[:;.] /, '')
    .split(/ since | \(/)[0]
    .replace(/^[\d,]+ /, '# ')
    .replace(/ still\b| now$| after [\d.]+ s$/g, '')
    .toLowerCase();
}

/** Why a fact goes on after the faults have ended, as a clause with its colon; empty when no kind knows. */
function explainPersistence(context: NarrationContext, fact: string): string {
  const reason = context.nodes
    .flatMap((one) => context.kindOf(one).narration?.whyStale?.(one.params) ?? [])
    .at(0);
  return reason !== undefined && fact.endsWith(' stale') ? `: ${reason}` : '';
}

/** The statements without the closing clauses that the opening or an earlier statement has said. */
export function withoutRepeats(
  context: NarrationContext,
  opening: readonly NarrationPart[],
  statements: readonly Statement[],
): Statement[] {
  const told = textOf(opening).split(CLAUSE_START).map(factOf);
  return statements.flatMap((statement) => {
    const clauses = textOf(statement.parts).split(CLAUSE_START);
    const facts = clauses.map(factOf);
    const kept = facts.findLastIndex((fact) => !told.includes(fact)) + 1;
    told.push(...facts);
    if (kept === clauses.length) return statement;
    if (kept === 0) return [];
    const reason = statement.rule === 'notRecovered' ? explainPersistence(context, facts[kept]) : '';
    return {
      ...statement,
      parts: say`${truncate(statement.parts, clauses.slice(0, kept).join('').length)}${reason}`,
    };
  });
}
