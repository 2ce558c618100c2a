/** Laws of the labels of inputs: they are words, name only what is drawn, and stay legible in a chart. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { boxesOverlap } from '../geometry';
import { ACTION_NAMES, actionSpec, type ActionSpec, type Input } from '../../kernel/shared/input';
import { isLong } from '../../kernel/testing/effort';
import { loadLab } from '../../labs/index';
import { testedLabs } from '../../labs/testing/open-lab';
import { clipsOf } from '../../run/shared/log';
import { buildModel } from '../../scenario/model/build';
import type { Naming } from '../../scenario/text/input-label';
import { builtIn } from '../../scenario/model/parts';
import { parseInput } from '../../scenario/text/read-input';
import { describeRun } from '../../frames/opened';
import { bandsFor, titledClips } from './bands';
import type { Chart } from './chart';
import { Labels } from './labels';
import { layoutChart } from './layout';

function clips(...texts: string[]) {
  return clipsOf(
    texts.map((text) => {
      const parsed = parseInput(text, text);
      if (!parsed.ok) throw new Error(parsed.problem);
      return parsed.value;
    }),
  );
}

async function namingOf(id: string) {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab called ${id}.`);
  const opened = describeRun(buildModel(builtIn, lab.scenario), []);
  return { ...opened, knobs: lab.knobs, shown: lab.opening?.cards };
}

const labelsOf = (naming: Naming, ...texts: string[]): string[] =>
  titledClips(clips(...texts), naming).map(({ words }) => words.replace(/\s/g, ' '));

it('a restart gets no band: it is the end of another one', () => {
  const [crash, restart, knob] = clips('5s crash s2', '8s restart s2', '8s set s2.workers 3');
  expect(bandsFor([crash, restart, knob])).toEqual([crash, knob]);
  expect(bandsFor([restart])).toEqual([restart]);
});

describe('labels', () => {
  it.each([
    ['load-balancing', 'kill s1', 'Kill s1'],
    ['load-balancing', 'add s5', 'Add s5'],
    ['load-balancing', 'slow s3 5', 'Slow s3 ×5'],
    ['load-balancing', 'skew s3 -9ms', 'Clock skew -9 ms on s3'],
    ['load-balancing', 'spike clients 10', 'Spike ×10'],
    ['load-balancing', 'spike clients 0', 'No traffic'],
    ['load-balancing', 'latency lb<->s1 200ms', 'Delay lb ↔ s1 by 200 ms'],
    ['load-balancing', 'loss lb->s1 20%', 'Lose 20 % on lb → s1'],
    ['load-balancing', 'partition lb,s1 | s2', 'Partition s2 from lb and s1'],
    ['load-balancing', 'partition clients,lb,s1,s2,s3 | s4', 'Partition s4 from the rest'],
    ['load-balancing', 'partition clients,lb | s1,s2,s3,s4', 'Partition clients and lb from the rest'],
    ['load-balancing', 'partition clients,lb,s1 | s2,s3,s4', 'Partition clients, lb and s1 from the rest'],
    ['load-balancing', 'drop lb->s1#17', 'Drop a message lb → s1'],
    ['load-balancing', 'do s3 drain', 'Drain (s3)'],
    ['load-balancing', 'heal', 'Heal everything'],
    ['load-balancing', 'set lb.strategy random', 'Load-balancing policy: random'],
    ['load-balancing', 'set s2.workers 3', 'Workers 3 (s2)'],
    ['circuit-breaker', 'set caller.breaker true', 'Circuit breaker on'],
    ['circuit-breaker', 'set dependency.hangRatio 1', 'Hanging requests 100 %'],
    ['cap', 'spike south-ap 10', 'Spike ×10 from south-ap'],
  ])('in %s, %s', async (id, text, label) => {
    expect(labelsOf(await namingOf(id), `1s ${text}`)).toEqual([label]);
  });

  it('are shared by equal faults at one time, and by no others', async () => {
    const naming = await namingOf('load-balancing');
    const slow = (...ids: string[]): string[] => ids.map((id, i) => `${1_000_000 + i}us slow ${id} 5`);
    expect(labelsOf(naming, ...slow('s1', 's2'))).toEqual(['Slow s1 and s2 ×5']);
    expect(labelsOf(naming, ...slow('s1', 's2', 's3', 's4'))).toEqual(['Slow 4 nodes ×5']);
    expect(labelsOf(naming, '1s slow s1 5', '1s slow s2 3', '1s crash s3', '2s crash s4')).toHaveLength(4);
  });

  it('say what a node without a card is', async () => {
    const naming = { ...(await namingOf('health-checks')), shown: ['lb', 'servers'] };
    expect(labelsOf(naming, '1s crash ops', '2s pause clients')).toEqual([
      'Crash the orchestrator',
      'Pause the clients',
    ]);
  });

  it('count only the drawn replicas of a partition', async () => {
    const naming = { ...(await namingOf('cap')), shown: ['cp1', 'cp2', 'cp3'] };
    expect(labelsOf(naming, '1s partition cp1,ap1,ca1 | cp2,cp3,ap2')).toEqual([
      'Partition cp1 from cp2 and cp3',
    ]);
  });

  it('leave absent and undrawn nodes out of a partition', async () => {
    const naming = { ...(await namingOf('scaling')), shown: ['clients', 'lb', 'servers', 'sessions'] };
    const others = naming.nodes.flatMap(({ id }) => (id === 'sessions' || id === 'clients' ? [] : id));
    const drawn = naming.nodes.filter(({ group, present }) => present && ['lb', 'servers'].includes(group));
    expect(others.length).toBeGreaterThan(drawn.length);
    expect(labelsOf(naming, `1s partition sessions | ${others.join()}`)).toEqual([
      `Partition sessions from ${drawn[0].id}, ${drawn[1].id} and ${drawn.length - 2} more`,
    ]);
  });

  it('do not call some of the clients “the clients”', async () => {
    const naming = { ...(await namingOf('api-gateway')), shown: ['gateway', 'auth'] };
    expect(labelsOf(naming, '1s crash bot')).toEqual(['Crash some clients']);
  });
});

/** Any action on any of its targets in a lab. */
function anyInput({ nodes, links, params, knobs }: Awaited<ReturnType<typeof namingOf>>) {
  type Aim = Pick<Input, 'action' | 'target' | 'args'>;
  const ids = nodes.map(({ id }) => id);
  const targets: Partial<Record<ActionSpec['target'], string[]>> = {
    node: ids,
    any: ['', ...ids],
    source: nodes.flatMap(({ id, isSource }) => (isSource ? id : [])),
    link: links.flatMap(({ from, to }) => [`${from}->${to}`, `${from}<->${to}`]),
    message: links.map(({ from, to }) => `${from}->${to}#7`),
    sides: ids.slice(1).map((_, i) => `${ids.slice(0, i + 1).join()} | ${ids.slice(i + 1).join()}`),
  };
  const faults = ACTION_NAMES.map((action) => {
    const { target: aim, arg } = actionSpec(action);
    if (action === 'do') return [];
    return (targets[aim] ?? []).map((target) => ({ action, target, args: arg ? [arg.default] : [] }));
  });
  const custom = nodes.flatMap(({ id, actions }) =>
    actions.map(({ name }) => ({ action: 'do' as const, target: id, args: [name] })),
  );
  const settings = nodes.flatMap(({ id, group, kind }) =>
    Object.entries(params[kind]).flatMap(([param, spec]) =>
      [`${id}.${param}`, `${group}.${param}`].flatMap<Aim>((target) =>
        spec.type === 'ref' || spec.type === 'name' ? [] : { action: 'set', target, args: [spec.default] },
      ),
    ),
  );
  const ofLab = settings.filter(({ target }) => knobs.some((knob) => knob.target === target));
  const pools: Aim[][] = [...faults, custom, custom, settings, settings, ofLab, ofLab, ofLab];
  const aim = fc.oneof(...pools.flatMap((pool) => (pool.length > 0 ? fc.constantFrom(...pool) : [])));
  return fc
    .tuple(aim, fc.nat(2))
    .map(([one, sec]): Input => ({ ...one, id: '', atUs: sec * 1e6, untilUs: null, muted: false }));
}

const RAW_INPUT = /[=|#]|->|\w\.[a-z]|\b(true|false|undefined|NaN)\b|\b[a-z]{2,}[A-Z][a-z]/;

it.each(testedLabs.map(({ id }) => id))('labels in %s are words, and name only what is drawn', async (id) => {
  const naming = await namingOf(id);
  const { nodes, shown } = naming;
  const hidden = nodes.filter((node) => shown && !shown.includes(node.id) && !shown.includes(node.group));
  // Only its id tells a server from its peers, so a fault on it may name it.
  const unnamed = hidden.filter(
    (node) => node.isSource || nodes.every((other) => other === node || other.kind !== node.kind),
  );
  for (const inputs of await fc.sample(fc.array(anyInput(naming), { minLength: 4 }), {
    seed: 58,
    numRuns: isLong ? 600 : 30,
  }))
    for (const { words, input } of titledClips(clipsOf(inputs), naming)) {
      expect(words).toMatch(/^\S.{2,}\S$/);
      expect(words).not.toMatch(RAW_INPUT);
      const isFault = !['set', 'do', 'spike'].includes(input.action);
      // An id may also be an ordinary word of a title, so only the places of names count.
      const names = isFault
        ? words
            .split(/(?:the|other|a) [A-Za-z][\w -]*/)
            .join(' ')
            .split(' ')
            .slice(1)
        : (/(?:\(|^Spike .* from )([^)]*)\)?$/.exec(words)?.[1].split(' ') ?? []);
      expect(
        (isFault ? unnamed : hidden).filter((node) => names.includes(node.id)),
        words,
      ).toEqual([]);
    }
});

it('names a setting of the links by its title, with its unit', () => {
  const labels = labelsOf(
    { nodes: [], params: {} },
    '1s set links.latencyMs 35',
    '1s set links.lossRatio 0.1',
  );
  expect(labels).toEqual(['Link latency 35 ms', 'Packet loss 10 %']);
});

describe('in a chart', () => {
  const plain: Chart = {
    id: '',
    title: '',
    subtitle: '',
    help: '',
    readings: [],
    series: [],
    top: 1,
    formatTop: String,
    table: { unit: '', columns: [] },
  };
  const range = { fromUs: 0, toUs: 15e6 };
  const style = { width: 340, height: 140, fontSize: 12, namesFaults: true, ground: 'panel' } as const;
  const time = fc.oneof(fc.noBias(fc.nat(range.toUs)), fc.constantFrom(0, 7e6, range.toUs));
  const verb = fc.constantFrom('Kill', 'Isolate', 'Pause', 'Restart');

  it.each([
    ['of lines', plain],
    ['of lanes', { ...plain, formatTop: () => '', notes: [] }],
  ])('%s, no label is covered or crossed, and the last two faults have one', async (_, chart) => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(time, verb), { maxLength: 9 }), (acts) => {
        const faults = acts
          .toSorted(([a], [b]) => a - b)
          .map(([fromUs, word], i) => ({ fromUs, toUs: range.toUs, words: `${word} s${i}` }));
        const { labels, over } = layoutChart(chart, { range, playheadUs: range.toUs, faults }, style);
        const boxes = labels.map((label) => new Labels(style.fontSize).boxOf(label));
        // Pieces of a line end at the edge of a label, up to a rounding error.
        const lines = over.map((line) => ({ ...line, y: line.y + 1e-6, height: line.height - 2e-6 }));
        for (const [i, box] of boxes.entries())
          expect([...boxes.slice(i + 1), ...lines].filter((other) => boxesOverlap(box, other))).toEqual([]);
        for (const { words } of faults.slice(-2))
          expect(labels.map(({ text }) => text).join()).toContain(words);
      }),
      { numRuns: 500 },
    );
  });
});
