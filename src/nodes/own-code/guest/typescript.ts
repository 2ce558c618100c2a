import { transform } from 'sucrase';
import { stoppedBy } from './limits';

/** Removes the types, and checks none. @throws GuestStopped for a syntax error */
export function withoutTypes(source: string): string {
  try {
    return transform(source, { transforms: ['typescript'], disableESTransforms: true }).code;
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number } };
    throw stoppedBy(`SyntaxError: ${message.replace(/ \(\d+:\d+\)$/, '')}`, loc?.line ?? 0);
  }
}
