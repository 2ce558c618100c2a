/** The hook through which shared code calls the helpers that explain a failure of the user's own code. */
import type { CaseParts } from './cases';

/** Empty until a host that runs the user's code calls `installFailureHelpers`, so labs never load the helpers. */
export const forCases: { parts?: CaseParts } = {};
