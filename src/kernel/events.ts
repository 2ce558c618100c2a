/** Pending events: their purposes, and the description of the next event. */
import type { Input } from './input';
import type { Shared } from './plain';

/** Kinds of pending events. */
export const EVENT = { deliver: 0, timer: 1, work: 2, call: 3 } as const;
export const KIND_MASK = 15;
export const KIND_BITS = 4;

/** Packs the kind and node of an event. */
export function eventMeta(kind: number, node: number): number {
  return kind | (node << KIND_BITS);
}

/** The purpose of a pending event of a call or of one of its policies. */
export interface CallTimer extends Shared {
  readonly purpose: 'giveUp' | 'refused' | 'retry' | 'hedge' | 'wait' | 'policy';
  /** The slot of the call's record, and the number of the attempt. */
  readonly slot: number;
  readonly attempt: number;
  /** The policy concerned and its key, for `policy` and `refused`. */
  readonly key: string;
  readonly policy: string;
  /** Name of the policy's timer; status that a refusal gives. */
  readonly name: string;
  /** The call is no traffic, such as a health probe. */
  readonly control?: boolean;
}

/** The next thing that will happen, and when. */
export type NextEvent =
  | { kind: 'input'; atUs: number; input: Input; ends: boolean }
  | {
      kind: 'deliver' | 'timer' | 'work' | 'call';
      atUs: number;
      node: number;
      subject: unknown;
      cause: number;
    }
  | null;
