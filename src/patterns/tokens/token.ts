/** JSON Web Tokens that are signed with HMAC and SHA-256. */
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import * as base64url from 'jose/base64url';
import { utf8 } from '../../kernel/shared/hash';
import { decodeJson, encodeJson } from './json-part';

export const ALGORITHM = 'HS256';

/** What a token says. */
export type Claims = {
  /** Issuer: who made it. */
  readonly iss: string;
  /** Audience: who may accept it, one or several. */
  readonly aud: string | readonly string[];
  /** Subject: the user. */
  readonly sub: string;
  /** Its end, in seconds on the issuer's clock. */
  readonly exp: number;
  /** Its beginning, if it has one. */
  readonly nbf?: number;
  /** Its id. The issuer here gives serial numbers. */
  readonly jti: string;
};

/** A token in its parts. Nothing of it is checked. */
export type ReadToken = {
  readonly algorithm: unknown;
  readonly claims: Claims;
  /** The part that the signature covers. */
  readonly signed: string;
  readonly signature: string;
};

/** [TK1] @param key in base64url */
export function signatureOf(signed: string, key: string): string {
  return base64url.encode(hmac(sha256, base64url.decode(key), utf8(signed)));
}

/** [TK1] */
export function signToken(claims: Claims, key: string): string {
  const signed = `${encodeJson({ alg: ALGORITHM })}.${encodeJson(claims)}`;
  return `${signed}.${signatureOf(signed, key)}`;
}

/** [TK2] Anybody can read a token. @returns null when the text is no token */
export function readToken(token: string): ReadToken | null {
  const parts = /^(([\w-]+)\.([\w-]+))\.([\w-]*)$/.exec(token);
  // No base64 text has one letter left over.
  if (parts === null || parts.slice(2).some(({ length }) => length % 4 === 1)) return null;
  const header = decodeJson(parts[2]);
  const claims = claimsIn(decodeJson(parts[3]) ?? {});
  // `crit` names extensions that a reader must understand, and this one knows none.
  if (header === null || 'crit' in header || claims === null) return null;
  return { algorithm: header.alg, claims, signed: parts[1], signature: parts[4] };
}

const isText = (value: unknown): value is string => typeof value === 'string';

/** Null when a claim is missing, or has the wrong type. */
function claimsIn({
  iss,
  aud,
  sub,
  exp,
  nbf,
  iat = 0,
  jti,
}: Readonly<Record<string, unknown>>): Claims | null {
  if (!isText(iss) || !isText(sub) || !isText(jti)) return null;
  if (!isText(aud) && !(Array.isArray(aud) && aud.every(isText))) return null;
  if (typeof exp !== 'number' || typeof iat !== 'number') return null;
  if (nbf === undefined) return { iss, aud, sub, exp, jti };
  return typeof nbf === 'number' ? { iss, aud, sub, exp, nbf, jti } : null;
}

/** What anybody can do without the key: put another user into a token, and keep its signature or remove it. */
export function forgeToken({ claims, signature }: ReadToken, sub: string, alg: 'HS256' | 'none'): string {
  return `${encodeJson({ alg })}.${encodeJson({ ...claims, sub })}.${alg === 'none' ? '' : signature}`;
}
