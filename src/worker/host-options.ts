/** What the host of runs needs of its surroundings. */
import type { FromWorker } from '../protocol/messages';
import type { Claims } from '../scenario/types';

/** The services that the host needs from outside. */
export interface HostOptions {
  post: (message: FromWorker, transfer?: ArrayBufferLike[]) => void;
  clockMs: () => number;
  /** Calls the function after the waiting messages have been read. */
  later: (action: () => void) => void;
  loadClaims: (lab: string) => Promise<Claims>;
}
