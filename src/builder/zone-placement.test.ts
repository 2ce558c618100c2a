/** A key-value store puts the replicas of a key into different zones. */
import { expect, it } from 'vitest';
import { runSystem } from '../labs/testing/own-system';
import { createPreference, preferenceOf } from '../patterns/quorum/index';
import type { Scenario } from '../scenario/system/types';
import { spreadStore, tuned } from './testing/draw';

it.each(['aabbcc', 'abcabcabc', 'aaaab', 'aaaa', 'aa--b', '----'])(
  'takes one node of each zone first, and keeps the order of the ring otherwise: %s',
  (layout) => {
    const zones = layout.split('').map((zone) => zone.replace('-', ''));
    const domainOf = (node: number): string => zones[node] || String(node);
    const ring = createPreference(zones.map((_, i) => `n${i}`));
    for (let key = 0; key < 200; key++) {
      const [plain, aware] = [preferenceOf(ring, key), preferenceOf(ring, key, zones)];
      const domains = [...new Set(plain.map(domainOf))];
      const first = aware.slice(0, domains.length);
      expect(first.map(domainOf)).toEqual(domains);
      expect(aware.slice(domains.length)).toEqual(plain.filter((node) => !first.includes(node)));
    }
  },
);

function errorsWithout(scenario: Scenario, zone: string): number {
  const kills = scenario.nodes.filter((node) => node.zone === zone).map(({ id }) => `1s kill ${id}`);
  return runSystem(scenario, 6, kills).count('requests.failed', 2);
}

it.each(['a', 'b', 'c'])('keeps every quorum without zone %s, unless it ignores zones', (zone) => {
  expect(errorsWithout(spreadStore(6), zone)).toBe(0);
  expect(errorsWithout(tuned(spreadStore(6), { 'store.zoneAware': false }), zone)).toBeGreaterThan(0);
});
