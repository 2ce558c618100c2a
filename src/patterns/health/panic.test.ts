// @quick
import { describe, expect, it } from 'vitest';
import { createServerHealth, getsRequests, isPanic, type HealthStateName, type ServerHealth } from './index';

const fleetOf = (...modes: HealthStateName[]): ServerHealth[] =>
  modes.map((mode) => ({ ...createServerHealth(0), mode }));

describe('panic', () => {
  it('[HC22] begins below the share, not at it', () => {
    const half = fleetOf('healthy', 'warming', 'ejected', 'unhealthy');
    expect(isPanic(half, 0.5)).toBe(false);
    expect(isPanic(half, 0.51)).toBe(true);
    expect(isPanic(fleetOf('healthy', 'ejected', 'ejected', 'unhealthy'), 0.5)).toBe(true);
  });

  it('[HC22] never comes with a share of 0, nor without servers', () => {
    expect(isPanic(fleetOf('unhealthy', 'unhealthy'), 0)).toBe(false);
    expect(isPanic([], 1)).toBe(false);
  });

  it('[HC22] leaves out who drains', () => {
    expect(isPanic(fleetOf('healthy', 'draining', 'draining', 'draining'), 1)).toBe(false);
  });

  it('[HC22] takes 7 % of 100 servers for seven', () => {
    const seven = Array.from({ length: 100 }, (_, i): HealthStateName => (i < 7 ? 'healthy' : 'unhealthy'));
    expect(isPanic(fleetOf(...seven), 0.07)).toBe(false);
  });

  it('[HC23] gives requests to everybody who does not drain', () => {
    const all = fleetOf('healthy', 'warming', 'ejected', 'unhealthy', 'draining');
    expect(all.map((server) => getsRequests(server, true))).toEqual([true, true, true, true, false]);
    expect(all.map((server) => getsRequests(server, false))).toEqual([true, true, false, false, false]);
  });
});
