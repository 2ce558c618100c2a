/**
 * Fault schedules that attack a cluster with leader election. A storm repeats one pattern of faults for many rounds. In
 * targets, `$0` is the node that triggered the move's cue, or else the leader (see `Move`).
 */
import type { ActionName } from '../../kernel/shared/input';
import { US_PER_MS } from '../../kernel/shared/time';
import {
  duplicateOnAllLinks,
  BRIEF_CRASH_MS,
  onAllLinks,
  crashOthers,
  type MoveGenerator,
  type Move,
} from './move-generator';

const ROUNDS = 14;
const repeatRounds = (round: () => Move[]): Move[] => Array.from({ length: ROUNDS }, round).flat();

/** A new partition about twice a second, short crashes, and slow links throughout. */
function partitionChurn(random: MoveGenerator): Move[] {
  const slow = random.aim.nodes.map(() =>
    random.move('latency', '$0->$1', 7_000, { args: [random.pick([50_000, 200_000, 400_000])] }),
  );
  let afterMs = 500;
  return [
    ...slow,
    ...repeatRounds(() => {
      const partition = random.move('partition', random.minorityPartition(), random.ms(300, 850), {
        afterMs,
      });
      afterMs = partition.forMs;
      return random.below(3) === 0
        ? [partition, random.move('crash', '$0', BRIEF_CRASH_MS, { at: 'any' })]
        : [partition];
    }),
  ];
}

/** Each new leader is cut off, before or while its first messages arrive. */
function cutOffEachLeader(random: MoveGenerator): Move[] {
  return repeatRounds(() => [
    random.move('partition', random.minorityPartition(), random.ms(400, 900), {
      cue: 'leader',
      afterMs: random.pick([0, 0, random.ms(10, 60), random.ms(100, 300)]),
    }),
  ]);
}

/** A candidate reaches only a bare majority. When it has won, it and its voters restart. */
function bareMajorityWin(random: MoveGenerator): Move[] {
  const half = random.aim.nodes.length >> 1;
  return repeatRounds(() => [
    random.move('partition', random.partitionTarget(1, half), random.ms(300, 700), { cue: 'candidate' }),
    random.move('crash', '$0', random.pick([BRIEF_CRASH_MS, 300]), {
      cue: 'leader',
      at: 'same',
      afterMs: random.pick([0, 0, random.ms(50, 250)]),
    }),
    ...crashOthers(random, BRIEF_CRASH_MS, random.below(half + 1)),
  ]);
}

/** Messages to a candidate are delayed until a later term. */
function lateVotes(random: MoveGenerator): Move[] {
  return repeatRounds(() => [
    ...onAllLinks(
      random,
      random.move('latency', '$1->$0', random.ms(200, 700), {
        cue: 'candidate',
        args: [random.ms(400, 900) * US_PER_MS],
      }),
    ),
    random.move('partition', random.minorityPartition(), random.ms(400, 700), {
      cue: 'leader',
      afterMs: random.ms(0, 400),
    }),
  ]);
}

/**
 * No side has a majority for a while, so the leader accumulates work that will be rolled back. Its successor soon
 * crashes, and delayed responses arrive when the first leader may be leading again.
 */
function lateResponses(random: MoveGenerator): Move[] {
  const half = random.aim.nodes.length >> 1;
  return repeatRounds(() => {
    const stallMs = random.ms(800, 1_600);
    return [
      random.move('partition', random.partitionTarget(half), stallMs + 250, {
        cue: 'leader',
        afterMs: random.ms(150, 300),
      }),
      random.move('crash', `$${half}`, stallMs, { at: 'same' }),
      random.move('latency', '$1->$0', 450, {
        at: 'same',
        afterMs: stallMs - 200,
        args: [random.ms(600, 900) * US_PER_MS],
      }),
      random.move('crash', '$0', random.ms(300, 600), { cue: 'leader', afterMs: random.ms(150, 300) }),
    ];
  });
}

/** Leaders are cut off alternately: one immediately, and one just after it has caught up on its predecessors' work. */
function alternateLeaderCuts(random: MoveGenerator): Move[] {
  return repeatRounds(() =>
    [random.ms(40, 160), 0].map((afterMs) =>
      random.move('partition', random.partitionTarget(random.aim.nodes.length >> 1), random.ms(450, 650), {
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
export function rivalCandidates(random: MoveGenerator): Move[] {
  const half = random.aim.nodes.length >> 1;
  const duplicates = duplicateOnAllLinks(random);
  return [
    ...random.pick([[], duplicates]),
    ...repeatRounds(() => {
      const partition = random.move('partition', random.partitionTarget(1, half), random.ms(400, 900), {
        cue: 'candidate',
      });
      const voters = Array.from({ length: half }, () =>
        random.move('crash', '$0', BRIEF_CRASH_MS, { cue: 'reply' }),
      );
      const winner = random.move('crash', '$0', random.pick([BRIEF_CRASH_MS, 300]), {
        cue: 'leader',
        afterMs: random.ms(0, 200),
      });
      const forMs = random.ms(80, 200);
      return random.pick([
        [partition, ...voters, winner],
        [{ ...partition, target: random.pick([partition.target, random.partitionTarget(half)]) }, winner],
        [
          { ...partition, forMs },
          random.move('crash', '$0', BRIEF_CRASH_MS, { at: 'same', afterMs: forMs - BRIEF_CRASH_MS }),
        ],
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
export function winnerRestarts(random: MoveGenerator): Move[] {
  const half = random.aim.nodes.length >> 1;
  return repeatRounds(() => {
    const forMs = random.pick([70, 90, 250]);
    const pauses = Array.from({ length: half }, (_, index) =>
      random.move('pause', `$${half + 1 + index}`, forMs - ARRIVAL_MS + 30 * index, {
        at: 'same',
        afterMs: index === 0 ? ARRIVAL_MS : 0,
      }),
    );
    return [
      random.move('partition', random.partitionTarget(1, half), forMs, { cue: 'candidate' }),
      ...pauses,
      random.move('crash', '$0', BRIEF_CRASH_MS, {
        at: 'same',
        afterMs: forMs - ARRIVAL_MS - BRIEF_CRASH_MS - 1,
      }),
      random.move('crash', '$0', BRIEF_CRASH_MS, { afterMs: 700 }),
      ...crashOthers(random, BRIEF_CRASH_MS),
    ];
  });
}

/** Most messages are duplicated. Later the sender of a broadcast restarts, perhaps between two copies of a request. */
export function duplicatesWithRestarts(random: MoveGenerator): Move[] {
  const crash = (restMs: number): Move => random.move('crash', '$0', 1, { restMs, cue: 'burst' });
  return [
    ...duplicateOnAllLinks(random),
    crash(random.ms(1_000, 3_500)),
    ...repeatRounds(() => [crash(random.ms(700, 1_000))]),
  ];
}

/**
 * A follower is down during an election, and then completes the new leader's majority. It restarts, and is then
 * connected first to the old leader, and then to the node whose place in the majority it took.
 */
export function missedElection(random: MoveGenerator): Move[] {
  const slots = random.aim.nodes.map((_, slot) => `$${slot}`);
  const [last, voters] = [slots[slots.length - 1], slots.slice(2, -1).join()];
  return repeatRounds(() => {
    const [awayMs, helpsMs, meetsMs] = [random.ms(650, 800), random.ms(350, 550), random.ms(150, 250)];
    const sameNodes = (action: ActionName, target: string, forMs: number, afterMs = 0): Move =>
      random.move(action, target, forMs, { at: 'same', afterMs });
    return [
      random.move('partition', random.partitionTarget(1), awayMs + helpsMs + BRIEF_CRASH_MS, {
        afterMs: 1_100,
      }),
      sameNodes('crash', '$1', awayMs),
      sameNodes('crash', last, helpsMs + meetsMs, awayMs),
      sameNodes('crash', '$1', BRIEF_CRASH_MS, helpsMs),
      sameNodes('partition', `$0,$1,${last} | ${voters}`, meetsMs + 900),
    ];
  });
}

/** The first leader fails for seven seconds. */
export function lostLeader(random: MoveGenerator): Move[] {
  const action = random.pick(
    (['crash', 'pause', 'partition'] as const).filter((one) => random.aim.actions.includes(one)),
  );
  const target = action === 'partition' ? random.partitionTarget(1) : '$0';
  return [random.move(action, target, 7_000, { cue: 'leader', afterMs: random.ms(200, 1_500) })];
}

/**
 * A leader is cut off while its clock is set back or runs slowly, so it believes that its lease is still valid. Or the
 * other nodes' clocks are set back, and each of them is isolated for a while.
 */
export function leaderWithSlowClock(random: MoveGenerator): Move[] {
  const slots = random.aim.nodes.map((_, slot) => `$${slot}`);
  return repeatRounds(() => {
    const forMs = random.ms(1_000, 1_800);
    const cut = random.move('partition', random.minorityPartition(), forMs, {
      afterMs: random.ms(1_200, 2_000),
    });
    const setClockBack = (slot: string): Move =>
      random.move('skew', slot, forMs, { at: 'same', args: [-4_000 * US_PER_MS] });
    const isolations = slots
      .slice(2)
      .map((slot, index) =>
        random.move('partition', `${slots.slice(1, index + 2).join()} | ${slot}`, 650, { at: 'same' }),
      );
    return random.pick([
      [cut, setClockBack('$0')],
      [cut, random.move('drift', '$0', forMs, { at: 'same', args: [0.1] })],
      [{ ...cut, target: random.partitionTarget(1) }, ...isolations, ...slots.slice(1).map(setClockBack)],
    ]);
  });
}

export const STORMS = [
  partitionChurn,
  cutOffEachLeader,
  alternateLeaderCuts,
  bareMajorityWin,
  lateVotes,
  lateResponses,
];
