/** The hook through which shared code calls the helpers that explain a failure of the user's own code. */
import type { FailureHelpers } from './failure-helpers';

/** Empty until a host that runs the user's code calls `installFailureHelpers`, so labs never load the helpers. */
export const forCases: { parts?: FailureHelpers } = {};
