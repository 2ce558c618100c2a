/** Draws the parts and links that were guessed, with the edits of the builder. */
import type { Checked } from '../../patterns/reading/checked';
import type { Scenario } from '../../scenario/system/types';
import { add } from '../add';
import { cardOf, changed } from '../../scenario/cards/cards';
import { connectAll, linkProblem, portFor } from '../connect';
import { setNote, setParam } from '../edits';
import { valuesOf, withParams, type Kinds } from '../kinds';
import { byFlow } from '../lanes';
import { callFacts, setCall } from '../link-settings';
import { drawnLinks } from '../links';
import { setManaged } from '../members';
import { freeName, nameProblem, renamed, takenNames } from '../names';
import { partById } from '../../scenario/cards/palette';
import type { Edit } from '../settle';
import { drop, isKept, type Link } from './arrows';
import { keptDrawing } from './kept';
import { isDrawn, type Guess, type Names } from './parts';
import { PASS_THROUGH } from './roles';
import { PASSING, percentOf, secondGroupOf, splitOf, withSplit } from './splitting';

/** Letters that are no other letter with an accent. */
const LETTERS = new Map(
  Object.entries({ ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ð: 'd', þ: 'th', ı: 'i' }),
);

const or = (edit: Edit, before: Scenario): Scenario => (edit.ok ? edit.value : before);

/** The label where it can be a name, or else what is left of it. */
function nameOf({ label, box, part }: Guess, scenario: Scenario): string {
  const short = label
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/\p{L}/gu, (letter) => LETTERS.get(letter) ?? letter)
    .replace(/\W+/g, '-')
    .slice(0, 24)
    .replace(/^-|-$/g, '');
  const wish = [label, short, box?.id ?? ''].find((name) => nameProblem(name, []) === null);
  return freeName(wish ?? partById(part)?.name ?? 'frontend', takenNames(scenario));
}

function withCard(kinds: Kinds, before: Scenario, guess: Guess, name: string, row: number): Edit {
  const passes = guess.part === PASS_THROUGH;
  const added = add(kinds, before, passes ? 'service' : guess.part, name, guess.count, { lane: 0, row });
  if (!added.ok) return { ok: false, problem: `At the box “${guess.label.slice(0, 40)}”: ${added.problem}` };
  const isWhole = !guess.box || guess.label.toLowerCase().replaceAll(' ', '-') === name.toLowerCase();
  const noted = or(setNote(added.value, name, isWhole ? '' : guess.label.slice(0, 200)), added.value);
  const value = or(setManaged(kinds, noted, name, guess.isManaged === true), noted);
  const card = cardOf(value, name);
  if (card && passes)
    return { ok: true, value: changed(value, card.nodes, (node) => withParams(node, PASSING)) };
  // A quorum needs as many servers as a key has copies.
  const isSmall =
    card && guess.part === 'key-value' && card.count < Number(valuesOf(kinds, card.front).replicas);
  return isSmall ? setParam(kinds, value, name, 'replicas', card.count) : { ok: true, value };
}

/** The members of a group of twins are named after their boxes. */
function withMemberNames(kinds: Kinds, scenario: Scenario, guess: Guess, name: string): Scenario {
  return (guess.memberLabels ?? []).reduce((now, label, i) => {
    const member = cardOf(now, name)?.members.at(i);
    const id = nameOf({ ...guess, label }, { ...now, nodes: now.nodes.filter((node) => node !== member) });
    return member ? renamed(kinds, now, new Map([[member.id, id]])) : now;
  }, scenario);
}

/** Drops a link that the builder has refused, and sets a call that is not needed. */
function checked(kinds: Kinds, linked: Scenario, links: readonly Link[], names: Names): Scenario {
  return links.reduce((now, link) => {
    const [from, to] = [link.from, link.to].map((one) => cardOf(linked, names.get(one) ?? ''));
    if (!from || !to) return now;
    const drawn = drawnLinks(kinds, linked).find((one) => one.from === from.name && one.to === to.name);
    if (!drawn) {
      const problem = linkProblem(kinds, linked, from, portFor(kinds, linked, from, to), to);
      drop(link, problem?.split(/(?<=\.) /)[0] ?? `${from.name} can be linked to only one component.`);
    }
    if (!drawn || link.is !== 'not-needed') return now;
    const may = callFacts(kinds, linked, drawn)?.optional ?? 'never';
    if (may === 'never') Object.assign(link, { is: 'needed', because: 'This link is always required.' });
    if (may === 'reads') link.because = `${link.because ?? ''} Writes still need the store.`;
    if (may === 'never' || may === 'always') return now;
    return or(setCall(kinds, now, drawn, { optional: true }), now);
  }, linked);
}

/** An autoscaler asks the balancer in front of its servers. That is no link at a port. */
function isWatching({ from, to }: Link, links: readonly Link[]): boolean {
  if (from.part !== 'autoscaler' || to.part !== 'balancer') return false;
  const scaled = links.filter((one) => one.from === from).map((one) => one.to);
  return links.some((one) => one.from === to && scaled.includes(one.to));
}

/** @param isExport the flowchart has all links, also those that the builder would add by itself */
export function drawCards(
  kinds: Kinds,
  empty: Scenario,
  guesses: readonly Guess[],
  links: readonly Link[],
  isExport: boolean,
): Checked<{ scenario: Scenario; names: Names }> {
  const begun = keptDrawing(kinds, empty, guesses, links);
  if (!begun.ok) return begun;
  let scenario = begun.value;
  const old = drawnLinks(kinds, scenario);
  const names = new Map(guesses.filter(({ card }) => card).map((guess) => [guess, guess.label]));
  const fresh = guesses.filter(({ card }) => !card);
  const seconds = fresh.flatMap((guess) => secondGroupOf(guess, links, isExport) ?? []);
  const firsts = links.filter((link) => !seconds.includes(link));
  const splits = fresh.filter(isDrawn).flatMap((guess) => splitOf(guess, firsts) ?? []);
  const routed = splits.flatMap((split) => split.routed);
  for (const guess of fresh.filter(isDrawn)) {
    const name = nameOf(guess, scenario);
    const added = withCard(kinds, scenario, guess, name, names.size);
    if (!added.ok) return added;
    scenario = withMemberNames(kinds, added.value, guess, name);
    names.set(guess, name);
  }
  const kept = links.filter(isKept);
  const pairs = kept
    .filter((link) => !isWatching(link, kept) && !seconds.includes(link) && !routed.includes(link))
    .map(({ from, to }) => [names.get(from) ?? '', names.get(to) ?? ''] as const)
    .filter(([from, to]) => !old.some((one) => one.from === from && one.to === to));
  const { edit } = connectAll(kinds, scenario, [
    ...new Map(pairs.map((pair) => [pair.join(), pair])).values(),
  ]);
  if (!edit.ok) return edit;
  scenario = edit.value;
  for (const link of seconds) {
    const [name, second] = [link.from, link.to].map((one) => names.get(one) ?? '');
    scenario = or(setParam(kinds, scenario, name, 'canary', second), scenario);
    scenario = or(setParam(kinds, scenario, name, 'canaryRatio', percentOf(link) / 100), scenario);
  }
  for (const [scaler, name] of names) {
    const watched = kept.find((link) => link.from === scaler && isWatching(link, kept));
    if (scaler.part === 'autoscaler' && isExport && !scaler.card)
      scenario = or(
        setParam(kinds, scenario, name, 'balancer', (watched && names.get(watched.to)) ?? ''),
        scenario,
      );
  }
  for (const split of splits) {
    const next = withSplit(kinds, scenario, split, names);
    if (!next.ok) return next;
    scenario = next.value;
  }
  if (routed.length > 0) scenario = byFlow(scenario, drawnLinks(kinds, scenario));
  scenario = checked(kinds, scenario, kept, names);
  return { ok: true, value: { scenario, names } };
}
