import { describe, expect, it } from 'vitest';
import { viewOfDetails } from '../../run/cards/details';
import { runViewOf } from '../../run/metrics/view';
import { loadDetails } from '../../scenario/model/parts';
import type { RunView } from '../../scenario/lab/types';
import { openLab } from '../testing/open-lab';
import { playVariant } from '../testing/variants';
import { lesson } from './lesson';

const { lab } = await openLab('zero-trust');
await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

function play(id: string, inputs: readonly string[], toSec = 6): RunView {
  return runViewOf(playVariant(lab, lesson, id, { fault: { inputs }, figure: { toSec } }).session);
}

/** A card after the variant's own fault. */
function drawn(id: string, card: string, toSec = 3): string {
  const { session } = playVariant(lab, lesson, id, { figure: { toSec } });
  return JSON.stringify(viewOfDetails(session, { cards: [{ id: card }], names: {} }).cards[card]);
}

// Inputs begin at 11 s. A short-lived token lasts 3 to 4 s, since its expiry is rounded up.
const THEFT = '0s do ann steal';
const REVOKE = '0s do auth revokeRefresh';

it.each([
  ['long-lived-jwt', true],
  ['short-lived-jwt', false],
  ['refresh-tokens', true],
  ['rbac', true],
])('with %s, a thief is still served after 5 s: %s', (id, isServed) => {
  expect(play(id, [THEFT]).count('ann.stolenAnswers', 16) > 0).toBe(isServed);
});

it('only long-lived tokens outlast a crash of auth', () => {
  const runs = ['long-lived-jwt', 'short-lived-jwt'].map((id) => play(id, ['0s crash auth']));
  expect(runs.map((run) => run.count('requests.completed', 16) > 0)).toEqual([true, false]);
});

it('the thief’s lane ends at the expiry check as soon as it rejects him', () => {
  const gateway = drawn('short-lived-jwt', 'gateway', 2.6);
  expect(gateway).toContain('stopped: expired');
  expect(drawn('refresh-tokens', 'gateway', 2.6)).not.toContain('"who":"ann"');
  expect(gateway).not.toContain('gets the data');
});

it('RBAC denies the reader three of four permissions', () => {
  expect(drawn('rbac', 'policy').match(/\w+:\w+(?= denied)/g)).toEqual([
    'payroll:read',
    'posts:delete',
    'posts:write',
  ]);
});

it('a risk score stops the thief at once, and the owner until it is lowered', () => {
  const run = play('risk-based-access', [THEFT, '1s do ann endTheft', '3s do policy lowerRisk'], 4);
  expect([run.count('ann.stolenAnswers'), run.count('ann.requests.completed', 12, 14)]).toEqual([0, 0]);
  expect(run.count('ann.requests.completed', 14)).toBeGreaterThan(0);
  expect(drawn('risk-based-access', 'audit', 1)).toContain('denied: high risk');
});

describe('refresh tokens', () => {
  it('and their revocations survive a crash of auth', () => {
    const run = play('refresh-tokens', [THEFT, REVOKE, '0.1s..2s crash auth']);
    expect([run.count('auth.logins'), run.count('auth.refreshesRejected')]).toEqual([3, 1]);
    expect(run.count('ann.stolenAnswers')).toBeGreaterThan(0);
    expect(run.count('ann.stolenAnswers', 16)).toBe(0);
  });

  it.each([REVOKE, '0s do auth revoke'])('cost their owner one login after "%s"', (input) => {
    expect(play('refresh-tokens', [input]).count('auth.logins', 11)).toBe(1);
  });

  it('can be switched on and off without a failed request', () => {
    const run = play(
      'short-lived-jwt',
      ['0s set auth.refreshTokens true', '6s set auth.refreshTokens false'],
      10,
    );
    expect([run.count('auth.logins', 14, 17), run.count('errorsPerSec')]).toEqual([0, 0]);
    expect(run.count('auth.logins', 17)).toBeGreaterThanOrEqual(3);
  });
});
