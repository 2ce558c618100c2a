/** One event of a replica, as its steps read it. */
import type { Fact, News, PbftEvent } from '../../../patterns/pbft/index';
import type { ReplicaState } from './state';

export interface Happened {
  /** After the event. */
  replica: Readonly<ReplicaState>;
  facts: readonly Fact[];
  event: PbftEvent;
}

export type Of<T extends Fact['type']> = Extract<Fact, { type: T }>;

export function factsOf<T extends Fact['type']>({ facts }: Happened, type: T): Of<T>[] {
  return facts.filter((one): one is Of<T> => one.type === type);
}

export function hasNews({ replica }: Happened, type: News['type']): boolean {
  return replica.news.some((one) => one.type === type);
}

/** The end of a sentence: `and sends its commit to all`. A silent replica only does so in its mind. */
export function andSends({ replica }: Happened, what: string, to = 'all'): string {
  return replica.settings.behaviour === 'silent' ? 'but stays silent' : `and sends ${what} to ${to}`;
}
