import type {
  ConfiguredSystem,
  SituationNumber,
  SituationTemplate,
  SituationRun,
} from '../../scenario/lab/situation-template';
import type { MetricFigure } from '../../scenario/lab/situations';
import { lasting } from '../numbers';
import { AFTER_A_WRITE, READER_AND_WRITER } from './setups';

const STALE_READS: MetricFigure = {
  name: 'stale reads',
  better: 'lower',
  metric: 'c*.staleReads',
  stat: 'count',
};

export const DISSERTATION = {
  title: 'Ongaro: Consensus: Bridging Theory and Practice, chapter 6',
  url: 'https://github.com/ongardie/dissertation/blob/0c10ea1b53d7/clients/clients.tex',
};

export const CONSUL = {
  title: 'Consul: Consistency Modes',
  url: 'https://developer.hashicorp.com/consul/api-docs/v1.9.x/features/consistency',
};

const distance: SituationNumber = {
  id: 'server-distance',
  name: 'round trip between servers',
  unit: 'ms',
  from: 0.1,
  to: 300,
  setting: 'links.servers-servers',
  scale: () => 0.5,
  reach: 'column',
};

const writeShare: SituationNumber = {
  id: 'write-share',
  name: 'share of writes',
  unit: 'ratio',
  from: 0,
  to: 1,
  default: 0.1,
  setting: 'clients.writeRatio',
  reach: 'column',
};

const electionTimeout: SituationNumber = {
  id: 'election-timeout',
  name: 'election timeout',
  unit: 'ms',
  from: 150,
  to: 5000,
  setting: 'servers.electionTimeoutMinMs',
};

const clockSpeed: SituationNumber = {
  id: 'clock-speed',
  name: 'clock speed',
  unit: 'ratio',
  from: 0.05,
  to: 1,
  default: 0.1,
};

function outage(defaultMs: number): SituationNumber {
  return { id: 'outage', name: 'outage', unit: 'ms', from: 500, to: 60_000, default: defaultMs };
}

/** Election timeouts range up to twice the shortest, and the fault waits for a value to read. */
function afterAWrite({ setting }: ConfiguredSystem, inputs: string[], toSec: number): SituationRun {
  const knobs = { 'servers.electionTimeoutMaxMs': 2 * setting('servers.electionTimeoutMinMs') };
  return { knobs, inputs, when: AFTER_A_WRITE, toSec };
}

/** For two elections, and for the clients to find the new leader. */
function failoverSec({ setting }: ConfiguredSystem): number {
  const electionMs = Math.max(
    2 * setting('servers.electionTimeoutMinMs'),
    setting('servers.electionTimeoutMaxMs'),
  );
  const clientMs =
    setting('clients.attemptTimeoutMs') + setting('clients.retryAfterMs') + setting('clients.thinkTimeMs');
  return (2 * (electionMs + clientMs)) / 1000;
}

const healthy: SituationTemplate = {
  id: 'healthy',
  title: 'Healthy',
  caption: 'Servers {server-distance} apart, round trip; {write-share} writes',
  numbers: [distance, writeShare, electionTimeout],
  distances: 'real',
  knobs: { 'clients.thinkTimeMs': 150 },
  given: ['servers.diskMs'],
  assumes: 'Clients count as near every server.',
  run: (_, system) => afterAWrite(system, [], 4 * failoverSec(system)),
  figure: { name: 'mean latency', better: 'lower', metric: 'responseTimeMs', stat: 'mean', unit: 'ms' },
  expected: {
    ordering: [
      ['lease-reads', 'follower-reads'],
      ['linearizable-reads', 'quorum-of-two'],
    ],
    why: 'Confirming the leader costs a round trip between servers. Stale reads skip it; lease reads too, if a lease outlasts that trip.',
    source: CONSUL,
  },
};

/** The writer c2 is on the side of the majority. The reader c1 reaches all servers. */
const LEADER_IN_MINORITY = 'partition $leader,$1 | $2,$3,$4,c2';

/** With one write to the old leader, which it must not commit. */
const partition: SituationTemplate = {
  id: 'partition',
  title: 'Partition',
  caption: 'The leader and one follower are cut off for {outage}',
  numbers: [outage(8000), electionTimeout],
  knobs: READER_AND_WRITER,
  assumes: 'One client writes on the side of the majority. The other reads, and reaches all servers.',
  run: (numbers, system) =>
    afterAWrite(
      system,
      [lasting(numbers.outage, LEADER_IN_MINORITY), '0s do c1 write'],
      numbers.outage / 1000 + failoverSec(system),
    ),
  figure: STALE_READS,
  expected: {
    ordering: [
      ['linearizable-reads', 'lease-reads'],
      ['follower-reads', 'quorum-of-two'],
    ],
    why: 'Without a majority the old leader can neither confirm a read nor renew its lease. Servers that need none return old values.',
    source: DISSERTATION,
  },
};

const slowClocks: SituationTemplate = {
  ...partition,
  id: 'slow-clocks',
  title: 'Partition, slow clocks',
  caption: 'The cut-off leader’s clock runs at {clock-speed} of real time',
  numbers: [clockSpeed, electionTimeout, distance],
  // Slowed links delay the election, which would make a lease look safer than it is.
  distances: 'real',
  knobs: { ...READER_AND_WRITER, 'clients.thinkTimeMs': 150 },
  given: ['servers.clockRateBound'],
  run: (numbers, system) =>
    afterAWrite(
      system,
      [
        `0s ${LEADER_IN_MINORITY}`,
        ...['$leader', '$1'].map((id) => `0s drift ${id} ${numbers['clock-speed']}`),
      ],
      // The lease on the slowest clock, so that counts at different speeds can be compared.
      numbers['election-timeout'] / clockSpeed.from / 1000 + failoverSec(system),
    ),
  expected: {
    ordering: [['linearizable-reads'], ['lease-reads', 'follower-reads', 'quorum-of-two']],
    why: 'On a slow clock the old leader’s lease outlasts the election of a new leader. Confirming with a majority needs no clock.',
    source: DISSERTATION,
  },
};

const noMajority: SituationTemplate = {
  id: 'no-majority',
  title: 'No majority',
  caption: 'The leader crashes; the rest split in half for {outage}',
  numbers: [outage(4000), electionTimeout],
  knobs: READER_AND_WRITER,
  assumes: 'The measurement ends with the outage.',
  run: (numbers, system) =>
    afterAWrite(system, ['0s crash $leader', '0s partition $1,$2 | $3,$4'], numbers.outage / 1000),
  figure: { name: 'reads served', better: 'higher', metric: 'c1.answered', stat: 'count' },
  expected: {
    ordering: [
      ['follower-reads', 'quorum-of-two'],
      ['linearizable-reads', 'lease-reads'],
    ],
    why: 'Stale reads need no leader. A quorum of two goes on as well, but with a leader on each side, and their logs diverge.',
    source: CONSUL,
  },
};

export const situations: readonly SituationTemplate[] = [healthy, partition, slowClocks, noMajority];
