/** What an observer knows of a token. */
import { diskOf, type SeenWorld } from '../../kernel/index';
import { ALL_CHECKS, verifyToken } from '../../patterns/tokens/index';
import { AUTH_SERVICE } from './kinds';
import { AUDIENCE, ISSUER } from './site';

/** @returns a test for tokens that no auth service has signed. It checks each token once. */
export function forgeryTest({ nodes }: SeenWorld): (token: string) => boolean {
  const keys = nodes.flatMap((node) => diskOf(node, AUTH_SERVICE)?.key ?? []);
  const verifier = {
    issuer: ISSUER,
    audience: AUDIENCE,
    leewayUs: 0,
    revoked: new Map<string, number>(),
    checks: ALL_CHECKS,
  };
  const isUnsigned = (token: string, key: string): boolean => {
    const found = verifyToken(token, { ...verifier, key }, 0);
    return found === 'badSignature' || found === 'otherAlgorithm';
  };
  const known = new Map<string, boolean>();
  return (token) => {
    if (!known.has(token)) known.set(token, keys.length > 0 && keys.every((key) => isUnsigned(token, key)));
    return known.get(token) === true;
  };
}
