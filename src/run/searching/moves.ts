/** Draws the aimed faults of a seed. */
import { createStreams, nextBelow, streamOffset } from '../../kernel/random';
import { US_PER_MS } from '../../kernel/time';
import type { Aim } from '../../scenario/outcome';

/** A fault whose time and nodes depend on the run. */
export interface Move {
  /** After the move before, it waits until a node takes this role, and then for `afterMs`. */
  cue?: 'leader' | 'candidate';
  afterMs: number;
  forMs: number;
  /** `leader` puts the node of the cue first in the order, or else the leader. `same` keeps the last move's order. */
  at: 'any' | 'leader' | 'same';
  order: readonly string[];
  action: string;
  /** `$0` stands for the first node of the order. */
  target: string;
  args: readonly number[];
}

const BLINK_MS = 10;
const ARGS: Readonly<Partial<Record<string, readonly number[]>>> = {
  loss: [0.3, 0.6],
  duplicate: [0.5],
  latency: [50_000, 200_000, 1_000_000],
};

class Dice {
  readonly aim: Aim;
  readonly below: (n: number) => number;

  constructor(aim: Aim, seed: number) {
    const streams = createStreams();
    const offset = streamOffset(streams, seed, 'search/moves');
    this.aim = aim;
    this.below = (n) => nextBelow(streams.words, offset, n);
  }

  pick<T>(list: readonly T[]): T {
    return list[this.below(list.length)];
  }

  ms(from: number, to: number): number {
    return from + 10 * this.below((to - from) / 10 + 1);
  }

  move(action: string, target: string, forMs: number, more: Partial<Move> = {}): Move {
    const rest = [...this.aim.nodes];
    const order = this.aim.nodes.map(() => rest.splice(this.below(rest.length), 1)[0]);
    const args = ARGS[action];
    return {
      afterMs: 0,
      at: 'leader',
      forMs,
      order,
      action,
      target,
      args: args ? [this.pick(args)] : [],
      ...more,
    };
  }

  /** A partition between the first nodes and the last ones. Any between them still reach both sides. */
  sides(first: number, last = this.aim.nodes.length - first): string {
    const places = this.aim.nodes.map((_, place) => `$${place}`);
    return `${places.slice(0, first).join()} | ${places.slice(-last).join()}`;
  }

  minority(): string {
    return this.sides(1 + this.below(this.aim.nodes.length >> 1));
  }
}

export function drawMoves(aim: Aim, seed: number): Move[] {
  if (aim.actions.length === 0) return [];
  const dice = new Dice(aim, seed);
  if (aim.hasStorms && seed % 2 === 0) return dice.pick(STORMS)(dice);
  return dice.below(8) === 0 ? outage(dice) : scattered(dice);
}

function anyFault(dice: Dice): Move {
  const { actions, store = '$1' } = dice.aim;
  const action = dice.pick(actions.includes('partition') ? ['partition', ...actions] : actions);
  const target =
    action === 'partition'
      ? dice.minority()
      : action in ARGS
        ? `$0${dice.pick(['<->', '->'])}${store}`
        : '$0';
  const forMs = action === 'crash' && dice.below(2) === 0 ? BLINK_MS : dice.ms(200, 2_500);
  return dice.move(action, target, forMs, { at: dice.pick(['any', 'leader']) });
}

/** Faults at any time. Some crashes hit several nodes, as a power cut does. */
function scattered(dice: Dice): Move[] {
  const { maxFaults, fromUs, untilUs } = dice.aim;
  const times = Array.from({ length: 1 + dice.below(maxFaults) }, () =>
    dice.ms(100, (untilUs - fromUs) / US_PER_MS - 100),
  ).sort((a, b) => a - b);
  return times.flatMap((ms, index) => {
    const move = { ...anyFault(dice), afterMs: ms - (index > 0 ? times[index - 1] : 0) };
    return move.action === 'crash' && dice.below(3) === 0 ? [move, ...othersCrash(dice, move.forMs)] : move;
  });
}

function othersCrash(dice: Dice, forMs: number, count = dice.aim.nodes.length - 1): Move[] {
  return Array.from({ length: count }, (_, index) =>
    dice.move('crash', `$${index + 1}`, forMs, { at: 'same' }),
  );
}

/** One node is away for long: more than a few retries, and enough to replace a leader. */
function outage(dice: Dice): Move[] {
  const action = dice.pick(dice.aim.actions.filter((one) => !(one in ARGS)));
  return [
    dice.move(action, action === 'partition' ? dice.sides(1) : '$0', dice.ms(4_000, 6_500), {
      afterMs: dice.ms(500, 2_000),
    }),
  ];
}

const ROUNDS = 14;
const rounds = (round: () => Move[]): Move[] => Array.from({ length: ROUNDS }, round).flat();

/** A new partition twice a second, short crashes, and slow links all the while. */
function churn(dice: Dice): Move[] {
  const slow = dice.aim.nodes.map(() =>
    dice.move('latency', '$0->$1', 7_000, { args: [dice.pick([50_000, 200_000, 400_000])] }),
  );
  let afterMs = 500;
  return [
    ...slow,
    ...rounds(() => {
      const split = dice.move('partition', dice.minority(), dice.ms(300, 850), { afterMs });
      afterMs = split.forMs;
      return dice.below(3) === 0 ? [split, dice.move('crash', '$0', BLINK_MS, { at: 'any' })] : [split];
    }),
  ];
}

/** Each new leader is cut off, before or while its first messages arrive. */
function hunt(dice: Dice): Move[] {
  return rounds(() => [
    dice.move('partition', dice.minority(), dice.ms(400, 900), {
      cue: 'leader',
      afterMs: dice.pick([0, 0, dice.ms(10, 60), dice.ms(100, 300)]),
    }),
  ]);
}

/** A candidate reaches only a bare majority. When it has won, it and its voters restart. */
function contest(dice: Dice): Move[] {
  const half = dice.aim.nodes.length >> 1;
  return rounds(() => [
    dice.move('partition', dice.sides(1, half), dice.ms(300, 700), { cue: 'candidate' }),
    dice.move('crash', '$0', dice.pick([BLINK_MS, 300]), {
      cue: 'leader',
      at: 'same',
      afterMs: dice.pick([0, 0, dice.ms(50, 250)]),
    }),
    ...othersCrash(dice, BLINK_MS, dice.below(half + 1)),
  ]);
}

const STORMS = [churn, hunt, contest];
