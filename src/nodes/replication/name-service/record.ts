/** What a name service knows of the regions, and which of them it names. */
import { isUsable, type ServerHealth } from '../../../patterns/health/index';
import { resolveRegion, WARM_ONE_IN, type Readiness, type Standby } from '../../../patterns/regions/index';

export type NameServiceState = {
  /** The region that leads, and the term in which it has said so. */
  durable: { leader: string; term: number };
  regions: Map<string, Watched>;
};

/** `checkers` has the view of each checker. */
export type Watched = { checkers: ServerHealth[]; readiness: Readiness; isCanary: boolean };

/** A region is healthy while any checker says so: one bad path must not move all users. */
export function isHealthy({ regions }: Readonly<NameServiceState>, id: string): boolean {
  return regions.get(id)?.checkers.some(isUsable) ?? false;
}

/**
 * DNS failover: the record points to another region once that region reports that it accepts writes.
 * @shown checks whether its record should point to {region}
 * @decides !isHealthy(dns, region)
 * @decides term === record.term when false
 */
// prettier-ignore
export function updatePrimary(
  dns: NameServiceState,
  region: string, acceptsWrites: boolean, term: number,
): boolean {
  // A standby that has not been promoted.
  if (!acceptsWrites) return false;

  // The stored DNS record. Its `leader` is the primary region.
  const record = dns.durable;
  // Each promotion begins a new term. An older one is out of date.
  if (term < record.term) return false;

  if (term === record.term) {
    // Where all regions accept writes, they share a term. Then a
    // healthy one replaces a primary that fails its health checks.
    if (isHealthy(dns, record.leader)) return false;
    if (!isHealthy(dns, region)) return false;
  }
  record.leader = region;
  record.term = term;
  return true;
}

/** The number of checks in a row that have failed at all checkers. */
export function failedChecks({ regions }: Readonly<NameServiceState>, id: string): number {
  return Math.min(...(regions.get(id)?.checkers.map(({ probesFailed }) => probesFailed) ?? [0]));
}

/** With no healthy region there is no basis for a choice, so active ones keep their users, as in Route 53. */
function takesUsers(state: Readonly<NameServiceState>, id: string): boolean {
  const isActive = state.regions.get(id)?.readiness === 'activeActive';
  return (
    isHealthy(state, id) || (isActive && ![...state.regions.keys()].some((one) => isHealthy(state, one)))
  );
}

export function standbysOf(state: Readonly<NameServiceState>): Standby[] {
  return [...state.regions]
    .filter(([id]) => id !== state.durable.leader && takesUsers(state, id))
    .map(([id, { readiness, isCanary }]) => ({ id, readiness, isCanary }));
}

/** Tells whether some answers name the region. */
export function isOffered(state: Readonly<NameServiceState>, id: string): boolean {
  const watched = state.regions.get(id);
  const getsUsers = watched?.readiness === 'activeActive' || watched?.isCanary === true;
  return id === state.durable.leader || (getsUsers && takesUsers(state, id));
}

/** The part of the answers that name the region, when equally many users are near each region. */
export function percentAt(state: Readonly<NameServiceState>, id: string): number {
  const standbys = standbysOf(state);
  const answers = [...state.regions.keys()].flatMap((near) =>
    Array.from({ length: WARM_ONE_IN }, (_, user) =>
      resolveRegion(state.durable.leader, standbys, user, near),
    ),
  );
  return Math.round((100 * answers.filter((region) => region === id).length) / Math.max(1, answers.length));
}
