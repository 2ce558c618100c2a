/** Parameters of every node that holds leases. */
import { onOff, real, ref } from '../../kernel/index';
import type { LeaseTerms } from './leasing';

export const leaseParams = {
  locks: ref({
    title: 'Lock servers',
    help: 'The node that stores the lock, or a group in which a majority must agree.',
    restarts: true,
  }),
  ttlMs: real({
    title: 'Lock TTL',
    help: 'After this time without a renewal, the lock is free again. If too short, a slow holder loses the lock; if too long, other clients wait long after a crash.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 2000,
    low: 'the lock would expire before its holder gets the response.',
    logScale: true,
  }),
  trustMs: real({
    title: 'Validity time',
    help: 'A holder that checks its clock stops this long after it requested the lock. The rest of the TTL is a margin for clock errors.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 1800,
    logScale: true,
    atMost: { param: 'ttlMs', why: 'the holder would use a lock that is free again' },
  }),
  renews: onOff({
    title: 'Renew the lock',
    help: 'On: the holder extends its lock while it works, so that the lock does not expire during long work.',
    default: true,
  }),
  renewMs: real({
    title: 'Renewal interval',
    help: 'Time from one renewal to the next. With a third of the TTL, the lock survives two lost renewals.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 600,
    low: 'the lock servers would do nothing else.',
    logScale: true,
    when: { param: 'renews', is: [true] },
    atMost: { param: 'trustMs', why: 'the lock would expire before its renewal' },
  }),
  retryMs: real({
    title: 'Retry interval',
    help: 'Time between two attempts while another client holds the lock. If too short, the lock servers get many requests; if too long, the lock stays unused.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 300,
    low: 'the lock servers would do nothing else.',
    logScale: true,
  }),
  lockTimeoutMs: real({
    title: 'Lock server timeout',
    help: 'How long a client waits for a response from a lock server.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 500,
    logScale: true,
  }),
};

type LeaseValues = {
  locks: string;
  ttlMs: number;
  trustMs: number;
  renews: boolean;
  renewMs: number;
  retryMs: number;
};

/** The lease terms that follow from a node's parameters. */
export function termsOf(
  { locks, ttlMs, trustMs, renews, renewMs, retryMs }: LeaseValues,
  ways: Pick<LeaseTerms, 'minds' | 'freesBlindly' | 'retryJitter'>,
): LeaseTerms {
  return { locks, ttlMs, trustMs, renewMs: renews ? renewMs : 0, retryMs, ...ways };
}
