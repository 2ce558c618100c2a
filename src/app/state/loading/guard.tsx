/** The error boundary around each part of the page. */
import type { ReactNode } from 'react';
import { Boundary } from '../../../ui/boundary';
import { ErrorPanel } from './error-panel';

interface ErrorGuardProps {
  /** The name of the part, as the subject of a sentence. */
  what: string;
  children: ReactNode;
  /** The container of the sentence, for a part that brings its own container. */
  frame?: (content: ReactNode) => ReactNode;
  /** The part is the whole page, so only reloading helps. */
  whole?: boolean;
}

/**
 * Limits the effect of an error to one part of the page. A sentence replaces this part, and the user can show it
 * again.
 */
export function ErrorGuard({ what, children, frame = (content) => content, whole = false }: ErrorGuardProps) {
  return (
    <Boundary
      fallback={(error, again) => {
        const reason = error instanceof Error ? error.message : String(error);
        const says = `${what} cannot be shown: ${reason.replace(/\.$/, '')}.`;
        return frame(<ErrorPanel says={says} again={whole ? null : again} />);
      }}
    >
      {children}
    </Boundary>
  );
}
