/** Edits of whole cards: their names, notes and parameters, and their removal. */
import { combinationProblem, namesIn, paramProblem, type ParamValue } from '../kernel/shared/params';
import { withGuesses, withoutGuess } from '../scenario/system/guessed';
import { COUNT, type Scenario } from '../scenario/system/types';
import { nodesOfPart } from './add';
import { cardOf, changed, namesOf, nodesCalled } from '../scenario/cards/cards';
import { disconnect } from './connect';
import { defined, specOf, valuesOf, withParams, type Kinds } from './kinds';
import { arranged, lanesOf } from './lanes';
import { drawnLinks } from './links';
import { setCount } from './members';
import { freeName, nameProblem, renamed, repointed, takenNames } from './names';
import { OF_WHOLE_CARD, partById } from '../scenario/cards/palette';
import { andThen, missing, refused, settle, type Edit } from './settle';

const NOTE_LENGTH = 200;

/** New names for a card and for what is called after it: `api2` follows `api`. */
export function namesAfter(
  own: readonly string[],
  old: string,
  name: string,
  taken: readonly string[],
): Map<string, string> {
  const names = new Map([[old, name]]);
  for (const one of own.filter((other) => other !== old)) {
    const wish = one.startsWith(old) ? (name + one.slice(old.length)).slice(0, 40) : one;
    names.set(one, freeName(wish, [...taken, ...names.values()]));
  }
  return names;
}

export function rename(kinds: Kinds, scenario: Scenario, old: string, name: string): Edit {
  const card = cardOf(scenario, old);
  if (!card) return missing(old);
  const own = namesOf(card);
  const taken = takenNames(scenario).filter((one) => !own.includes(one));
  const problem = nameProblem(name, taken);
  if (problem !== null) return refused(problem);
  const next = renamed(kinds, scenario, namesAfter(own, card.name, name, taken));
  return settle(kinds, next, next);
}

export const noteOf = ({ nodes }: Pick<Scenario, 'nodes'>): string =>
  [...new Set(nodes.flatMap(({ note }) => note ?? []))].join(' ');

export function setNote(scenario: Scenario, name: string, note: string): Edit {
  const card = cardOf(scenario, name);
  if (!card) return missing(name);
  if (note.length > NOTE_LENGTH)
    return refused(`A note can have ${NOTE_LENGTH} characters, and this one has ${note.length}. Shorten it.`);
  const value = changed(scenario, card.nodes, (node) =>
    defined({ ...node, note: node === card.front && note !== '' ? note : undefined }),
  );
  return { ok: true, value };
}

export function remove(kinds: Kinds, scenario: Scenario, names: readonly string[]): Edit {
  // Spare members go with their autoscaler.
  const unscaled = drawnLinks(kinds, scenario)
    .filter(({ from, type }) => type === 'members' && names.includes(from))
    .reduce<Edit>((edit, link) => andThen(edit, (one) => disconnect(kinds, one, link)), {
      ok: true,
      value: scenario,
    });
  return andThen(unscaled, (before) => {
    const gone = names.flatMap((name) => cardOf(before, name) ?? []).flatMap(namesOf);
    const nodes = before.nodes
      .filter(({ id }) => !gone.includes(id))
      .map((node) => repointed(kinds, node, (name) => (gone.includes(name) ? [] : [name])));
    return settle(kinds, before, { ...before, nodes });
  });
}

/** Sets a parameter of a node, or of all members of a group that have it. That ends its guess. */
export function setParam(
  kinds: Kinds,
  scenario: Scenario,
  name: string,
  param: string,
  value: ParamValue,
): Edit {
  const whole = OF_WHOLE_CARD.includes(param) && cardOf(scenario, name);
  const nodes = (whole && whole.part?.trio ? whole.nodes : nodesCalled(scenario, name)).filter((node) =>
    Object.hasOwn(specOf(kinds, node).params, param),
  );
  if (nodes.length === 0) return refused(`${name} has no setting called ${param}.`);
  for (const node of nodes) {
    const { params } = specOf(kinds, node);
    const spec = params[param];
    const problem =
      paramProblem(spec.title, spec, value) ??
      combinationProblem(params, { ...valuesOf(kinds, node), [param]: value });
    if (problem !== null) return refused(problem);
    const unknown = spec.type === 'ref' && namesIn(spec, value).find((one) => !cardOf(scenario, one));
    if (unknown) return missing(unknown.slice(0, 40));
  }
  const edit = settle(
    kinds,
    scenario,
    changed(scenario, nodes, (node) => withParams(withoutGuess(node, param), { [param]: value })),
  );
  if (param === 'standby' && value === true && cardOf(scenario, name)?.count === 1)
    return andThen(edit, (one) => setCount(kinds, one, name, 2));
  const { group, min, extra } = valuesOf(kinds, withParams(nodes[0], { [param]: value }));
  const resizes = nodes[0].kind === 'autoscaler' && group !== '' && ['min', 'extra'].includes(param);
  return resizes
    ? andThen(edit, (one) => setCount(kinds, one, String(group), Number(min), Number(extra)))
    : edit;
}

/** Makes a part of three kinds of a card. It keeps its name, count, links, zones and note, and the settings and guesses that both have. */
export function convert(kinds: Kinds, scenario: Scenario, name: string, id: string): Edit {
  const [card, part] = [cardOf(scenario, name), partById(id)];
  if (!card || !part) return missing(name);
  const own = namesOf(card);
  const others = scenario.nodes
    .filter((node) => !own.includes(node.id))
    .map((node) => repointed(kinds, node, (one) => [own.includes(one) ? name : one]));
  const before = {
    ...scenario,
    nodes: others,
    links: scenario.links.filter(({ between }) => !between.some((end) => own.includes(end))),
  };
  const specs = kinds.kind(part.kind)?.params ?? {};
  const fits = ([param, value]: [string, ParamValue]): boolean =>
    param in specs && paramProblem(param, specs[param], value) === null;
  const shared = Object.fromEntries(Object.entries(card.front.params ?? {}).filter(fits));
  const guessed = card.front.guessed?.filter((param) => param in specs || param === COUNT);
  const nodes = nodesOfPart(part, name, card.count, takenNames(before)).map((node, i) => {
    const ofCard = Object.entries(shared).filter(([param]) => OF_WHOLE_CARD.includes(param));
    if (i === 0) return defined({ ...withParams(node, Object.fromEntries(ofCard)), note: card.front.note });
    return node.kind === part.kind
      ? defined({
          ...withParams(withGuesses(node, guessed), shared),
          zone: card.members[i - 1].zone,
          spareZones: card.members[i - 1].spareZones,
        })
      : node;
  });
  return settle(kinds, before, arranged({ ...before, nodes: [...others, ...nodes] }, lanesOf(scenario)));
}
