// @quick
import { expect, it } from 'vitest';
import { detectReuse, redeemRefreshToken, rotateRefreshToken, type RefreshGrants } from './refresh';

it('[TK7] only a stored refresh token that is not revoked names its user', () => {
  const grants: RefreshGrants = new Map([
    ['ann', { token: 'ann.a', issuedAtUs: 0, revokedAtUs: null }],
    ['bob', { token: 'bob.b', issuedAtUs: 0, revokedAtUs: 0 }],
  ]);
  expect(redeemRefreshToken(grants, 'ann.a')).toBe('ann');
  for (const token of ['bob.b', 'ann.b', 'cleo.a', 'ann', ''])
    expect(redeemRefreshToken(grants, token)).toBeNull();
});

it('[TK8] after two rotations only the third token is valid, and the first two count as reuse', () => {
  const first = { token: 'ann.a', issuedAtUs: 0, revokedAtUs: null };
  const third = rotateRefreshToken(rotateRefreshToken(first, 'b'), 'c');
  const grants: RefreshGrants = new Map([['ann', third]]);
  const tokens = ['ann.a', 'ann.a.b', 'ann.a.c', 'ann.z.c', 'ann', 'bob.a'];
  expect(tokens.filter((one) => redeemRefreshToken(grants, one))).toEqual(['ann.a.c']);
  expect(tokens.filter((one) => detectReuse(grants, one))).toEqual(['ann.a', 'ann.a.b']);
  third.revokedAtUs = 1;
  expect(detectReuse(grants, 'ann.a')).toBeNull();
});
