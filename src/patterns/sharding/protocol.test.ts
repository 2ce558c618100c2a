// @quick
/**
 * Tests the move of keys in a network in which messages arrive late, twice, in any order or never, while clients
 * write. Unanswered requests are repeated.
 */
import { describe, expect, it } from 'vitest';
import { createStreams, nextBelow, streamOffset } from '../../kernel/random/random';
import {
  askOf,
  createMove,
  createStore,
  firstMap,
  happen,
  hear,
  hearNothing,
  obey,
  ownerOf,
  reassign,
  standingOf,
  upperPart,
  versionOf,
  writeRow,
  type Move,
  type MoveAnswer,
  type MoveAsk,
  type ShardMap,
  type ShardStore,
} from './index';

const KEYS = 24;
const LAYOUT = { scheme: 'range', keys: KEYS, entryKeys: 1, virtualNodes: 1 } as const;

type Rules = {
  skipsCatchUp?: boolean;
  keepsAccepting?: boolean;
};

type Flight = {
  to: string;
  ask: MoveAsk;
  /** Number of the request. Only the answer to the last request counts. */
  question: number;
  answer: MoveAnswer | undefined;
  isAnswer: boolean;
};

type Ended = {
  moves: number;
  lost: number[];
  two: number;
  modes: Set<string>;
};

/** Two moves, from a to b and half of it back, with random handling of messages. */
function play(seed: number, { skipsCatchUp = false, keepsAccepting = false }: Rules = {}): Ended {
  const streams = createStreams();
  const offset = streamOffset(streams, seed, 'play');
  const pick = (n: number): number => nextBelow(streams.words, offset, n);
  const rules = { batchRows: 6 + pick(6), closedAtMostUs: 30 + pick(100), skipsCatchUp };
  let map: ShardMap = firstMap(LAYOUT, ['a', 'b']);
  const stores: Record<string, ShardStore> = { a: createStore(), b: createStore() };
  for (const id of ['a', 'b']) obey(stores[id], id, { type: 'map', map });
  const acknowledged = new Map<number, number>();
  const ended: Ended = { moves: 0, lost: [], two: 0, modes: new Set() };
  const flying: Flight[] = [];
  let [turn, question, nowUs, waitsSinceUs] = [0, 0, 1, 0];
  const under: { move: Move | null } = { move: null };

  const begin = (): Move => {
    const [from, to] = ended.moves % 2 === 0 ? ['a', 'b'] : ['b', 'a'];
    const transfer = { $shared: true, from, to, spans: upperPart(map, from, -1) } as const;
    const begun = createMove(ended.moves + 1, transfer, nowUs);
    happen(begun, { type: 'begun' });
    return begun;
  };
  const ask = (): void => {
    under.move ??= begin();
    const next = askOf(under.move, ++turn, map, rules);
    flying.push({ ...next, question: ++question, answer: undefined, isAnswer: false });
    waitsSinceUs = nowUs;
  };
  const hearAnswer = ({ ask: asked, answer = null }: Flight): void => {
    const { move } = under;
    if (move === null) return;
    const change = hear(move, asked.type, answer, rules, nowUs);
    if (change !== null) ended.modes.add(change.to);
    if (change?.to === 'telling' && change.from !== 'telling')
      map = reassign(map, move.transfer.spans, move.transfer.to);
    if (change?.to === 'idle') {
      ended.moves++;
      under.move = null;
    }
    if (ended.moves < 4) ask();
  };
  const deliver = (): void => {
    const at = pick(flying.length);
    const one = flying[at];
    // One message in four stays in flight and arrives again. One in eight is lost.
    if (pick(4) > 0) flying.splice(at, 1);
    if (pick(8) === 0) return;
    if (one.isAnswer) {
      if (one.question === question) {
        question++;
        hearAnswer(one);
      }
      return;
    }
    const answer = obey(stores[one.to], one.to, one.ask, keepsAccepting);
    if (answer !== undefined) flying.push({ ...one, answer, isAnswer: true });
  };
  const write = (): void => {
    const key = pick(KEYS);
    const owners = ['a', 'b'].filter((id) => standingOf(stores[id], id, key) === 'own');
    if (owners.length === 0) return;
    if (owners.length > 1) ended.two++;
    const [owner] = pick(2) === 0 ? owners : owners.reverse();
    acknowledged.set(key, writeRow(stores[owner], key, nowUs, nowUs));
  };

  ask();
  for (let step = 0; step < 20_000 && ended.moves < 4; step++) {
    nowUs++;
    if (flying.length > 0 && pick(3) > 0) deliver();
    else write();
    if (nowUs - waitsSinceUs > 25) {
      if (under.move !== null) hearNothing(under.move, rules, nowUs);
      ask();
    }
  }
  for (const [key, version] of acknowledged) {
    if (versionOf(stores[ownerOf(map, key)], key) < version) ended.lost.push(key);
  }
  return ended;
}

describe('a move of keys', () => {
  it('[SH8] to [SH16] loses no acknowledged write, and no key ever has two owners', () => {
    const modes = new Set<string>();
    for (let seed = 1; seed <= 400; seed++) {
      const ended = play(seed);
      expect(ended, `seed ${seed}`).toMatchObject({ moves: 4, lost: [], two: 0 });
      for (const mode of ended.modes) modes.add(mode);
    }
    expect(modes).toEqual(new Set(['copying', 'catchingUp', 'switching', 'telling', 'idle']));
  });

  it('loses writes when it switches without catching up', () => {
    const lost = Array.from({ length: 50 }, (_, i) => play(i + 1, { skipsCatchUp: true }).lost.length);
    expect(lost.filter((count) => count > 0).length).toBeGreaterThan(25);
  });

  it('has two owners for a key when the old one does not hear of the new one', () => {
    const two = Array.from({ length: 50 }, (_, i) => play(i + 1, { keepsAccepting: true }).two);
    expect(two.filter((count) => count > 0).length).toBeGreaterThan(25);
  });
});
