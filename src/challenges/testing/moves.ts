/** The edits that a player can make in the builder, chosen at random. */
import { add } from '../../builder/add';
import { cardsOf, groupOf } from '../../scenario/cards/cards';
import { connect, disconnect } from '../../builder/connect';
import { remove, setParam } from '../../builder/edits';
import { specOf, valuesOf } from '../../builder/kinds';
import { isFree } from '../../builder/limits';
import { callFacts, setCall, setCarried } from '../../builder/link-settings';
import { drawnLinks } from '../../builder/links';
import { setCount } from '../../builder/members';
import { andThen, refused, type Edit } from '../../builder/settle';
import { isRelevant, type ParamSpec, type ParamValue } from '../../kernel/shared/params';
import { builtIn as kinds } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import type { Challenge } from '../shared/types';

export type Choose = <T>(all: readonly T[]) => T;
type Move = (design: Scenario, choose: Choose, challenge: Challenge) => Edit;

const among = <T>(all: readonly T[], choose: Choose, edit: (one: T) => Edit): Edit =>
  all.length > 0 ? edit(choose(all)) : refused('There is nothing to choose.');
const link = (from: string, to: string) => (design: Scenario) => connect(kinds, design, from, null, to);
const inTurn = (first: Edit, steps: readonly ((design: Scenario) => Edit)[]): Edit =>
  steps.reduce(andThen, first);

function otherValue(spec: ParamSpec, now: ParamValue, choose: Choose): ParamValue {
  if (spec.type === 'choice') return choose(spec.options).value;
  if (spec.type !== 'number') return !now;
  const wish = (Number(now) || 100) * choose([0, 0.05, 0.1, 0.25, 0.5, 2, 4, 20]);
  return Math.min(spec.max, Math.max(spec.min, spec.integer ? Math.round(wish) : wish));
}

const setting: Move = (design, choose, challenge) => {
  const firsts = new Map(design.nodes.map((node) => [groupOf(node), node]));
  const all = [...firsts].flatMap(([name, node]) => {
    const values = valuesOf(kinds, node);
    return Object.entries(specOf(kinds, node).params)
      .filter(
        ([param, spec]) => spec.type !== 'ref' && isFree(challenge, node, param) && isRelevant(spec, values),
      )
      .map(
        ([param, spec]) =>
          () =>
            setParam(kinds, design, name, param, otherValue(spec, values[param], choose)),
      );
  });
  return among(all, choose, (edit) => edit());
};

const resize: Move = (design, choose) =>
  among(cardsOf(design), choose, ({ name, count }) =>
    setCount(kinds, design, name, count + choose([-3, -2, -1, -1, 1, 1, 2])),
  );

/** A new part between two others, or beside one. */
const insert: Move = (design, choose, { offers }) =>
  andThen(
    among(offers, choose, (id) => add(kinds, design, id)),
    (value) => {
      const [{ name }, ...old] = cardsOf(value).toReversed();
      const links = drawnLinks(kinds, design);
      const cut = links.length > 0 && choose([true, false]) ? choose(links) : undefined;
      if (cut) return inTurn(disconnect(kinds, value, cut), [link(cut.from, name), link(name, cut.to)]);
      const [before, behind] = [link(choose(old).name, name), link(name, choose(old).name)];
      return inTurn({ ok: true, value }, choose([[before], [behind], [before, behind]]));
    },
  );

/** A part goes, and its callers turn to what stood behind it. */
const bypass: Move = (design, choose) => {
  const [{ name }, links] = [choose(cardsOf(design)), drawnLinks(kinds, design)];
  const next = links.find(({ from }) => from === name);
  const steps = links.flatMap(({ from, to }) => (next && to === name ? link(from, next.to) : []));
  return inTurn(remove(kinds, design, [name]), steps);
};

const relink: Move = (design, choose) =>
  link(choose(cardsOf(design)).name, choose(cardsOf(design)).name)(design);

const call: Move = (design, choose) =>
  among(
    drawnLinks(kinds, design).filter((one) => callFacts(kinds, design, one)),
    choose,
    (one) =>
      choose([
        () => disconnect(kinds, design, one),
        () => setCarried(kinds, design, one, choose(['all', 'reads', 'writes'] as const)),
        () => setCall(kinds, design, one, { optional: true }),
        () => setCall(kinds, design, one, { timeoutMs: choose([1, 20, 100, 300, 3000]) }),
        () => setCall(kinds, design, one, choose([{ attempts: 2 }, { connections: 2 }])),
      ])(),
  );

/** A new way from all clients, through a few new parts, to the given ones. Single edits seldom get that far. */
export const newWay: Move = (start, choose, { offers }) => {
  const adding = (design: Scenario) =>
    among(offers, choose, (id) => add(kinds, design, id, undefined, choose([1, 1, 2, 3, 4])));
  return andThen(
    inTurn(
      adding(start),
      Array.from({ length: choose([0, 1, 2, 2, 3]) }, () => adding),
    ),
    (value) => {
      const given = cardsOf(start);
      const way = cardsOf(value)
        .slice(given.length)
        .map(({ name }) => name);
      const ends = given.map(({ name, part }) =>
        part?.id === 'clients' ? link(name, way[0]) : link(way[way.length - 1], name),
      );
      return inTurn({ ok: true, value }, [...way.slice(1).map((name, i) => link(way[i], name)), ...ends]);
    },
  );
};

export const MOVES: readonly Move[] = [
  setting,
  setting,
  resize,
  resize,
  resize,
  insert,
  insert,
  insert,
  bypass,
  bypass,
  relink,
  call,
];
