/**
 * Fault schedules that attack a cluster with leader election. A storm repeats one pattern of faults for many rounds. In
 * targets, `$0` is the node that triggered the move's cue, or else the leader (see `Move`).
 */
import { US_PER_MS } from '../../kernel/time';
import { allDuplicate, BLINK_MS, onAllLinks, othersCrash, type Dice, type Move } from './dice';

const ROUNDS = 14;
const rounds = (round: () => Move[]): Move[] => Array.from({ length: ROUNDS }, round).flat();

/** A new partition about twice a second, short crashes, and slow links throughout. */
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

/** Messages to a candidate are delayed until a later term. */
function lateVotes(dice: Dice): Move[] {
  return rounds(() => [
    ...onAllLinks(
      dice,
      dice.move('latency', '$1->$0', dice.ms(200, 700), {
        cue: 'candidate',
        args: [dice.ms(400, 900) * US_PER_MS],
      }),
    ),
    dice.move('partition', dice.minority(), dice.ms(400, 700), { cue: 'leader', afterMs: dice.ms(0, 400) }),
  ]);
}

/**
 * No side has a majority for a while, so the leader accumulates work that will be rolled back. Its successor soon
 * crashes, and delayed responses arrive when the first leader may be leading again.
 */
function lateAnswers(dice: Dice): Move[] {
  const half = dice.aim.nodes.length >> 1;
  return rounds(() => {
    const stallMs = dice.ms(800, 1_600);
    return [
      dice.move('partition', dice.sides(half), stallMs + 250, { cue: 'leader', afterMs: dice.ms(150, 300) }),
      dice.move('crash', `$${half}`, stallMs, { at: 'same' }),
      dice.move('latency', '$1->$0', 450, {
        at: 'same',
        afterMs: stallMs - 200,
        args: [dice.ms(600, 900) * US_PER_MS],
      }),
      dice.move('crash', '$0', dice.ms(300, 600), { cue: 'leader', afterMs: dice.ms(150, 300) }),
    ];
  });
}

/** Leaders are cut off alternately: one immediately, and one just after it has caught up on its predecessors' work. */
function seesaw(dice: Dice): Move[] {
  return rounds(() =>
    [dice.ms(40, 160), 0].map((afterMs) =>
      dice.move('partition', dice.sides(dice.aim.nodes.length >> 1), dice.ms(450, 650), {
        cue: 'leader',
        afterMs,
      }),
    ),
  );
}

/**
 * A candidate reaches only some of the nodes, so a rival campaigns in the same term. The voters or the winner restart
 * before the rival requests votes. In half of the runs most messages are duplicated.
 */
export function rivals(dice: Dice): Move[] {
  const half = dice.aim.nodes.length >> 1;
  const twice = allDuplicate(dice);
  return [
    ...dice.pick([[], twice]),
    ...rounds(() => {
      const split = dice.move('partition', dice.sides(1, half), dice.ms(400, 900), { cue: 'candidate' });
      const voters = Array.from({ length: half }, () => dice.move('crash', '$0', BLINK_MS, { cue: 'reply' }));
      const winner = dice.move('crash', '$0', dice.pick([BLINK_MS, 300]), {
        cue: 'leader',
        afterMs: dice.ms(0, 200),
      });
      const forMs = dice.ms(80, 200);
      return dice.pick([
        [split, ...voters, winner],
        [{ ...split, target: dice.pick([split.target, dice.sides(half)]) }, winner],
        [{ ...split, forMs }, dice.move('crash', '$0', BLINK_MS, { at: 'same', afterMs: forMs - BLINK_MS })],
      ]);
    }),
  ];
}

/** A paused node would queue vote requests in flight, so the pause begins once the partition has dropped them. */
const ARRIVAL_MS = 40;

/**
 * A candidate wins while some nodes are paused, and restarts before they campaign in the same term. Then a power cut
 * starts the next election.
 */
export function forgottenWin(dice: Dice): Move[] {
  const half = dice.aim.nodes.length >> 1;
  return rounds(() => {
    const forMs = dice.pick([70, 90, 250]);
    const away = Array.from({ length: half }, (_, index) =>
      dice.move('pause', `$${half + 1 + index}`, forMs - ARRIVAL_MS + 30 * index, {
        at: 'same',
        afterMs: index === 0 ? ARRIVAL_MS : 0,
      }),
    );
    return [
      dice.move('partition', dice.sides(1, half), forMs, { cue: 'candidate' }),
      ...away,
      dice.move('crash', '$0', BLINK_MS, { at: 'same', afterMs: forMs - ARRIVAL_MS - BLINK_MS - 1 }),
      dice.move('crash', '$0', BLINK_MS, { afterMs: 700 }),
      ...othersCrash(dice, BLINK_MS),
    ];
  });
}

/** Most messages are duplicated. Later the sender of a broadcast restarts, perhaps between two copies of a request. */
export function doubled(dice: Dice): Move[] {
  const crash = (restMs: number): Move => dice.move('crash', '$0', 1, { restMs, cue: 'burst' });
  return [...allDuplicate(dice), crash(dice.ms(1_000, 3_500)), ...rounds(() => [crash(dice.ms(700, 1_000))])];
}

/**
 * A follower is down during an election, and then completes the new leader's majority. It restarts, and is then
 * connected first to the old leader, and then to the node whose place in the majority it took.
 */
export function missedElection(dice: Dice): Move[] {
  const places = dice.aim.nodes.map((_, place) => `$${place}`);
  const [last, voters] = [places[places.length - 1], places.slice(2, -1).join()];
  return rounds(() => {
    const [awayMs, helpsMs, meetsMs] = [dice.ms(650, 800), dice.ms(350, 550), dice.ms(150, 250)];
    const same = (action: string, target: string, forMs: number, afterMs = 0): Move =>
      dice.move(action, target, forMs, { at: 'same', afterMs });
    return [
      dice.move('partition', dice.sides(1), awayMs + helpsMs + BLINK_MS, { afterMs: 1_100 }),
      same('crash', '$1', awayMs),
      same('crash', last, helpsMs + meetsMs, awayMs),
      same('crash', '$1', BLINK_MS, helpsMs),
      same('partition', `$0,$1,${last} | ${voters}`, meetsMs + 900),
    ];
  });
}

/** The first leader fails for seven seconds. */
export function lostLeader(dice: Dice): Move[] {
  const action = dice.pick(['crash', 'pause', 'partition'].filter((one) => dice.aim.actions.includes(one)));
  const target = action === 'partition' ? dice.sides(1) : '$0';
  return [dice.move(action, target, 7_000, { cue: 'leader', afterMs: dice.ms(200, 1_500) })];
}

/**
 * A leader is cut off while its clock is set back or runs slowly, so it believes that its lease is still valid. Or the
 * other nodes' clocks are set back, and each of them is isolated for a while.
 */
export function slowLeader(dice: Dice): Move[] {
  const places = dice.aim.nodes.map((_, place) => `$${place}`);
  return rounds(() => {
    const forMs = dice.ms(1_000, 1_800);
    const cut = dice.move('partition', dice.minority(), forMs, { afterMs: dice.ms(1_200, 2_000) });
    const back = (place: string): Move =>
      dice.move('skew', place, forMs, { at: 'same', args: [-4_000 * US_PER_MS] });
    const alone = places
      .slice(2)
      .map((place, index) =>
        dice.move('partition', `${places.slice(1, index + 2).join()} | ${place}`, 650, { at: 'same' }),
      );
    return dice.pick([
      [cut, back('$0')],
      [cut, dice.move('drift', '$0', forMs, { at: 'same', args: [0.1] })],
      [{ ...cut, target: dice.sides(1) }, ...alone, ...places.slice(1).map(back)],
    ]);
  });
}

export const STORMS = [churn, hunt, seesaw, contest, lateVotes, lateAnswers];
