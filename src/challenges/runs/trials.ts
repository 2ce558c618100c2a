/** Turns the trials of a challenge into runs of one design. A trial cannot know what the user calls the parts. */
import { groupOf } from '../../scenario/cards/cards';
import { isHelper, partOf } from '../../scenario/cards/palette';
import type { Input } from '../../kernel/shared/input';
import type { Model } from '../../kernel/model';
import { namesIn } from '../../kernel/shared/params';
import { US_PER_MS } from '../../kernel/shared/time';
import { ScenarioProblem } from '../../scenario/model/build';
import { readInput } from '../../scenario/model/typed-input';
import type { Scenario, ScenarioNode } from '../../scenario/system/types';
import { onNodes } from '../../scenario/model/targets';
import { canonical } from '../shared/fairness';
import type { Challenge, TrialRun } from '../shared/types';

/** One of the members that are alike. A member with settings of its own, or that somebody names, is like no other. */
export function unlike(members: readonly ScenarioNode[], all: readonly ScenarioNode[]): ScenarioNode[] {
  const named = new Set(
    all.flatMap(({ params = {} }) =>
      Object.values(params).flatMap((value) => namesIn({ many: true }, value)),
    ),
  );
  const marks = members.map(({ id, kind, params, callSettings }) =>
    canonical([kind, params, callSettings, named.has(id) && id]),
  );
  return members.filter((_, i) => marks.indexOf(marks[i]) === i);
}

export function runsOf({ trials, zones = [] }: Challenge, { nodes }: Scenario, seed: number): TrialRun[] {
  const machines = nodes.filter(({ kind, present }) => kind !== 'traffic-source' && present !== false);
  const groups = [...new Set(machines.map(groupOf))].map((name) =>
    machines.filter((node) => groupOf(node) === name),
  );
  const inTurn = <T>(some: readonly T[]): T[] => some.filter((_, i) => i === (seed - 1) % some.length);
  const zone = inTurn(zones).join();
  const chosen = (word: string): ScenarioNode[] =>
    groups.flatMap((members) => {
      if (word === 'half')
        return members.filter(
          ({ kind }, i) =>
            !isHelper(members[i]) && i % 2 === Number(kind === 'quorum-node' && members.length > 1),
        );
      return inTurn(
        unlike(
          members.filter((node) => partOf(node)?.id === word),
          nodes,
        ),
      );
    });
  const spelt = (text: string): string[] => {
    const word = /@([\w-]+)/.exec(text)?.[1];
    return word === undefined
      ? [text]
      : chosen(word).flatMap(({ id }) => spelt(text.replaceAll(`@${word}`, id)));
  };
  // Nothing happens to a zone that the design leaves empty.
  const empty = zones.filter((name) => nodes.every((node) => node.zone !== name));
  const hasEffect = (text: string): boolean =>
    !text
      .trim()
      .split(/\s+/)
      .slice(2)
      .join(' ')
      .split('|')
      .some((side) =>
        side
          .trim()
          .split(/\s*,\s*/)
          .every((name) => empty.includes(name.split(' ')[0])),
      );
  const withoutEmpty = (text: string): string =>
    text.replace(/[\w-]+(\s*,\s*[\w-]+)+/g, (list) =>
      list
        .split(/\s*,\s*/)
        .filter((name) => !empty.includes(name))
        .join(),
    );
  return trials.flatMap(({ inputs }, trial) => {
    const has = (word: string): boolean => inputs.some((text) => text.includes(word));
    const each = has('@each')
      ? groups.flatMap((members) => unlike(members, nodes)).flatMap((node) => (isHelper(node) ? [] : node.id))
      : [];
    return (each.length > 0 ? each : ['']).map((id) => ({
      trial,
      seed,
      about: id || (has('@zone') ? zone : ''),
      inputs: inputs
        .map((text) => text.replaceAll('@each', id || '@each').replaceAll('@zone', zone))
        .flatMap(spelt)
        .filter(hasEffect)
        .map(withoutEmpty),
    }));
  });
}

/** Its multiples spread evenly between two whole numbers, however few of them are taken. */
const GOLDEN = 0.618034;

/** A fault at a fixed moment would meet probes and leases at the same point in every seed. The first seed is on time. */
export function delayUsOf({ trials }: Challenge, { trial, seed }: TrialRun): number {
  return US_PER_MS * Math.floor((((seed - 1) * GOLDEN) % 1) * (trials[trial].jitterMs ?? 0));
}

/** @throws ScenarioProblem for an input that names what is not there */
export function inputsOf(model: Model, texts: readonly string[], delayUs = 0): Input[] {
  const inputs = texts.map((text, i) => {
    const read = readInput(model, text, `i${i + 1}`);
    if (!read.ok) throw new ScenarioProblem(`A trial of the challenge is wrong. ${read.problem}`);
    const { atUs, untilUs } = read.value;
    return { ...read.value, atUs: atUs + delayUs, untilUs: untilUs === null ? null : untilUs + delayUs };
  });
  return onNodes(model, inputs);
}
