// @quick
import { expect, it } from 'vitest';
import { issue, renewalInUs, shakesHands, timeLeftUs } from './index';

const [a, b] = [issue('a', 100, 20), issue('b', 105, 20)];

it('[CE1] a certificate is valid until its end', () => {
  expect([100, 119, 120, 130].map((clockUs) => timeLeftUs(a, clockUs))).toEqual([20, 1, 0, 0]);
});

it('[CE2] it is renewed at half its life, and at once when there is none', () => {
  expect([renewalInUs(a, 100), renewalInUs(a, 110), renewalInUs(null, 0)]).toEqual([10, 0, 0]);
});

it('[CE3] a handshake needs two valid certificates, and the name of the caller', () => {
  expect(shakesHands(a, b, 'b', 119)).toBe(true);
  expect(shakesHands(a, b, 'b', 120)).toBe(false);
  expect(shakesHands(b, a, 'a', 120)).toBe(false);
  expect(shakesHands(a, b, 'c', 119)).toBe(false);
  expect(shakesHands(a, null, 'b', 119)).toBe(false);
});
