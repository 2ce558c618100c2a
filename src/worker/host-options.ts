/** The dependencies of `Host`, which tests replace with fakes. */
import type { FromWorker } from '../protocol/messages';
import type { Claims } from '../scenario/lab/types';

export interface HostOptions {
  post: (message: FromWorker, transfer?: ArrayBufferLike[]) => void;
  clockMs: () => number;
  /** Calls the function after the waiting messages have been read. */
  later: (action: () => void) => void;
  /** Loads the functions that check the predictions of a lab's experiments. */
  loadClaims: (lab: string) => Promise<Claims>;
}
