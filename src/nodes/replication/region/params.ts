import { choice, int, onOff, real, ref, type ParamValue } from '../../../kernel/index';
import { replicaParams } from '../replica/params';

const MS = { unit: 'ms', min: 0, max: 600_000, logScale: true } as const;

export const regionParams = {
  ...replicaParams,
  names: ref({
    title: 'Name service',
    help: 'The node to which the region reports whether it leads.',
    restarts: true,
  }),
  readiness: choice({
    title: 'Readiness',
    help: 'What a region keeps running while the other one leads.',
    options: [
      { value: 'pilotLight', title: 'pilot light', help: 'the data is copied, and no server runs' },
      { value: 'warmStandby', title: 'warm standby', help: 'half of the servers run, for every fourth user' },
      { value: 'activeActive', title: 'active-active', help: 'all servers run, for the users nearby' },
    ],
    default: 'warmStandby',
    when: { param: 'writesAt', is: ['primary'] },
  }),
  writesAt: choice({
    title: 'Writes go to',
    help: 'Which region takes a write. Without a primary, both regions are active and the witness is not used.',
    options: [
      { value: 'primary', title: 'the primary', help: 'one region takes all writes' },
      { value: 'nearest', title: 'any region', help: 'of two writes of a key, the later timestamp wins' },
      { value: 'home', title: 'the key’s home', help: 'each key has one region that takes its writes' },
    ],
    default: 'primary',
    restarts: true,
  }),
  clockErrorMs: int({
    ...MS,
    title: 'Clock error to wait out',
    help: 'How far a clock may be off. A write is acknowledged twice this time after its timestamp: the commit wait.',
    default: 0,
    when: { param: 'writesAt', is: ['nearest', 'home'] },
  }),
  waitsFor: choice({
    title: 'Replication',
    help: 'Whether the other region must have a write before it is acknowledged.',
    options: [
      { value: 'none', title: 'asynchronous', help: 'acknowledged at once, copied later' },
      { value: 'all', title: 'synchronous', help: 'copied at once, acknowledged after the round trip' },
    ],
    default: 'none',
  }),
  fallsBackMs: { ...replicaParams.fallsBackMs, when: { param: 'waitsFor', is: ['all'] }, advice: [] },
  servers: int({
    title: 'Servers of a full region',
    help: 'Number of requests that a region at its full size works on at the same time.',
    unit: 'servers',
    min: 1,
    max: 1000,
    default: 8,
    logScale: true,
  }),
  requestMs: real({
    ...MS,
    title: 'Time of a request',
    help: 'How long a server works on one request.',
    default: 150,
  }),
  scaleUpMs: int({
    ...MS,
    title: 'Time to start servers',
    help: 'How long a region needs to reach its full size.',
    default: 12_000,
  }),
  backupEveryMs: int({
    ...MS,
    title: 'Backup interval',
    help: 'How often a region makes a backup. It keeps the last six.',
    min: 100,
    default: 10_000,
    high: 'a restore would lack up to ten minutes of writes.',
  }),
  keepsBackups: onOff({
    title: 'Keep backups',
    help: 'A region keeps old states of its data, besides the copy in the other region.',
    default: true,
    breaks: 'the copy deletes what the original deletes, and nothing brings it back',
  }),
  hasWitness: onOff({
    title: 'Ask the witness',
    help: 'A third place decides which region leads. Without it, a standby takes over when the other region is silent.',
    default: true,
    restarts: true,
    when: { param: 'writesAt', is: ['primary'] },
    breaks: 'a cut between the regions makes both take writes',
  }),
};

/** Tells whether one region takes all writes. */
export function hasPrimary({ writesAt }: { readonly writesAt?: ParamValue }): boolean {
  return writesAt === 'primary';
}

/** Tells whether the witness decides which region that is. */
export function asksWitness(params: {
  readonly writesAt?: ParamValue;
  readonly hasWitness?: ParamValue;
}): boolean {
  return hasPrimary(params) && params.hasWitness === true;
}
