/** Members for tests. The test decides which messages arrive, and which timers end. */
import { mix32 } from '../../../kernel/shared/hash';
import { createMember, FIRST_INCARNATION, onGossip, onGossipTimer } from '../index';
import type { Effect, Gossip, Member, SwimContext } from '../index';
import type { Settings } from '../member';

export const SETTINGS: Settings = {
  periodMs: 1000,
  probeTimeoutMs: 500,
  helpers: 3,
  order: 'shuffled',
  suspicionFactor: 4,
  exchangeMs: 0,
  newsMs: 0,
  stretches: false,
  nacks: false,
  rumourStyle: 'push',
  rumourPatience: 0,
  suspectsFirst: true,
  callsDead: true,
  remembersDead: true,
  checksums: true,
};

/** Random whole numbers, the same in each run. */
export function dice(): SwimContext['randomInt'] {
  let thrown = 0;
  return (n) => Math.floor(((mix32(mix32(++thrown)) >>> 0) / 2 ** 32) * n);
}

export function sentIn(effects: readonly Effect[]): (Effect & { do: 'send' })[] {
  return effects.filter((effect) => effect.do === 'send');
}

/** The members m1, m2 and so on, which know each other. */
export class Group {
  readonly members: Record<string, Member> = {};
  readonly settings: Settings;
  private readonly below = dice();

  constructor(size: number, settings: Partial<Settings> = {}) {
    this.settings = { ...SETTINGS, ...settings };
    const ids = Array.from({ length: size }, (_, i) => `m${i + 1}`);
    for (const id of ids) {
      const others = ids.filter((other) => other !== id);
      this.members[id] = createMember(id, FIRST_INCARNATION, others, others, 0);
    }
  }

  turnOf(id: string): SwimContext {
    return { member: this.members[id], settings: this.settings, randomInt: this.below, effects: [] };
  }

  /** One step of a member. Nothing is delivered. */
  step(id: string, does: (turn: SwimContext) => unknown): Effect[] {
    const turn = this.turnOf(id);
    does(turn);
    return turn.effects;
  }

  /** Delivers the messages of a step, and those that follow from them. */
  deliver(from: string, effects: Effect[], arrives: (message: Gossip) => boolean = () => true): void {
    for (const { to, message } of sentIn(effects)) {
      if (!arrives(message)) continue;
      const next = this.step(to, (turn) => {
        onGossip(turn, from, message);
      });
      this.deliver(to, next, arrives);
    }
  }

  /** Ends the timers of a step. */
  endTimers(id: string, effects: readonly Effect[]): Effect[] {
    return this.step(id, (turn) => {
      for (const effect of effects) if (effect.do === 'timer') onGossipTimer(turn, effect.timer);
    });
  }

  /** An entry in words: `suspected 1`. */
  entry(id: string, about: string): string {
    const known = this.members[id].list.get(about);
    return known ? `${known.status} ${known.incarnation}` : 'unknown';
  }
}
