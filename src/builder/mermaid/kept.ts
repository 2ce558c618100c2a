/** A system that the palette cannot draw keeps its nodes in comments. Its boxes and arrows can still be edited. */
import type { Scenario } from '../../scenario/system/types';
import { cardsOf, hasStandby, namesOf } from '../../scenario/cards/cards';
import { disconnect } from '../connect';
import { rename } from '../edits';
import type { Kinds } from '../kinds';
import { drawnLinks } from '../links';
import { setCount } from '../members';
import { nameProblem, repointed } from '../names';
import { andThen, settle, type Edit } from '../settle';
import { isKept, type Link } from './arrows';
import type { Guess } from './parts';

/** References without a port that an import fills by itself. */
const GUESSED = ['.canary', '.balancer'];

/** Own code does not fit into comments. */
export function needsNodes(kinds: Kinds, scenario: Scenario): boolean {
  const hasOtherKinds = cardsOf(scenario).some(
    ({ part, members }) => !part?.family || members.some(({ kind }) => kind !== part.kind),
  );
  const hasOtherLinks = drawnLinks(kinds, scenario).some(
    ({ type, port }) => type === 'own' && !GUESSED.includes(port),
  );
  const lacksRouter = cardsOf(scenario).some(({ part, front }) => part?.trio && front.kind === part.kind);
  const hasOtherNames = cardsOf(scenario).some(({ name }) => nameProblem(name, []) !== null);
  const hasOtherWays = cardsOf(scenario).some((card) => hasStandby(card) || card.front.routing);
  return (
    !scenario.programs && (hasOtherWays || hasOtherNames || hasOtherKinds || hasOtherLinks || lacksRouter)
  );
}

/** The nodes of the comments, with the names, counts and arrows that the flowchart has now. */
export function keptDrawing(
  kinds: Kinds,
  empty: Scenario,
  guesses: readonly Guess[],
  links: readonly Link[],
): Edit {
  const kept = guesses.flatMap(({ card, label, count }) => (card ? { card, label, count } : []));
  const all = kept.flatMap(({ card }) => card.nodes);
  const there = namesOf({ nodes: all });
  const nodes = all.map((node) => repointed(kinds, node, (name) => (there.includes(name) ? [name] : [])));
  const whole = { ...empty, nodes };
  let edit = settle(kinds, empty, whole);
  for (const link of drawnLinks(kinds, whole))
    if (
      !links.some((one) => isKept(one) && one.from.card?.name === link.from && one.to.card?.name === link.to)
    )
      edit = andThen(edit, (now) => disconnect(kinds, now, link));
  for (const { card, label, count } of kept) {
    if (count !== undefined && count !== Math.max(1, card.count))
      edit = andThen(edit, (now) => setCount(kinds, now, card.name, count));
    if (label !== card.name) edit = andThen(edit, (now) => rename(kinds, now, card.name, label));
  }
  return edit;
}
