// @quick
import { describe, expect, it } from 'vitest';
import {
  applyPlan,
  cleanUp,
  createListing,
  createPlans,
  deregister,
  heartbeat,
  isPreserving,
  listedIn,
  makePlan,
  register,
  sweep,
} from './index';
import { createCheck, onProbeResult } from './checks';

const [EVERY, LEASE] = [3, 9];

function listingOf(...ids: string[]) {
  const listing = createListing();
  for (const id of ids) register(listing, id, EVERY, LEASE, 0);
  return listing;
}

describe('the list', () => {
  it('[RG1], [RG3] has an instance once, until it deregisters', () => {
    const listing = listingOf('a', 'b');
    expect(register(listing, 'a', EVERY, LEASE, 1)).toBe(false);
    expect(listedIn(listing)).toEqual(['a', 'b']);
    expect([deregister(listing, 'a'), deregister(listing, 'a')]).toEqual([true, false]);
    expect(listedIn(listing)).toEqual(['b']);
  });

  it('[RG2], [RG4] takes a late heartbeat before the sweep, and none after it', () => {
    const listing = listingOf('a', 'b');
    expect(sweep(listing, 8)).toEqual([]);
    expect(heartbeat(listing, 'a', LEASE, 10)).toBe(true);
    expect(sweep(listing, 11)).toEqual(['b']);
    expect(heartbeat(listing, 'b', LEASE, 12)).toBe(false);
    expect([sweep(listing, 18), sweep(listing, 19)]).toEqual([[], ['a']]);
  });

  it.each([
    [3, [1, 1, 1, 0]],
    [7, [2, 1, 1, 1]],
    [20, [3, 3, 3, 2]],
  ])('[RG4] with the limit of Eureka, sweeps of %d dead instances remove %j', (size, removed) => {
    const listing = listingOf(...Array.from({ length: size }, (_, i) => String(i)));
    const limit = { minKeptPercent: 85, randomIndex: () => 0 };
    expect(removed.map(() => sweep(listing, 100, limit).length)).toEqual(removed);
  });

  it.each([2, 3, 4, 5, 6, 7, 8, 20])('[RG5] with one of %d dead, is preserved only up to six', (size) => {
    const ids = Array.from({ length: size }, (_, i) => String(i));
    const listing = listingOf(...ids);
    for (const atUs of [3, 6, 9]) for (const id of ids.slice(1)) heartbeat(listing, id, LEASE, atUs);
    expect(isPreserving(listing, 85, 10)).toBe(size <= 6);
    register(listing, '0', EVERY, LEASE, 10);
    expect(isPreserving(listing, 85, 10)).toBe(false);
  });
});

describe('a plan that is overtaken', () => {
  function race(takesOlder: boolean) {
    const plans = createPlans(['a']);
    const late = makePlan(plans, ['a']);
    applyPlan(plans, makePlan(plans, ['a', 'b']), takesOlder);
    return { plans, isApplied: applyPlan(plans, late, takesOlder), isDeleted: cleanUp(plans) };
  }

  it('[RG6] is refused', () => {
    expect(race(false)).toMatchObject({
      isApplied: false,
      isDeleted: false,
      plans: { active: { number: 3 } },
    });
  });

  it('[RG7], [RG8] is cleaned up when it was applied, and then no plan can follow', () => {
    const { plans, ...result } = race(true);
    expect(result).toEqual({ isApplied: true, isDeleted: true });
    expect(applyPlan(plans, makePlan(plans, ['a']), true)).toBe(false);
    expect(plans.active).toBeNull();
  });
});

it('[RG9] only failed probes in a row reach the threshold', () => {
  const check = createCheck(0);
  const results = [false, true, false, false, true].map((passed, i) => onProbeResult(check, passed, i, 2));
  expect(results).toEqual(['unchanged', 'passing', 'unchanged', 'critical', 'passing']);
});

it('[RG10] the late timeout of an earlier probe does not count', () => {
  const check = createCheck(0);
  onProbeResult(check, true, 2, 1);
  expect(onProbeResult(check, false, 1, 1)).toBe('unchanged');
});
