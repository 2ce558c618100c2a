/**
 * Finds every state that three servers can have together while they choose one value. A message that was sent may
 * arrive at any later time, any number of times, or never.
 */
import { copyPlain } from '../../../kernel/plain';
import { handle, quorumOf } from '../index';
import type { Effect, PaxosEvent, PaxosServer, PaxosSettings } from '../index';
import { IDS, SETTINGS, started } from './cluster';

export interface Bounds {
  settings?: Partial<PaxosSettings>;
  /** The number of ballots that each server may start. */
  ballots: readonly number[];
  /** Servers may restart at any time, any number of times. */
  crashes: boolean;
}

/** A server, and the ballots that it may still start. */
type Local = { server: PaxosServer; ballots: number };
/** What follows from an event at a server. Facts are bits: messages that were sent, votes, and learnt values. */
type Move = { next: number; facts: bigint };
type Fact =
  | { type: 'message'; to: number; event: PaxosEvent }
  | { type: 'vote'; ballot: string; value: string }
  | { type: 'learnt'; value: string };

/** Things with numbers, in the order in which they were first met. */
class Numbered<T> {
  readonly all: T[] = [];
  private readonly numbers = new Map<string, number>();

  numberOf(thing: T, more = ''): number {
    // What a server keeps only for views makes no other state.
    const plain = (name: string, value: unknown) =>
      name === 'lastVoters' ? null : value instanceof Map ? [...value] : value;
    const key = more + JSON.stringify(thing, plain);
    if (!this.numbers.has(key)) this.numbers.set(key, this.all.push(thing) - 1);
    return this.numbers.get(key) ?? 0;
  }
}

const [BALLOT, CRASH] = [-1, -2];

class Walk {
  private readonly locals = new Numbered<Local>();
  private readonly facts = new Numbered<Fact>();
  private readonly moves: Map<number, Move>[] = [];
  private readonly bounds: Bounds;

  constructor(bounds: Bounds) {
    this.bounds = bounds;
  }

  run(): { states: number; isSafe: boolean } {
    const { settings, ballots, crashes } = this.bounds;
    const servers = IDS.map((id) => started(id, { ...SETTINGS, ...settings }));
    const quorum = quorumOf(servers[0], 'voteQuorum');
    const first = servers.map((server, i) => this.locals.numberOf({ server, ballots: ballots[i] }));
    const known = new Map<string, bigint[]>([[first.join(), [0n]]]);
    const open = [{ locals: first, facts: 0n }];
    for (const { locals, facts } of open) {
      if (!known.get(locals.join())?.includes(facts)) continue;
      const held = this.facts.all.flatMap((_, bit) => ((facts >> BigInt(bit)) & 1n ? [bit] : []));
      if (!this.isSafe(held, quorum)) return { states: known.size, isSafe: false };
      const probabilities = IDS.flatMap((_, who) =>
        (crashes ? [BALLOT, CRASH] : [BALLOT]).map((what) => [who, what]),
      );
      for (const bit of held) {
        const fact = this.facts.all[bit];
        if (fact.type === 'message') probabilities.push([fact.to, bit]);
      }
      for (const [who, what] of probabilities) {
        const move = this.move(locals[who], what);
        const next = { locals: locals.with(who, move.next), facts: facts | move.facts };
        const met = known.get(next.locals.join()) ?? [];
        // Whatever can happen after fewer messages and votes can also happen after more.
        if (met.some((more) => (more | next.facts) === more)) continue;
        known.set(next.locals.join(), [
          ...met.filter((fewer) => (fewer | next.facts) !== next.facts),
          next.facts,
        ]);
        open.push(next);
      }
    }
    return { states: known.size, isSafe: true };
  }

  /** At most one value is chosen, and no other is learnt. */
  private isSafe(held: readonly number[], quorum: number): boolean {
    const facts = held.map((bit) => this.facts.all[bit]);
    const votes = facts.filter((fact) => fact.type === 'vote');
    const chosen = votes.filter(
      ({ ballot }) => votes.filter((vote) => vote.ballot === ballot).length >= quorum,
    );
    const learnt = facts.filter((fact) => fact.type === 'learnt');
    return [...chosen, ...learnt].every(({ value }) => value === chosen.at(0)?.value);
  }

  private move(from: number, what: number): Move {
    const moves = (this.moves[from] ??= new Map());
    const move = moves.get(what) ?? this.tryOut(copyPlain(this.locals.all[from]), what);
    moves.set(what, move);
    return move;
  }

  private tryOut(local: Local, what: number): Move {
    const { server } = local;
    const fact = what < 0 ? null : this.facts.all[what];
    let effects: Effect[] = [];
    if (fact?.type === 'message') effects = handle(server, fact.event, () => 0);
    else if (what === CRASH) local.server = started(server.id, server.settings, server.durable);
    else if (local.ballots > 0 && server.durable.log.length === 0) {
      local.ballots--;
      effects = handle(server, { type: 'wish', name: server.id }, () => 0);
    }
    let facts = 0n;
    for (const effect of effects) {
      const found = factOf(server.id, effect);
      if (found) facts |= 1n << BigInt(this.facts.numberOf(found, found.type === 'vote' ? server.id : ''));
    }
    // Only a candidate reads these, and a new ballot empties them.
    if (server.role !== 'candidate') Object.assign(server, { promisers: [], reported: new Map() });
    // Only clients read this.
    server.leader = '';
    return { next: this.locals.numberOf(local), facts };
  }
}

function factOf(from: string, effect: Effect): Fact | null {
  if (effect.type === 'send')
    return {
      type: 'message',
      to: IDS.indexOf(effect.to),
      event: { type: 'message', from, message: effect.message },
    };
  if (effect.type === 'voted')
    return { type: 'vote', ballot: JSON.stringify(effect.vote.ballot), value: effect.vote.value.name };
  return effect.type === 'learnt' ? { type: 'learnt', value: effect.value.name } : null;
}

/** Visits all states, or stops at the first that is not safe. `states` counts those of the three servers. */
export function explore(bounds: Bounds): { states: number; isSafe: boolean } {
  return new Walk(bounds).run();
}
