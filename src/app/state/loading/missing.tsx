/** The error message for code that could not be loaded. */
import { useEffect, useState } from 'react';
import { findCause, sayMissing, type Cause } from './cause';
import { Trouble } from './trouble';

export interface MissingProps {
  /** The name of the part, as the subject of a sentence. */
  what: string;
  error: unknown;
  /** Tries to load the part again. Null while it may still arrive. */
  again: (() => void) | null;
}

/** Replaces a part that could not be loaded. It shows the reason and a button for another attempt. */
export function Missing({ what, error, again }: MissingProps) {
  const [cause, setCause] = useState<Cause>('missing');
  useEffect(() => {
    let ended = false;
    void findCause().then((found) => {
      if (!ended) setCause(found);
    });
    return () => {
      ended = true;
    };
  }, [error]);
  // The worker client's own message is more specific, unless the server is the cause.
  const isOwn = cause === 'missing' && error instanceof Error && error.name === 'RequestProblem';
  return (
    <Trouble
      says={isOwn ? error.message : sayMissing(what, cause)}
      again={cause === 'newer' ? null : again}
    />
  );
}
