/** Scenario files as nobody should write them: any kinds, pointed at anything, with any values and faults. */
import type { ParamSpec, ParamValue } from '../../kernel/shared/params';
import { createStreams, nextUniform, streamOffset } from '../../kernel/random/random';
import { kindNames, nodeKinds } from '../../nodes/index';
import type { Lab } from '../../scenario/lab/types';
import type { Scenario, ScenarioLink, ScenarioNode } from '../../scenario/system/types';

export interface RandomCase {
  scenario: Scenario;
  invariants: readonly string[];
  /** In the words of the command line. */
  inputs: string[];
}

class Dice {
  private readonly streams = createStreams();
  private readonly offset: number;

  constructor(seed: number) {
    this.offset = streamOffset(this.streams, seed, 'scenario');
  }

  below(n: number): number {
    return Math.floor(nextUniform(this.streams.words, this.offset) * n);
  }

  oneIn(n: number): boolean {
    return this.below(n) === 0;
  }

  pick<T>(things: readonly T[]): T {
    return things[this.below(things.length)];
  }
}

/** Half of the cases are drawn from nothing. The others are labs with a few mistakes, whose parts come further. */
export function randomCase(seed: number, labs: readonly Lab[]): RandomCase {
  const dice = new Dice(seed);
  const lab = dice.oneIn(2) ? dice.pick(labs) : null;
  const scenario = lab ? spoilt(dice, lab.scenario) : drawn(dice);
  const keepsKinds = lab?.scenario.nodes.every(({ kind }, i) => scenario.nodes[i].kind === kind) === true;
  const inputs = Array.from({ length: dice.below(4) }, () => inputFor(dice, scenario.nodes));
  return { scenario, invariants: keepsKinds ? lab.invariants : [], inputs };
}

function drawn(dice: Dice): Scenario {
  const parts = Array.from({ length: 2 + dice.below(5) }, (_, i) => {
    const kind = i === 0 && dice.oneIn(2) ? 'traffic-source' : dice.pick(kindNames);
    const group = `p${i}`;
    if (!dice.oneIn(3)) return [{ id: group, kind, at: [0, 0] } satisfies ScenarioNode];
    return ['a', 'b', 'c'].map((letter): ScenarioNode => {
      return { id: group + letter, kind, group, at: [0, 0], present: !dice.oneIn(5) };
    });
  });
  const bare: ScenarioNode[] = parts.flat();
  const nodes = parts.flatMap((members) => {
    const params = paramsFor(dice, members[0].kind, bare);
    return members.map((node) => ({ ...node, params }));
  });
  const links = dice.oneIn(2) ? [] : linksAmong(dice, nodes);
  return { version: 2, title: 'Random', seed: dice.below(1000), pace: 1, nodes, links };
}

function linksAmong(dice: Dice, nodes: readonly ScenarioNode[]): ScenarioLink[] {
  return nodes.flatMap((a, i) =>
    nodes.slice(i + 1).map((b) => ({
      between: [a.id, b.id] as const,
      latencyMs: dice.pick([0, 5, 50]),
      oneWay: dice.oneIn(30),
      duplicateRatio: dice.oneIn(10) ? 0.3 : 0,
      lossRatio: dice.oneIn(10) ? 0.3 : 0,
    })),
  );
}

function spoilt(dice: Dice, scenario: Scenario): Scenario {
  const nodes = [...scenario.nodes];
  for (let left = 1 + dice.below(3); left > 0; left--) {
    const at = dice.below(nodes.length);
    nodes[at] = spoiltNode(dice, nodes[at], nodes);
  }
  if (dice.oneIn(3)) {
    const stranger = dice.oneIn(2) ? 'traffic-source' : dice.pick(kindNames);
    nodes.push({ id: 'stranger', kind: stranger, at: [0, 0], params: paramsFor(dice, stranger, nodes) });
  }
  return { ...scenario, nodes, links: dice.oneIn(4) ? [] : scenario.links };
}

function spoiltNode(dice: Dice, node: ScenarioNode, nodes: readonly ScenarioNode[]): ScenarioNode {
  if (dice.oneIn(8)) return { ...node, present: false };
  if (dice.oneIn(3)) {
    const kind = dice.pick(kindNames);
    return { ...node, kind, params: paramsFor(dice, kind, nodes) };
  }
  const specs = specsOf(node.kind);
  const refs = specs.filter(([, { type }]) => type === 'ref');
  const [name, spec] = dice.pick(refs.length > 0 && !dice.oneIn(3) ? refs : specs);
  return { ...node, params: { ...node.params, [name]: valueFor(dice, spec, nodes) } };
}

function specsOf(kind: string): [string, ParamSpec][] {
  return Object.entries(nodeKinds.get(kind)?.params ?? {});
}

/** Most references, and a few other values. */
function paramsFor(dice: Dice, kind: string, nodes: readonly ScenarioNode[]): Record<string, ParamValue> {
  const specs = specsOf(kind);
  const refs = specs.filter(([, { type }]) => type === 'ref').length;
  const chosen = specs.filter(([, { type }]) =>
    type === 'ref' ? dice.below(refs) < 3 : dice.below(specs.length) < 2,
  );
  return Object.fromEntries(chosen.map(([name, spec]) => [name, valueFor(dice, spec, nodes)]));
}

function valueFor(dice: Dice, spec: ParamSpec, nodes: readonly ScenarioNode[]): ParamValue {
  if (spec.type === 'switch') return !spec.default;
  if (spec.type === 'choice') return dice.pick(spec.options).value;
  if (spec.type === 'number') return dice.pick([spec.min, spec.max, Math.min(spec.max, spec.min + 1)]);
  const name = (): string => {
    const { id, group = id } = dice.pick(nodes);
    return dice.oneIn(3) ? id : group;
  };
  if (dice.oneIn(8)) return '';
  return spec.type === 'ref' && spec.many && dice.oneIn(2) ? `${name()},${name()}` : name();
}

function inputFor(dice: Dice, nodes: readonly ScenarioNode[]): string {
  const { id, kind } = dice.pick(nodes);
  const atMs = 100 + dice.below(2000);
  const at = `${atMs}ms`;
  const actions = Object.keys(nodeKinds.get(kind)?.actions ?? {});
  if (actions.length > 0 && dice.oneIn(2)) return `${at} do ${id} ${dice.pick(actions)}`;
  const [name, spec] = dice.pick(specsOf(kind));
  const value = String(valueFor(dice, spec, nodes));
  if (value !== '' && dice.oneIn(3)) return `${at} set ${id}.${name} ${value}`;
  if (dice.oneIn(3)) return `${at} ${dice.pick(['join', 'leave'])} ${id}`;
  return `${at}..${atMs + 500}ms ${dice.pick(['crash', 'pause', 'isolate'])} ${id}`;
}
