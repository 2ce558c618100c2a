// @quick
import * as fc from 'fast-check';
import { base64url, jwtVerify, SignJWT, UnsecuredJWT } from 'jose';
import { describe, expect, it } from 'vitest';
import { decodeJson, encodeJson } from './json-part';
import {
  ALL_CHECKS,
  forgeToken,
  readToken,
  signToken,
  verifyToken,
  type Claims,
  type Verifier,
} from './index';
import { signatureOf } from './token';

const KEY = 'AyM1SysPpbyDfgZld3umj1qzKObwVMkoqQ-EstJQLr_T-1qS0gZH75aKtMN3Yj0iPS4hcgUuTwjAzZr1Z9CAow';
const S = 1_000_000;
const claims = { iss: 'auth', aud: 'api', sub: 'ann', exp: 20, jti: '7' } satisfies Claims;
const good = signToken(claims, KEY);
const verifier: Verifier = {
  key: KEY,
  issuer: 'auth',
  audience: 'api',
  leewayUs: 2 * S,
  revoked: new Map(),
  checks: ALL_CHECKS,
};

function forged(alg: 'HS256' | 'none'): string {
  const read = readToken(good);
  if (!read) throw new Error('The token cannot be read.');
  return forgeToken(read, 'cleo', alg);
}

/** For each check, a token that only this check stops. */
const WRONG = [
  ['algorithm', 'otherAlgorithm', forged('none')],
  ['signature', 'badSignature', forged('HS256')],
  ['issuer', 'otherIssuer', signToken({ ...claims, iss: 'test' }, KEY)],
  ['audience', 'otherAudience', signToken({ ...claims, aud: 'mail' }, KEY)],
  ['expiry', 'expired', signToken({ ...claims, exp: 5 }, KEY)],
] as const;

async function joseAccepts(token: string, atSec: number): Promise<boolean> {
  const rules = { algorithms: ['HS256'], issuer: 'auth', audience: 'api', clockTolerance: 2 };
  return jwtVerify(token, base64url.decode(KEY), { ...rules, currentDate: new Date(atSec * 1000) }).then(
    () => true,
    () => false,
  );
}

describe('the format', () => {
  it('[TK1] gives the signature of RFC 7515 A.1', () => {
    const signed =
      'eyJ0eXAiOiJKV1QiLA0KICJhbGciOiJIUzI1NiJ9.eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQogImh0dHA6Ly9leGFtcGxlLmNvbS9pc19yb290Ijp0cnVlfQ';
    expect(signatureOf(signed, KEY)).toBe('dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk');
  });

  it('[TK1] gives the token of jose, letter by letter', async () => {
    const theirs = new SignJWT({ ...claims }).setProtectedHeader({ alg: 'HS256' });
    expect(good).toBe(await theirs.sign(base64url.decode(KEY)));
  });

  it('encodes and decodes any text', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), (text) => {
        expect(encodeJson({ text })).toBe(Buffer.from(JSON.stringify({ text })).toString('base64url'));
        expect(decodeJson(encodeJson({ text }))).toEqual({ text });
      }),
    );
  });

  it.each([
    '',
    'a.b',
    `${good}.x`,
    `${good} `,
    `${encodeJson({ alg: 'HS256' })}.${encodeJson({ ...claims, exp: '20' })}.x`,
    `${encodeJson([])}.${encodeJson(claims)}.x`,
    `bnVsbA.${encodeJson(claims)}.x`,
    `_w.${encodeJson(claims)}.x`,
  ])('[TK2] "%s" is malformed', (text) => {
    expect(verifyToken(text, verifier, 0)).toBe('malformed');
  });
});

describe('the checks', () => {
  it('[TK3] refuse a token with any letter changed', () => {
    expect(verifyToken(good, verifier, 0)).toEqual(claims);
    for (let at = 0; at < good.length; at++) {
      const changed = good.slice(0, at) + (good[at] === 'A' ? 'B' : 'A') + good.slice(at + 1);
      expect(verifyToken(changed, verifier, 0)).toBeTypeOf('string');
    }
  });

  it.each(WRONG)(
    '[TK4] only the check of the %s finds %s, and jose refuses too',
    async (own, problem, token) => {
      expect(await joseAccepts(token, 10)).toBe(false);
      for (const [off] of WRONG) {
        const found = verifyToken(token, { ...verifier, checks: { ...ALL_CHECKS, [off]: false } }, 10 * S);
        expect(found).toEqual(off === own ? readToken(token)?.claims : problem);
      }
    },
  );

  it('[TK4] refuse an unsigned token of jose', () => {
    expect(verifyToken(new UnsecuredJWT({ ...claims }).encode(), verifier, 0)).toBe('otherAlgorithm');
  });

  it('[TK5] end a token at its end plus the leeway, as jose does', async () => {
    expect(verifyToken(good, verifier, 22 * S - 1)).toEqual(claims);
    expect(verifyToken(good, verifier, 22 * S)).toBe('expired');
    expect([await joseAccepts(good, 21.999), await joseAccepts(good, 22)]).toEqual([true, false]);
  });

  it('[TK6] refuse the revoked tokens of a user, and no others', () => {
    const after = (user: string, serial: number): unknown =>
      verifyToken(good, { ...verifier, revoked: new Map([[user, serial]]) }, 0);
    expect([after('ann', 7), after('ann', 6), after('bob', 9)]).toEqual(['revoked', claims, claims]);
  });
});

describe('tokens of other issuers', () => {
  function signed(more: object, header: object = {}, tail = ''): string {
    const text = `${encodeJson({ alg: 'HS256', ...header })}.${encodeJson({ ...claims, ...more })}${tail}`;
    return `${text}.${signatureOf(text, KEY)}`;
  }
  const leftOver = 'A'.repeat((5 - (encodeJson(claims).length % 4)) % 4);

  it.each([
    ['a list of audiences', signed({ aud: ['mail', 'api'] }), 'good'],
    ['a list of other audiences', signed({ aud: ['mail', 'apis'] }), 'otherAudience'],
    ['an empty list of audiences', signed({ aud: [] }), 'otherAudience'],
    ['an audience that is a number', signed({ aud: 7 }), 'malformed'],
    ['a beginning within the leeway', signed({ nbf: 12 }), 'good'],
    ['a later beginning', signed({ nbf: 13 }), 'notYetValid'],
    ['a beginning that is text', signed({ nbf: '5' }), 'malformed'],
    ['a beginning that is null', signed({ nbf: null }), 'malformed'],
    ['a time of issue that is text', signed({ iat: 'today' }), 'malformed'],
    ['an end with a fraction', signed({ exp: 8.5 }), 'good'],
    ['an unknown claim and an unknown field', signed({ role: 'admin' }, { kid: 'k1' }), 'good'],
    ['a critical extension', signed({}, { crit: ['zone'], zone: 1 }), 'malformed'],
    ['an empty list of critical extensions', signed({}, { crit: [] }), 'malformed'],
    ['the algorithm in small letters', signed({}, { alg: 'hs256' }), 'otherAlgorithm'],
    ['a letter left over', signed({}, {}, leftOver), 'malformed'],
    ['an id of letters', signed({ jti: 'a1b2' }), 'good'],
    ['an empty id', signed({ jti: '' }), 'good'],
  ])('[TK2] [TK5] %s: as jose judges it', async (_what, token, verdict) => {
    const found = verifyToken(token, verifier, 10 * S);
    expect(typeof found === 'string' ? found : 'good').toBe(verdict);
    expect(await joseAccepts(token, 10)).toBe(verdict === 'good');
  });

  it.each(['a1b2', '1e9', '0xff', 'Infinity', ''])('[TK6] a revocation ends the id "%s"', (jti) => {
    expect(verifyToken(signed({ jti }), { ...verifier, revoked: new Map([['ann', 3]]) }, 0)).toBe('revoked');
  });
});
