/** What own nodes and their clients send each other. */
import type { Shared } from '../../kernel/index';

/**
 * The body of every note in this module. `json` is a message of Maelstrom, `{ src, dest, body }`. It stays text in the
 * engine: a learner's fields must not reach the code that copies and hashes worlds.
 */
export type Envelope = Shared & {
  readonly json: string;
  /** The line of the learner's code that sent it; 0 for clients, and for an answer that a handler returned. */
  readonly line: number;
};

export const envelope = (json: string, line = 0): Envelope => ({ $shared: true, json, line });

/** Null for the notes of other systems. */
export function envelopeIn(body: unknown): Envelope | null {
  return typeof (body as Partial<Envelope> | null)?.json === 'string' ? (body as Envelope) : null;
}

/** The clients c1, c2 … are all one node of the engine, with this id. */
export const CLIENTS = 'clients';

/** The node that charges the orders of the workload `payment`. */
export const BANK = 'bank';
