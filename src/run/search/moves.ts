/**
 * Generates the targeted faults for a seed: picks one of several fault schedules, and draws its moves. The schedules
 * that attack leader election are in `storms.ts`.
 */
import { US_PER_MS } from '../../kernel/time';
import type { Aim } from '../../scenario/outcome';
import { ARGS, BLINK_MS, Dice, onAllLinks, othersCrash, type Cue, type Move } from './dice';
import { doubled, forgottenWin, lostLeader, missedElection, rivals, slowLeader, STORMS } from './storms';

type Schedule = (dice: Dice) => Move[];

const CLOCKS = ['skew', 'drift'];
/** A traffic spike is not a fault, so it is allowed although `Aim.actions` never lists it. */
const RUSH = 'spike';

export function drawMoves(aim: Aim, seed: number): Move[] {
  if (aim.actions.length === 0) return [];
  const schedules = aim.hasStorms && seed % 2 === 0 ? STORMS : schedulesOf(aim);
  // Schedules are drawn without replacement, so that a few consecutive seeds cover all of them.
  const turn = Math.abs(aim.hasStorms ? (seed - 1) >> 1 : seed - 1);
  const deck = new Dice(aim, Math.floor(turn / schedules.length), 'search/schedules').shuffled(schedules);
  return onlyOf(aim, deck[turn % deck.length](new Dice(aim, seed)));
}

/** The applicable schedules for a seed without a storm. One that is listed twice is drawn twice as often. */
function schedulesOf({ actions, hasStorms, nodes, rushOf }: Aim): Schedule[] {
  const has = (...some: string[]): boolean => some.some((action) => actions.includes(action));
  const rows: [boolean, ...Schedule[]][] = [
    [
      actions.some((action) => !CLOCKS.includes(action)),
      scattered,
      hasStorms && has('duplicate') ? doubled : scattered,
      outage,
      early,
    ],
    [has('crash', 'pause', 'partition'), worstMoments],
    [has('latency'), lateMessages],
    [has('skew'), wrongClocks],
    [hasStorms && has('skew'), slowLeader, slowLeader],
    [hasStorms && has('partition'), rivals, rivals],
    [hasStorms && has('crash', 'pause', 'partition'), lostLeader],
    [hasStorms && nodes.length > 3 && has('crash'), missedElection],
    [hasStorms && has('crash'), forgottenWin],
    [!hasStorms && has('partition'), outage],
    [!hasStorms && has('crash'), worstMoments],
    [!hasStorms && has('latency'), lateMessages],
    [!hasStorms && has('skew'), sameClockAgain],
    [rushOf !== undefined, rush, rush],
  ];
  return rows.flatMap(([fits, ...schedules]) => (fits ? schedules : []));
}

/** Drops the moves whose action is not allowed. The next move inherits their wait and their nodes. */
function onlyOf({ actions }: Aim, moves: readonly Move[]): Move[] {
  let gone: Move | undefined;
  return moves.flatMap((own) => {
    const move = { ...own };
    if (gone && !own.cue)
      [move.restMs, move.cue, move.afterMs] = [gone.restMs, gone.cue, gone.afterMs + own.afterMs];
    if (gone && own.at === 'same') [move.at, move.order] = [gone.at, gone.order];
    gone = [...actions, RUSH].includes(move.action) ? undefined : move;
    return gone ? [] : move;
  });
}

function anyFault(dice: Dice): Move {
  const { store = '$1' } = dice;
  const actions = dice.aim.actions.filter((action) => !CLOCKS.includes(action));
  const action = dice.pick(actions.includes('partition') ? ['partition', ...actions] : actions);
  const target =
    action === 'partition'
      ? dice.minority()
      : action in ARGS
        ? `$0${dice.pick(['<->', '->'])}${store}`
        : '$0';
  const forMs = action === 'crash' && dice.below(2) === 0 ? BLINK_MS : dice.ms(200, 2_500);
  return dice.move(action, target, forMs, { at: dice.pick(['any', 'cued']) });
}

/** Faults at random times. Some hit all links of a node, or crash all nodes as a power cut does. */
function scattered(dice: Dice): Move[] {
  const { maxFaults, fromUs, untilUs } = dice.aim;
  const times = Array.from({ length: 1 + dice.below(maxFaults) }, () =>
    dice.ms(100, (untilUs - fromUs) / US_PER_MS - 100),
  ).sort((a, b) => a - b);
  return times.flatMap((ms, index) => {
    const move = { ...anyFault(dice), afterMs: ms - (index > 0 ? times[index - 1] : 0) };
    if (dice.below(3) > 0) return move;
    if (move.action in ARGS && !dice.store) return onAllLinks(dice, move);
    return move.action === 'crash' ? [move, ...othersCrash(dice, move.forMs)] : move;
  });
}

/** One node has a long fault: longer than many retries, and long enough to replace a leader. */
function outage(dice: Dice): Move[] {
  const move = {
    ...anyFault(dice),
    forMs: dice.pick([dice.ms(4_000, 6_500), lengthMs(dice)]),
    afterMs: dice.pick([dice.ms(100, 500), dice.ms(500, 2_000)]),
  };
  return move.action in ARGS && !dice.store ? onAllLinks(dice, move) : [move];
}

/** One early fault, or a power cut. The fault-free time after it shows whether the nodes recover. */
function early(dice: Dice): Move[] {
  const when = { afterMs: dice.ms(400, 900), forMs: dice.pick([BLINK_MS, 300, 800]) };
  if (!dice.aim.actions.includes('crash') || dice.below(3) === 0)
    return [{ ...anyFault(dice), ...when, forMs: 800 }];
  return [dice.move('crash', '$0', when.forMs, when), ...othersCrash(dice, when.forMs)];
}

const lengthMs = ({ aim }: Dice): number => (aim.untilUs - aim.fromUs) / US_PER_MS;

/** Up to `most` rounds, spread over the run. */
function some(dice: Dice, most: number, round: (restMs: number) => Move[]): Move[] {
  const length = 1 + dice.below(most);
  const longestMs = 10 * Math.floor((0.15 * lengthMs(dice)) / (length + 0.6));
  return Array.from({ length }, () => round(dice.ms(100, longestMs))).flat();
}

const MOMENTS: readonly Cue[] = [
  'confirmation',
  'confirmation',
  'confirmation',
  'reply',
  'reply',
  'write',
  'burst',
  'message',
];

/**
 * Crashes, pauses or partitions a node just after it has acted. A crash may take all nodes with it, or come with a
 * partition that loses what the node has just sent.
 */
function worstMoments(dice: Dice): Move[] {
  const { actions, maxFaults } = dice.aim;
  const possible = ['crash', 'crash', 'crash', 'crash', 'pause', 'partition'].filter((one) =>
    actions.includes(one),
  );
  return some(dice, Math.min(8, 2 * maxFaults), (restMs) => {
    const [action, when] = [dice.pick(possible), { restMs, cue: dice.pick(MOMENTS) }];
    if (action !== 'crash')
      return [dice.move(action, action === 'pause' ? '$0' : dice.minority(), dice.ms(200, 2_500), when)];
    const crash = dice.move(action, '$0', dice.pick([BLINK_MS, BLINK_MS, dice.ms(100, 600)]), when);
    const cut = dice.move('partition', dice.sides(1), dice.ms(100, 600), { at: 'same' });
    return [crash, ...dice.pick([[], [cut], othersCrash(dice, crash.forMs), othersCrash(dice, crash.forMs)])];
  });
}

/** Delays that outlast short and long timeouts. */
const LATE_MS = [150, 350, 600, 900, 1_200, 1_200, 1_600, 2_200, 3_200, 5_200];

/**
 * Delays a few messages for a long time, with few other faults: other unanswered requests would mask one that is
 * applied twice. Sometimes a node restarts before the messages arrive.
 */
function lateMessages(dice: Dice): Move[] {
  const other = dice.store ?? '$1';
  return some(dice, dice.store ? 3 : 8, (restMs) => {
    const [cue, target] =
      dice.below(3) > 0 ? (['message', `${other}->$0`] as const) : (['reply', `$0->${other}`] as const);
    const args = [dice.pick(LATE_MS) * US_PER_MS];
    const late = dice.move('latency', target, dice.pick([50, 50, 100, 300]), { restMs, cue, args });
    const crash = dice.move('crash', dice.pick(['$0', '$1']), BLINK_MS, {
      at: 'same',
      afterMs: dice.ms(50, 150),
    });
    const moves = !dice.store && dice.below(3) === 0 ? onAllLinks(dice, late) : [late];
    return dice.below(3) === 0 && dice.aim.actions.includes('crash') ? [...moves, crash] : moves;
  });
}

const SKEWS_MS = [-4_000, -2_000, -500, -100, 100, 500, 1_000];
const DRIFTS = [0.5, 0.8, 1.25, 2];

/** Skews or drifts some clocks, in addition to random faults. */
function wrongClocks(dice: Dice): Move[] {
  const clocks = dice.aim.nodes.slice(dice.below(dice.aim.nodes.length)).map((_, place) => {
    const [action, value] =
      dice.below(3) > 0 ? ['skew', dice.pick(SKEWS_MS) * US_PER_MS] : ['drift', dice.pick(DRIFTS)];
    const when = { at: place === 0 ? 'cued' : 'same', afterMs: dice.ms(100, 900), args: [value] } as const;
    return dice.move(action, `$${place}`, dice.ms(1_000, 6_500), when);
  });
  return dice.aim.actions.every((action) => CLOCKS.includes(action))
    ? clocks
    : [...clocks, ...scattered(dice)];
}

/** Makes a clock repeat a timestamp: for two requests, or at two starts, as on a machine without a clock battery. */
function sameClockAgain(dice: Dice): Move[] {
  const skew = (more: Partial<Move>): Move =>
    dice.move('skew', '$0', lengthMs(dice), { at: 'same', args: [-dice.aim.untilUs], ...more });
  const restart = (more: Partial<Move>): Move[] => [
    dice.move('crash', '$0', BLINK_MS, { cue: 'confirmation', ...more }),
    skew({ afterMs: BLINK_MS - 1 }),
  ];
  // Requests that wait at a paused node are handled in the same microsecond.
  const pause = dice.move('pause', '$0', 500, { at: 'same', afterMs: 1 });
  const again = { cue: 'request', repeatsClock: true } as const;
  return some(dice, 4, (restMs) =>
    dice.below(3) === 0 || !dice.aim.actions.includes('crash')
      ? [skew({ ...again, restMs, at: 'cued' }), skew(again)]
      : [...restart({ restMs }), pause, ...restart({ at: 'same' }), dice.pick([pause, pause, skew(again)])],
  );
}

/** Maximum traffic and many restarts, to provoke collisions between values that have too few random bits. */
function rush(dice: Dice): Move[] {
  return [
    dice.move(RUSH, dice.aim.rushOf ?? '', lengthMs(dice), { args: [50] }),
    ...Array.from({ length: 15 }, () => [
      dice.move('crash', '$0', BLINK_MS, { at: 'same', afterMs: 400 }),
      dice.move('crash', '$0', BLINK_MS, { at: 'same', cue: 'confirmation' }),
    ]).flat(),
  ];
}

/**
 * Short slices of the moves as candidates for shrinking, shortest and latest first. On their own they hit other nodes
 * at other times, but still find the leader, which fixed inputs could not do.
 */
export function* stretchesOf(moves: readonly Move[]): Generator<Move[]> {
  for (const size of [1, 2, 3, 5].filter((one) => one < moves.length)) {
    for (let from = moves.length - size; from >= Math.max(0, moves.length - 12); from--) {
      const [first, ...rest] = moves.slice(from, from + size);
      const afterMs = moves
        .slice(first.cue ? from : 0, from + 1)
        .reduce((sum, move) => sum + move.afterMs, 0);
      if (first.at !== 'same') yield [{ ...first, afterMs }, ...rest];
    }
  }
}
