// @quick
import { expect, it } from 'vitest';
import { authorise, grants, permissionOf, roleOf } from './index';

it('[AC1] gives unknown users the smallest role', () => {
  expect(['ann', 'bob', 'cleo', 'constructor', ''].map(roleOf)).toEqual([
    'editor',
    'reader',
    'admin',
    'reader',
    'reader',
  ]);
});

it.each([
  ['GET', '/posts/7?all', 'posts:read'],
  ['HEAD', '/payroll', 'payroll:read'],
  ['PATCH', '/posts', 'posts:write'],
  ['DELETE', '/posts/7', 'posts:delete'],
  ['DELETE', '/posts:read', 'posts%3Aread:delete'],
] as const)('[AC2] %s %s needs %s', (method, target, permission) => {
  expect(permissionOf({ method, target })).toBe(permission);
});

it('[AC3] a star stands for one whole part', () => {
  const asked = ['posts:read', 'posts:delete', 'payroll:read', 'posts-old:read', '*:read'];
  expect(asked.filter((one) => grants('reader', one))).toEqual(['posts:read']);
  expect(asked.filter((one) => grants('editor', one))).toEqual(['posts:read', 'posts:delete']);
  expect(asked.filter((one) => grants('admin', one))).toEqual(asked);
});

it.each([
  ['ann', 'posts:write', true, false, 'allowed'],
  ['ann', 'posts:read', false, false, 'allowed'],
  ['ann', 'posts:write', false, false, 'unknownDevice'],
  ['bob', 'posts:write', true, false, 'noRight'],
  ['cleo', 'posts:read', true, true, 'highRisk'],
])('[AC4] %s, %s, managed %s, risky %s: %s', (user, permission, isManaged, isRisky, verdict) => {
  expect(authorise({ user, permission, isManaged }, isRisky, true)).toBe(verdict);
});

it('[AC4] without the check of the role, only risk and device deny', () => {
  const write = { user: 'bob', permission: 'posts:write', isManaged: true };
  expect(authorise(write, false, false)).toBe('allowed');
  expect(authorise(write, true, false)).toBe('highRisk');
  expect(authorise({ ...write, isManaged: false }, false, false)).toBe('unknownDevice');
});
