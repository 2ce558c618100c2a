/** The messages of lease holders to lock services and the storage. */
import type { Ended } from '../../kernel/index';
import type { Grant } from '../../patterns/lease/index';

/** Messages to lock services. */
export type LockMessages = {
  acquire: { question: LockRequest; answer: Grant };
  renew: { question: LockRequest; answer: Grant };
  unlock: { question: Omit<LockRequest, 'ttlMs'>; answer: { readonly freed: boolean } };
};

/** Messages to the storage. */
export type StorageMessages = {
  read: { question: StorageRequest; answer: StorageAnswer; refusal: StorageAnswer };
  write: { question: StorageRequest; answer: StorageAnswer; refusal: StorageAnswer };
};

export type LeaseMessages = LockMessages & StorageMessages;

/** The end of a call to a lock service. */
export type LockEnd = Ended<LockMessages>;

/** The request for a lock. */
export type LockRequest = {
  readonly lock: string;
  /** In a release, an empty owner means any owner. */
  readonly owner: string;
  readonly ttlMs: number;
};

/** A read, or a write when there is a value. */
export type StorageRequest = {
  /** The first object when this is left out, as in requests that only read. */
  readonly object?: string;
  /** Fencing token; null or left out when there is none. */
  readonly token?: number | null;
  readonly value?: number;
  /** Version on which the value is based; null when it is based on none. */
  readonly basedOn?: number | null;
};

/** The answer of the storage. A refusal also has it, and shows the highest token. */
export type StorageAnswer = {
  readonly value: number;
  readonly version: number;
  readonly highest: number;
};
