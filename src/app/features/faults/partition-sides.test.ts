/** A partition that is drawn in the first picture of a lab works as it looks. */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadLab } from '../../../labs/index';
import { testedLabs } from '../../../labs/testing/open-lab';
import { buildModel } from '../../../scenario/model/build';
import { builtIn, loadAllParts } from '../../../scenario/model/parts';
import { describeRun } from '../../../frames/opened';
import { diagramNodes } from '../../../drawing/layout/lay-out-diagram';
import { assignHiddenNodes, withCounterparts } from './partition-sides';

async function firstPicture(id: string, hidden = '') {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab ${id}.`);
  const { nodes, links } = describeRun(buildModel(builtIn, lab.scenario), []);
  const absent = nodes.filter(({ present }) => !present).map((node) => node.id);
  const wish = { cards: lab.opening?.cards ?? null, opening: null, opened: [], absent };
  const drawn = diagramNodes(lab, nodes, wish).filter(({ present }) => present);
  const ids = drawn.map((node) => node.id).filter((one) => one !== hidden);
  const cut = (left: readonly string[]) => {
    const right = ids.filter((one) => !left.includes(one));
    const [a, b] = assignHiddenNodes([left, right], nodes, links);
    const crosses = (from: string, to: string): boolean => a.includes(from) && b.includes(to);
    const open = links.filter(({ from, to }) => !crosses(from, to) && !crosses(to, from));
    const reached = new Set(left);
    for (const one of reached) for (const { from, to } of open) if (from === one) reached.add(to);
    return { a, b, right, reached: [...reached] };
  };
  return { nodes, drawn, ids, cut };
}

beforeAll(loadAllParts, 120_000);

describe.each(testedLabs.map(({ id }) => id))('in the first picture of %s', (id) => {
  it('no way leads across a drawn line, and clients alone reach no server', async () => {
    const { nodes, drawn, ids, cut } = await firstPicture(id);
    const idsOf = (some: readonly { id: string }[]): string[] => some.map((node) => node.id);
    const clients = idsOf(nodes.filter(({ isSource }) => isSource));
    const lefts = drawn.flatMap((node, i) => [
      [node.id],
      idsOf(drawn.filter(({ group }) => group === node.group)),
      ids.slice(0, i + 1),
      ids.slice(i),
    ]);
    for (const left of lefts.filter(({ length }) => length < ids.length)) {
      const { a, b, right, reached } = cut(left);
      expect([a, b].map((side) => side.filter((one) => ids.includes(one)))).toEqual([left, right]);
      expect(reached.filter((one) => right.includes(one))).toEqual([]);
      if (left.every((one) => clients.includes(one)) && right.some((one) => !clients.includes(one)))
        expect(reached.filter((one) => !clients.includes(one))).toEqual([]);
    }
  });
});

it.each([
  ['quorum-store', ['c1'], ['c1'], ''],
  ['quorum-store', ['c1', 's1'], ['c1', 's1'], ''],
  ['cache-patterns', ['app'], ['clients', 'app'], 'clients'],
  ['cache-invalidation', ['clients', 'app1'], ['lb', 'clients', 'app1'], 'lb'],
  ['job-scheduler', ['s1'], ['s1'], ''],
])('in %s the side of %j is %j', async (id, left, side, hidden) => {
  expect((await firstPicture(id, hidden)).cut(left).a).toEqual(side);
});

it('divides the hidden stores of CAP like the one on screen', async () => {
  const stacks = (await loadLab('cap'))?.stacks;
  const stores = ['ap', 'cp', 'ca'];
  const left = (store: string): string[] => [`north-${store}`, `${store}1`, `${store}3`];
  const right = (store: string): string[] => [`${store}2`, `south-${store}`];
  for (const store of stores)
    expect(withCounterparts([left(store), right(store)], stacks).map((side) => side.toSorted())).toEqual(
      [left, right].map((side) => stores.flatMap(side).sort()),
    );
  const uneven = [left('ap'), [...left('cp'), ...left('ca'), ...stores.flatMap(right)]] as const;
  expect(withCounterparts(uneven, stacks)).toEqual(uneven);
});
