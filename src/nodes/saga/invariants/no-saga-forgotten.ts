import { defineInvariant, US_PER_MS, type Message, type SeenWorld, type Work } from '../../../kernel/index';
import type { Books, Holding } from '../../../patterns/saga/index';
import { counted } from '../../wording/phrases';
import { blames, blameTimes, createTrail, type Trail } from '../../toolkit/checks/trail';
import { diskOf, handsIn, isOnList, orchestratorOf } from './support/saga';

interface Memo {
  /** The time since which there is no problem; −1 while there is one. */
  quietSinceUs: number;
  open: number;
  /** Orders that may have lost their owner since the last check. Thousands can be open, so only these are checked. */
  changed: Set<number>;
  /** The current event delivers a response. Its order is checked at the next event of another kind. */
  isReply: boolean;
  /** No open order outside the lists is older than this. */
  oldestUs: number;
  /** For each orchestrator, by index, the number of ended sagas at the last check. */
  ended: Map<number, number>;
  broken: string;
  trail: Trail;
}

/** The guarantee of a durable log, and of an outbox: after every crash, a node continues the saga. */
export const invariant = defineInvariant<Memo>({
  id: 'no-saga-forgotten',
  title: 'No saga is forgotten',
  explain:
    'For every open order there is an orchestrator that drives it, an event that is still to be sent, or an escalation for manual intervention. When faults have ended, the order finishes in time.',
  on: ['work', 'node', 'input', 'reply'],
  init: () => ({
    quietSinceUs: 0,
    open: 0,
    changed: new Set<number>(),
    isReply: false,
    oldestUs: 0,
    ended: new Map<number, number>(),
    trail: createTrail(),
  }),
  observe: (memo, { kind, node, subject }, world) => {
    memo.isReply = kind === 'deliver';
    // An acknowledgement removes an event from its outbox.
    if (memo.isReply) memo.changed.add((subject as Message).request);
    else if (kind === 'work' && orchestratorOf(world.nodes[node]) !== null)
      memo.changed.add(Number(((subject as Work).data as { saga?: number } | null)?.saga));
  },
  check: (memo, world, only) => {
    if (memo.isReply) return;
    watchQuiet(memo, world);
    const books = world.nodes.flatMap((node) =>
      node.params.role === 'orders' ? (diskOf(node)?.books ?? []) : [],
    );
    memo.open = books.reduce((sum, { held }) => sum + held.size, 0);
    if (memo.broken === '') checkOrders(memo, world, books, only < 0);
    memo.changed.clear();
  },
  blames,
  holds: ({ open }) => `${counted(open, 'order is', 'orders are')} open, each with an owner.`,
});

/** @param all whether any order may have changed, whatever events were observed */
function checkOrders(memo: Memo, world: SeenWorld, books: readonly Books[], all: boolean): void {
  const { quietSinceUs } = memo;
  const mostUs = patienceUs(world);
  const isLate = (sinceUs: number): boolean =>
    quietSinceUs >= 0 && world.nowUs - Math.max(sinceUs, quietSinceUs) > mostUs;
  const handOf = handsIn(world);
  const judge: Judge = ({ saga, choreographed, reservedAtUs }) => {
    const hand = handOf(saga, choreographed);
    if (hand === 'list') return '';
    memo.oldestUs = Math.min(memo.oldestUs, reservedAtUs);
    if (isLate(reservedAtUs) && !isOnList(world, saga))
      return `Order ${saga} is open long after the last fault has ended.`;
    return hand === 'nobody' ? `Order ${saga} is open, and nobody drives it.` : '';
  };
  noteChanged(memo, world, books);
  if (!all && !isLate(memo.oldestUs) && !hasForgotten(memo, books, judge)) return;
  memo.oldestUs = world.nowUs;
  memo.broken = firstProblem(memo, books, judge);
}

/** Checks an open order. @returns the problem in words; empty for none */
type Judge = (holding: Holding) => string;

function noteChanged(memo: Memo, world: SeenWorld, books: readonly Books[]): void {
  for (const { changed } of books) memo.changed.add(changed);
  for (const node of world.nodes) {
    const ended = orchestratorOf(node)?.ended;
    if (ended === undefined) continue;
    for (let i = memo.ended.get(node.index) ?? 0; i < ended.length; i++) memo.changed.add(ended.items[i].id);
    memo.ended.set(node.index, ended.length);
  }
}

/** The problem of the oldest forgotten order. */
function firstProblem(memo: Memo, books: readonly Books[], judge: Judge): string {
  for (const { held, holdings } of books) {
    for (const saga of held) {
      const holding = holdings.get(saga);
      if (holding === undefined) continue;
      const says = judge(holding);
      if (says === '') continue;
      blameTimes(memo.trail, holding.reservedAtUs);
      return says;
    }
  }
  return '';
}

/** The open order in the accounts of the participants that accept orders; undefined when it is not open. */
function openIn(books: readonly Books[], saga: number): Holding | undefined {
  return books.find(({ held }) => held.has(saga))?.holdings.get(saga);
}

function hasForgotten({ changed }: Memo, books: readonly Books[], judge: Judge): boolean {
  for (const saga of changed) {
    const holding = openIn(books, saga);
    if (holding !== undefined && judge(holding) !== '') return true;
  }
  return false;
}

function watchQuiet(memo: Memo, { clips, nodes, nowUs }: SeenWorld): void {
  const quiet = clips.length === 0 && nodes.every(({ present, up }) => up || !present);
  if (!quiet) memo.quietSinceUs = -1;
  else if (memo.quietSinceUs < 0) memo.quietSinceUs = nowUs;
}

/** The most steps of a saga, forward and back, with a small reserve. */
const STEPS = 16;

/** The longest duration of a saga without faults. Each step may use all its attempts. */
function patienceUs({ nodes }: SeenWorld): number {
  let longest = 0;
  for (const { params } of nodes) {
    if (!Object.hasOwn(params, 'patience')) continue;
    const timeoutMs = Object.hasOwn(params, 'stepTimeoutMs') ? params.stepTimeoutMs : params.eventTimeoutMs;
    const { patience, retryCapMs } = params;
    longest = Math.max(longest, Number(patience) * (Number(timeoutMs) + Number(retryCapMs)));
  }
  return longest * STEPS * US_PER_MS;
}
