/** The error message for code that could not be loaded. */
import { useEffect, useState } from 'react';
import { diagnoseLoadFailure, loadFailureMessage, type LoadFailure } from './cause';
import { ErrorPanel } from './error-panel';

export interface LoadErrorProps {
  /** The name of the part, as the subject of a sentence. */
  what: string;
  error: unknown;
  /** Tries to load the part again. Null while it may still arrive. */
  again: (() => void) | null;
}

/** Replaces a part that could not be loaded. It shows the reason and a button for another attempt. */
export function LoadError({ what, error, again }: LoadErrorProps) {
  const [cause, setCause] = useState<LoadFailure>('missing');
  useEffect(() => {
    let isUnmounted = false;
    void diagnoseLoadFailure().then((found) => {
      if (!isUnmounted) setCause(found);
    });
    return () => {
      isUnmounted = true;
    };
  }, [error]);
  // The worker client's own message is more specific, unless the server is the cause.
  const hasOwnMessage = cause === 'missing' && error instanceof Error && error.name === 'RequestProblem';
  return (
    <ErrorPanel
      says={hasOwnMessage ? error.message : loadFailureMessage(what, cause)}
      again={cause === 'newer' ? null : again}
    />
  );
}
