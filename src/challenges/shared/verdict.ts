/** Judges a design: hands out seeds, and aggregates the results of their runs. The caller executes the runs. */
import { costOf } from '../../builder/cost';
import {
  SEEDS,
  SPARED_SEEDS,
  UNITS,
  type Admitted,
  type Challenge,
  type Figure,
  type Target,
  type TargetVerdict,
  type Tried,
  type ChallengeVerdict,
} from './types';

export const unitOf = ({ of, over }: Target): string => (over ? '%' : UNITS[of]);

export const holdsIn = ({ budget }: Challenge, { figures, cost, unstored, stopped }: Tried): boolean =>
  !unstored && !stopped && cost <= budget && figures.every(({ miss }) => !miss);

function targetVerdict(target: Target, index: number, runs: readonly Tried[]): TargetVerdict {
  const { says, atLeast = -Infinity, atMost = Infinity } = target;
  const room = ({ value }: Figure): number =>
    value === null ? -Number.MAX_VALUE : Math.min(value - atLeast, atMost - value);
  const all = runs.flatMap(({ trial, about, seed, inputs, figures }) =>
    figures
      .filter((figure) => figure.target === index)
      .map((figure) => ({ trial, about, seed, inputs, ...figure })),
  );
  const ranked = all.toSorted((a, b) => room(a) - room(b));
  const abouts = [...new Set(all.map(({ about }) => about))].filter(Boolean);
  return {
    says,
    unit: unitOf(target),
    misses: new Set(all.filter(({ miss }) => miss).map(({ seed }) => seed)).size,
    worst: ranked.at(0) ?? null,
    each: abouts.flatMap((about) => ranked.find((one) => one.about === about) ?? []),
  };
}

export class Jury {
  private readonly challenge: Challenge;
  private readonly admitted: Admitted;
  private readonly seeds: number;
  private readonly done = new Map<number, readonly Tried[]>();
  private given = 0;

  /** @param seeds fewer than 30 give a first look, which never passes */
  constructor(challenge: Challenge, admitted: Admitted, seeds = SEEDS) {
    this.challenge = challenge;
    this.admitted = admitted;
    this.seeds = admitted.problems.length > 0 ? 0 : seeds;
  }

  private holds(runs: readonly Tried[]): boolean {
    return (
      Object.keys(this.admitted.broken).length === 0 && runs.every((run) => holdsIn(this.challenge, run))
    );
  }

  private isLost(seeds: readonly (readonly Tried[])[]): boolean {
    return (
      seeds.filter((runs) => !this.holds(runs)).length > SPARED_SEEDS ||
      seeds.flat().some(({ stopped }) => stopped)
    );
  }

  get isOver(): boolean {
    return this.given >= this.seeds || this.isLost([...this.done.values()]);
  }

  /** No further seed is begun. */
  stop(): void {
    this.given = this.seeds;
  }

  /** Asks for seeds until the verdict is certain. Several can work at once. */
  async work(
    ask: (seed: number) => Promise<readonly Tried[]>,
    onSeed?: () => void,
    upTo = Infinity,
  ): Promise<void> {
    while (!this.isOver && this.given < upTo) {
      const seed = ++this.given;
      this.done.set(seed, await ask(seed));
      onSeed?.();
    }
  }

  /** It counts seeds in their order, up to the second bad one. So it is the same for any number of workers. */
  verdict(): ChallengeVerdict {
    const { challenge, admitted } = this;
    const counted: (readonly Tried[])[] = [];
    for (let next = this.done.get(1); next && !this.isLost(counted); next = this.done.get(counted.length + 1))
      counted.push(next);
    const runs = counted.flat();
    const passes = counted.length >= SEEDS && !this.isLost(counted);
    const stored = passes ? null : runs.find(({ unstored }) => unstored)?.unstored;
    // The one seed that may fail may also be too dear.
    const costs = runs.map(({ cost }) => cost).filter((cost) => !passes || cost <= challenge.budget);
    return {
      challenge: challenge.id,
      passes,
      seeds: counted.length,
      held: counted.filter((one) => this.holds(one)).length,
      cost: Math.max(0, ...costs) || costOf(admitted.scenario),
      budget: challenge.budget,
      targets: challenge.targets.map((target, i) => targetVerdict(target, i, runs)),
      problems: [...admitted.problems, ...runs.flatMap(({ stopped }) => stopped ?? [])],
      broken: { ...(stored && { stored }), ...admitted.broken },
      notes: admitted.notes,
      scenario: admitted.scenario,
    };
  }
}
