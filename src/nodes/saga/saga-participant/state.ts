/** The state of a participant: its accounts and its unsent events, both on its disk. */
import type { Asked, Context, Shared } from '../../../kernel/index';
import { createBooks, type Books, type SagaNews } from '../../../patterns/saga/index';
import type { Station } from '../../serving/station';
import type { Order, SagaMessages } from '../messages';
import type { participantParams } from './params';

export type ParticipantContext = Context<typeof participantParams, SagaMessages>;

export type ParticipantRequest = Asked<SagaMessages>;

/** An event without an acknowledgement. */
export type Outbound = {
  id: number;
  news: SagaNews & Shared;
  order: Order;
  attempts: number;
};

/** The last change of its accounts. */
export type Effect = Shared & {
  readonly saga: number;
  readonly step: number;
  readonly undo: boolean;
  readonly choreographed: boolean;
  /** The undone step had been shown to a reader as final. */
  readonly dirty: boolean;
};

export type ParticipantState = {
  station: Station<ParticipantRequest>;
  latest: Effect | null;
  /** The last event that is worth a line on the card. */
  note: string;
  durable: {
    books: Books;
    /** Events by id, the oldest first. */
    outbox: Map<number, Outbound>;
    /** Events that have failed in all allowed attempts, so they need a person. */
    parked: Outbound[];
    lastEvent: number;
    dirtyReads: number;
  };
};

/** A participant at its first start. */
export function firstDisk({ params: { accounts, each } }: ParticipantContext): ParticipantState['durable'] {
  return { books: createBooks(accounts, each), outbox: new Map(), parked: [], lastEvent: 0, dirtyReads: 0 };
}

/** Updates the gauges of the accounts. */
export function showBooks(ctx: ParticipantContext, { durable }: ParticipantState): void {
  ctx.gauge('held', durable.books.held.size);
  ctx.gauge('outbox', durable.outbox.size);
  ctx.gauge('needPerson', durable.parked.length);
}
