/** Signed tokens: issues and verifies JSON Web Tokens (HS256). Rules [TK1] … in `SPEC.md`. */
export { forgeToken, readToken, signToken } from './token';
export type { Claims } from './token';
export { ALL_CHECKS, verifyToken } from './verify';
export type { TokenProblem, Verifier } from './verify';
export { detectReuse, redeemRefreshToken, rotateRefreshToken } from './refresh';
export type { RefreshGrants } from './refresh';
