/**
 * Generates the targeted faults for a seed: picks one of several fault schedules, and draws its moves. The schedules
 * that attack leader election are in `storms.ts`.
 */
import type { ActionName } from '../../kernel/shared/input';
import { US_PER_MS } from '../../kernel/shared/time';
import type { Aim } from '../../scenario/lab/outcome';
import { lostWrites } from './lost-writes';
import {
  LINK_FAULT_ARGS,
  BRIEF_CRASH_MS,
  MoveGenerator,
  onAllLinks,
  crashOthers,
  type Cue,
  type Move,
} from './move-generator';
import {
  duplicatesWithRestarts,
  winnerRestarts,
  lostLeader,
  missedElection,
  rivalCandidates,
  leaderWithSlowClock,
  STORMS,
} from './storms';

type Schedule = (random: MoveGenerator) => Move[];

const CLOCK_FAULTS = ['skew', 'drift'];
/** A traffic spike is not a fault, so it is allowed although `Aim.actions` never lists it. */
const TRAFFIC_SPIKE = 'spike';

export function drawMoves(aim: Aim, seed: number): Move[] {
  if (aim.actions.length === 0) return [];
  const schedules = aim.hasStorms && seed % 2 === 0 ? STORMS : schedulesOf(aim);
  // Schedules are drawn without replacement, so that a few consecutive seeds cover all of them.
  const drawIndex = Math.abs(aim.hasStorms ? (seed - 1) >> 1 : seed - 1);
  const shuffledSchedules = new MoveGenerator(
    aim,
    Math.floor(drawIndex / schedules.length),
    'search/schedules',
  ).shuffled(schedules);
  return keepAllowedMoves(
    aim,
    shuffledSchedules[drawIndex % shuffledSchedules.length](new MoveGenerator(aim, seed)),
  );
}

/** The applicable schedules for a seed without a storm. One that is listed twice is drawn twice as often. */
function schedulesOf({ actions, hasStorms, nodes, rushOf, burstsAtUs }: Aim): Schedule[] {
  const has = (...wanted: ActionName[]): boolean => wanted.some((action) => actions.includes(action));
  const rows: [boolean, ...Schedule[]][] = [
    [
      actions.some((action) => !CLOCK_FAULTS.includes(action)),
      scatteredFaults,
      hasStorms && has('duplicate') ? duplicatesWithRestarts : scatteredFaults,
      longFault,
      earlyFault,
    ],
    [has('crash', 'pause', 'partition'), faultsAtCriticalMoments],
    [has('latency'), lateMessages],
    [has('skew'), wrongClocks],
    [hasStorms && has('skew'), leaderWithSlowClock, leaderWithSlowClock],
    [hasStorms && has('partition'), rivalCandidates, rivalCandidates],
    [hasStorms && has('crash', 'pause', 'partition'), lostLeader],
    [hasStorms && nodes.length > 3 && has('crash'), missedElection],
    [hasStorms && has('crash'), winnerRestarts],
    [!hasStorms && has('partition'), longFault],
    [!hasStorms && has('crash'), faultsAtCriticalMoments],
    [!hasStorms && has('latency'), lateMessages],
    [!hasStorms && has('skew'), sameClockAgain],
    [rushOf !== undefined, spikeWithRestarts, spikeWithRestarts],
    [burstsAtUs !== undefined && has('partition'), lostWrites, lostWrites],
  ];
  return rows.flatMap(([applies, ...schedules]) => (applies ? schedules : []));
}

/** Drops the moves whose action is not allowed. The next move inherits their wait and their nodes. */
function keepAllowedMoves({ actions }: Aim, moves: readonly Move[]): Move[] {
  let dropped: Move | undefined;
  return moves.flatMap((own) => {
    const move = { ...own };
    if (dropped && !own.cue)
      [move.restMs, move.cue, move.afterMs] = [dropped.restMs, dropped.cue, dropped.afterMs + own.afterMs];
    if (dropped && own.at === 'same') [move.at, move.order] = [dropped.at, dropped.order];
    dropped = [...actions, TRAFFIC_SPIKE].includes(move.action) ? undefined : move;
    return dropped ? [] : move;
  });
}

function randomFault(random: MoveGenerator): Move {
  const { store = '$1' } = random;
  const actions = random.aim.actions.filter((action) => !CLOCK_FAULTS.includes(action));
  const action = random.pick<ActionName>(actions.includes('partition') ? ['partition', ...actions] : actions);
  const target =
    action === 'partition'
      ? random.minorityPartition()
      : action in LINK_FAULT_ARGS
        ? `$0${random.pick(['<->', '->'])}${store}`
        : '$0';
  const forMs = action === 'crash' && random.below(2) === 0 ? BRIEF_CRASH_MS : random.ms(200, 2_500);
  return random.move(action, target, forMs, { at: random.pick(['any', 'cued']) });
}

/** Faults at random times. Some hit all links of a node, or crash all nodes as a power cut does. */
function scatteredFaults(random: MoveGenerator): Move[] {
  const { maxFaults, fromUs, untilUs } = random.aim;
  const times = Array.from({ length: 1 + random.below(maxFaults) }, () =>
    random.ms(100, (untilUs - fromUs) / US_PER_MS - 100),
  ).sort((a, b) => a - b);
  return times.flatMap((ms, index) => {
    const move = { ...randomFault(random), afterMs: ms - (index > 0 ? times[index - 1] : 0) };
    if (random.below(3) > 0) return move;
    if (move.action in LINK_FAULT_ARGS && !random.store) return onAllLinks(random, move);
    return move.action === 'crash' ? [move, ...crashOthers(random, move.forMs)] : move;
  });
}

/** One node has a long fault: longer than many retries, and long enough to replace a leader. */
function longFault(random: MoveGenerator): Move[] {
  const move = {
    ...randomFault(random),
    forMs: random.pick([random.ms(4_000, 6_500), faultPeriodMs(random)]),
    afterMs: random.pick([random.ms(100, 500), random.ms(500, 2_000)]),
  };
  return move.action in LINK_FAULT_ARGS && !random.store ? onAllLinks(random, move) : [move];
}

/** One early fault, or a power cut. The fault-free time after it shows whether the nodes recover. */
function earlyFault(random: MoveGenerator): Move[] {
  const when = { afterMs: random.ms(400, 900), forMs: random.pick([BRIEF_CRASH_MS, 300, 800]) };
  if (!random.aim.actions.includes('crash') || random.below(3) === 0)
    return [{ ...randomFault(random), ...when, forMs: 800 }];
  return [random.move('crash', '$0', when.forMs, when), ...crashOthers(random, when.forMs)];
}

const faultPeriodMs = ({ aim }: MoveGenerator): number => (aim.untilUs - aim.fromUs) / US_PER_MS;

/** Up to `maxRounds` rounds, spread over the run. */
function randomRounds(random: MoveGenerator, maxRounds: number, round: (restMs: number) => Move[]): Move[] {
  const length = 1 + random.below(maxRounds);
  const longestMs = 10 * Math.floor((0.15 * faultPeriodMs(random)) / (length + 0.6));
  return Array.from({ length }, () => round(random.ms(100, longestMs))).flat();
}

const CRITICAL_CUES: readonly Cue[] = [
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
function faultsAtCriticalMoments(random: MoveGenerator): Move[] {
  const { actions, maxFaults } = random.aim;
  const weighted: ActionName[] = ['crash', 'crash', 'crash', 'crash', 'pause', 'partition'];
  const possible = weighted.filter((one) => actions.includes(one));
  return randomRounds(random, Math.min(8, 2 * maxFaults), (restMs) => {
    const [action, when] = [random.pick(possible), { restMs, cue: random.pick(CRITICAL_CUES) }];
    if (action !== 'crash')
      return [
        random.move(
          action,
          action === 'pause' ? '$0' : random.minorityPartition(),
          random.ms(200, 2_500),
          when,
        ),
      ];
    const crash = random.move(
      action,
      '$0',
      random.pick([BRIEF_CRASH_MS, BRIEF_CRASH_MS, random.ms(100, 600)]),
      when,
    );
    const cut = random.move('partition', random.partitionTarget(1), random.ms(100, 600), { at: 'same' });
    return [
      crash,
      ...random.pick([[], [cut], crashOthers(random, crash.forMs), crashOthers(random, crash.forMs)]),
    ];
  });
}

/** Delays that outlast short and long timeouts. */
const LATE_MS = [150, 350, 600, 900, 1_200, 1_200, 1_600, 2_200, 3_200, 5_200];

/**
 * Delays a few messages for a long time, with few other faults: other unanswered requests would mask one that is
 * applied twice. Sometimes a node restarts before the messages arrive.
 */
function lateMessages(random: MoveGenerator): Move[] {
  const other = random.store ?? '$1';
  return randomRounds(random, random.store ? 3 : 8, (restMs) => {
    const [cue, target] =
      random.below(3) > 0 ? (['message', `${other}->$0`] as const) : (['reply', `$0->${other}`] as const);
    const args = [random.pick(LATE_MS) * US_PER_MS];
    const delay = random.move('latency', target, random.pick([50, 50, 100, 300]), { restMs, cue, args });
    const crash = random.move('crash', random.pick(['$0', '$1']), BRIEF_CRASH_MS, {
      at: 'same',
      afterMs: random.ms(50, 150),
    });
    const moves = !random.store && random.below(3) === 0 ? onAllLinks(random, delay) : [delay];
    return random.below(3) === 0 && random.aim.actions.includes('crash') ? [...moves, crash] : moves;
  });
}

const SKEWS_MS = [-4_000, -2_000, -500, -100, 100, 500, 1_000];
const DRIFTS = [0.5, 0.8, 1.25, 2];

/** Skews or drifts some clocks, in addition to random faults. */
function wrongClocks(random: MoveGenerator): Move[] {
  const clocks = random.aim.nodes.slice(random.below(random.aim.nodes.length)).map((_, index) => {
    const [action, value]: [ActionName, number] =
      random.below(3) > 0 ? ['skew', random.pick(SKEWS_MS) * US_PER_MS] : ['drift', random.pick(DRIFTS)];
    const when = { at: index === 0 ? 'cued' : 'same', afterMs: random.ms(100, 900), args: [value] } as const;
    return random.move(action, `$${index}`, random.ms(1_000, 6_500), when);
  });
  return random.aim.actions.every((action) => CLOCK_FAULTS.includes(action))
    ? clocks
    : [...clocks, ...scatteredFaults(random)];
}

/** Makes a clock repeat a timestamp: for two requests, or at two starts, as on a machine without a clock battery. */
function sameClockAgain(random: MoveGenerator): Move[] {
  const skew = (overrides: Partial<Move>): Move =>
    random.move('skew', '$0', faultPeriodMs(random), {
      at: 'same',
      args: [-random.aim.untilUs],
      ...overrides,
    });
  const restart = (overrides: Partial<Move>): Move[] => [
    random.move('crash', '$0', BRIEF_CRASH_MS, { cue: 'confirmation', ...overrides }),
    skew({ afterMs: BRIEF_CRASH_MS - 1 }),
  ];
  // Requests that wait at a paused node are handled in the same microsecond.
  const pause = random.move('pause', '$0', 500, { at: 'same', afterMs: 1 });
  const sameTimestamp = { cue: 'request', repeatsClock: true } as const;
  return randomRounds(random, 4, (restMs) =>
    random.below(3) === 0 || !random.aim.actions.includes('crash')
      ? [skew({ ...sameTimestamp, restMs, at: 'cued' }), skew(sameTimestamp)]
      : [
          ...restart({ restMs }),
          pause,
          ...restart({ at: 'same' }),
          random.pick([pause, pause, skew(sameTimestamp)]),
        ],
  );
}

/** Maximum traffic and many restarts, to provoke collisions between values that have too few random bits. */
function spikeWithRestarts(random: MoveGenerator): Move[] {
  return [
    random.move(TRAFFIC_SPIKE, random.aim.rushOf ?? '', faultPeriodMs(random), { args: [50] }),
    ...Array.from({ length: 15 }, () => [
      random.move('crash', '$0', BRIEF_CRASH_MS, { at: 'same', afterMs: 400 }),
      random.move('crash', '$0', BRIEF_CRASH_MS, { at: 'same', cue: 'confirmation' }),
    ]).flat(),
  ];
}

/**
 * Short slices of the moves as candidates for shrinking, shortest and latest first. On their own they hit other nodes
 * at other times, but still find the leader, which fixed inputs could not do.
 */
export function* shortSlicesOf(moves: readonly Move[]): Generator<Move[]> {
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
