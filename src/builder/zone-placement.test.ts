/** A new key-value store puts the replicas of a key into different zones, and an older one is offered that. */
import { expect, it } from 'vitest';
import { runSystem } from '../labs/testing/own-system';
import { createPreference, preferenceOf } from '../patterns/quorum/index';
import { toChallengeNode } from '../scenario/cards/in-challenge';
import { builtIn } from '../scenario/model/parts';
import type { Scenario } from '../scenario/system/types';
import { made, spreadStore } from './testing/draw';
import { trapOf } from './traps';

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

const toOlder = (scenario: Scenario): Scenario => ({
  ...scenario,
  nodes: scenario.nodes.map(toChallengeNode),
});

function errorsWithout(scenario: Scenario, zone: string): number {
  const kills = scenario.nodes.filter((node) => node.zone === zone).map(({ id }) => `1s kill ${id}`);
  return runSystem(scenario, 6, kills).count('requests.failed', 2);
}

it.each(['a', 'b', 'c'])('keeps every quorum without zone %s, which an older store does not', (zone) => {
  expect(errorsWithout(spreadStore(6), zone)).toBe(0);
  expect(errorsWithout(toOlder(spreadStore(6)), zone)).toBeGreaterThan(0);
});

it('is offered to an older store where it matters, but not in a challenge', () => {
  const older = toOlder(spreadStore(6));
  const finding = trapOf(builtIn, older, 'store');
  expect(finding?.says).toContain('without regard to zones');
  expect(finding && errorsWithout(made(finding.fixes[0].edit), 'a')).toBe(0);
  expect(trapOf(builtIn, older, 'store', true)).toBeUndefined();
  expect(trapOf(builtIn, toOlder(spreadStore(3)), 'store')).toBeUndefined();
});
