import { onOff, real, ref } from '../../../kernel/index';

export const registryParams = {
  knows: ref({
    title: 'Initial members',
    help: 'The groups whose members are listed when the run begins. All others appear when they register.',
    many: true,
    talks: false,
  }),
  leaseMs: real({
    title: 'Lease TTL',
    help: 'How long an instance stays listed without a heartbeat. A short lease evicts healthy instances when a heartbeat is lost; a long one keeps dead instances.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 9000,
    logScale: true,
  }),
  sweepMs: real({
    title: 'Eviction interval',
    help: 'Time between two sweeps for expired leases. With 0 an instance is evicted as soon as its lease expires.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 6000,
  }),
  cacheMs: real({
    title: 'Cache refresh interval',
    help: 'Refresh interval of the cached response that callers get. With 0 every response is built from the list.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 3000,
  }),
  warmUpMs: real({
    title: 'Wait after a restart',
    help: 'A restarted registry has an empty list. It does not respond for this time, so that instances can register again.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 4000,
  }),
  preserves: onOff({
    title: 'Self-preservation',
    help: 'Evicts nothing while at most 85 % of the expected heartbeats arrive, because the fault may be the registry’s own.',
    default: false,
  }),
  limitsSweep: onOff({
    title: 'Limit each sweep',
    help: 'One sweep evicts at most 15 % of the list, rounded up, as in Eureka. Without an eviction interval there is no limit.',
    default: false,
  }),
  countsTwice: onOff({
    title: 'Renewed leases count twice',
    help: 'A heartbeat adds the lease twice, as in the code of Eureka.',
    default: false,
    breaks: 'a dead instance stays listed for one more lease',
  }),
  takesOlderPlans: onOff({
    title: 'Late updates overwrite newer ones',
    help: 'The registry applies an update of its response without checking its age.',
    default: false,
    breaks: 'the clean-up of old updates can delete the response in use',
  }),
};
