import type { KeyStore } from '../../../patterns/idempotency/index';
import type { Shop } from './shop';

export type ApiState = {
  durable: { shop: Shop; keys: KeyStore };
  /** The last access to the database has failed. */
  isFailing: boolean;
  /** Rows read for the list that each client is paging through. */
  listing: Map<string, number>;
};
