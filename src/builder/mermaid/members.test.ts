/** Boxes that belong together: numbered siblings, and the servers of a consensus cluster. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { runSystem } from '../../labs/testing/own-system';
import { cardsOf, isManaged } from '../../scenario/cards/cards';
import { chart } from '../testing/draw';

const RUNS = { seed: 1, numRuns: isLong ? 1000 : 60 };

/** Each component behind the users, the balancer and the API, with its count, and a question mark if a row has one. */
function partsIn(body: string): string {
  const { scenario, rows } = chart(body);
  return cardsOf(scenario)
    .filter(({ name }) => !['users', 'lb', 'api'].includes(name))
    .map((card) => {
      const isMarked = rows.some((row) => row.card === card.name && row.isDoubtful);
      return `${card.part?.id ?? ''} ${isManaged(card) ? 'managed' : card.count}${isMarked ? '?' : ''}`;
    })
    .sort()
    .join(', ');
}

describe('a product that looks like a numbered name', () => {
  it.each([
    ['lb --> S1 & S2 & S3', 'service 3?'],
    ['lb --> S3 & S1 & S2 --> db', 'database 1, service 3'],
    ['lb --> a[Server S1] & b[Server S2] & c[Server S3]', 'service 3'],
    ['lb --> Pool; subgraph Pool; S1; S2; S3; end', 'service 3?'],
    ['lb --> S1[Alpha] & S2[Beta] & S3[Gamma]', 'service 1?, service 1?, service 1?'],
    ['lb --> S1[Server 1] & S2[Server 2] & S3', 'service 1?, service 2'],
    ['lb --> S1 & S3', 'service 1?, service 1?'],
    ['lb --> a & b; subgraph R1; a[Server]; end; subgraph R2; b[Server]; end', 'service 2?'],
    ['S1 --> S2 --> S3 --> db', 'database 1, service 1, service 1?, service 1?'],
    ['api --> DB1 & DB2', 'replica 2?'],
    ['api --> Primary --> R1 & R2', 'replica 3?'],
    ['api --> p[(Orders)] --> R1 & R2 & R3', 'replica 4?'],
    ['api --> p[(Primary)] -->|replication| R1 & R2; api --> R1 & R2', 'replica 3?'],
    ['api --> S3', 'object-store managed'],
    ['lb --> a[EC2 1] & b[EC2 2]', 'service 2'],
    ['lb --> S1 & S2 & c[Amazon S3]', 'object-store managed, service 2?'],
    ['lb --> S1 & S2 --> S3[S3 bucket]', 'object-store managed, service 2'],
    ['lb --> S1 & S2 --> S3', 'object-store managed?, service 2'],
    ['api --> S1[Tax service] & S3[(S3)]', 'object-store managed?, service 1'],
  ])('%j has “%s”', (body, parts) => {
    expect(partsIn(body)).toBe(parts);
  });

  it('is imported like the same series with letters that name no product', async () => {
    const products = fc.constantFrom('S3', 'R2', 'D1', 'H2', 'EC2', 'K6', 'F5', 'WSO2', 'ESP32');
    const forms = fc.constantFrom('@#', 'n#[@#]', '@#[@#]', 'n#[@-#]', 'n#["@#<br>10.0.0.#"]', '@#[Node #]');
    const places = fc.constantFrom(
      'lb --> *',
      'api --> *',
      'lb --> * --> db',
      'lb --> P; subgraph P; *; end',
    );
    const steps = fc
      .constantFrom([0, 1], [0, 1, 2], [-1, 0, 1, 2])
      .chain((all) => fc.shuffledSubarray([...all], { minLength: all.length }));
    const law = fc.property(products, forms, places, steps, (product, form, place, order) => {
      const [letters, number] = product.split(/(?<=\D)(?=\d)/);
      const [ours, plain] = [letters, 'ZQ'].map((name) => {
        const boxes = order.map((step) =>
          form.replaceAll('@', name).replaceAll('#', String(Number(number) + step)),
        );
        return partsIn(place.replace('*', boxes.join(' & ')));
      });
      expect(ours).toBe(plain);
    });
    await fc.assert(law, RUNS);
  }, 600_000);
});

describe('a number inside a name', () => {
  const boxesOf = (labels: readonly string[]): string =>
    labels.map((label, i) => `n${i}["${label}"]`).join(' & ');

  it.each([
    ['Worker 1 GPU|Worker 2 GPU|Worker N GPU', 'worker 3'],
    ['app-1-eu-gpu|app-2-eu-gpu', 'service 2'],
    ['1st server|2nd server|3rd server', 'service 3'],
    ['Node #1 (big box)|Node #2 (big box)', 'service 2'],
    ['web001prod|web002prod', 'service 2'],
    ['app1.example.com|app2.example.com', 'service 2'],
    ['Server 1 of 2|Server 2 of 2', 'service 2'],
    ['Server 1/2|Server 2/2', 'service 2'],
    ['Server 1 rack A|Server 2 rack A', 'service 2'],
    ['Server 1 high priority|Server 2 high priority', 'service 2'],
    ['Rack 1 server 1 big|Rack 1 server 2 big', 'service 2'],
    ['Rack 1 server 1|Rack 1 server 2|Rack 2 server 1|Rack 2 server 2', 'service 2, service 2'],
    ['Tenant 1 API|Tenant 2 API', 'service 2?'],
    ['S1 server|S2 server|S3 server', 'service 3?'],
    ['Server 32 big|Server 64 big', 'service 1, service 1?'],
  ])('%j behind a balancer has “%s”', (labels, parts) => {
    expect(partsIn(`lb --> ${boxesOf(labels.split('|'))}`)).toBe(parts);
  });

  it.each([
    'API v# public',
    'API 1.# public',
    'L# cache',
    'Layer # cache',
    'Step # worker',
    '#th level cache',
    '# GB cache',
    '#D render service',
    'Server (# threads)',
    'Worker # GPU #',
    'Rack # server # big',
  ])('makes no group of %j', (form) => {
    const labels = ['1', '2'].map((number) => form.replaceAll('#', number));
    expect(partsIn(`lb --> ${boxesOf(labels)}`)).toMatch(/^\S+ 1\??, \S+ 1\??$/);
  });

  it.each([
    ['a chain', 'api --> a --> b'],
    ['other callers', 'api --> a; users --> b'],
    ['other callees', 'api --> a & b; a --> Redis; b --> Postgres'],
  ])('makes no group of boxes with %s', (_, arrows) => {
    const parts = partsIn(`${arrows}; a[Server 1 big]; b[Server 2 big]`);
    expect(parts.match(/service \d/g)).toEqual(['service 1', 'service 1']);
  });

  it('makes the same groups wherever it stands', async () => {
    const word = fc.stringMatching(/^Z[aeiou][bdfgklmprt][aeiou][bfgkpt]$/);
    const names = fc.record({
      words: fc.tuple(word, word, fc.constantFrom('service', 'worker', 'cache', 'DB')),
      gap: fc.constantFrom(' ', '-', '_'),
      form: fc.constantFrom('@', '#@', '0@', '00@', '(@)'),
      numbers: fc.shuffledSubarray([1, 2, 3, 4], { minLength: 2 }),
      caller: fc.constantFrom('lb', 'api', 'api --> Queue', 'api --> Kafka'),
    });
    const law = fc.property(names, ({ words, gap, form, numbers, caller }) => {
      const [last, ...inner] = [3, 2, 1, 0].map((place) => {
        const labels = numbers.map((number) =>
          words.toSpliced(place, 0, form.replace('@', String(number))).join(gap),
        );
        return partsIn(`${caller} --> ${boxesOf(labels)}`).replaceAll('?', '');
      });
      expect(inner).toEqual([last, last, last]);
    });
    await fc.assert(law, RUNS);
  }, 600_000);

  it('makes one group behind a work queue, which writes once for each job', () => {
    const body = `api --> Queue --> ${boxesOf([1, 2, 3].map((i) => `Worker ${i} GPU`))} --> db`;
    expect(partsIn(body)).toBe('database 1, queue 1, worker 3?');
    const { count } = runSystem(chart(body).scenario, 7, ['5s crash users']);
    expect(count('Queue.accepted')).toBeGreaterThan(5);
    expect(count('db.requests.completed')).toBe(count('Queue.accepted'));
  });

  it.each([
    ['Worker 1 GPU|Worker 2 GPU', ['worker-1-gpu', 'worker-2-gpu']],
    ['1st server|2nd server', ['n0', 'n1']],
  ])('leaves %j the names by which inputs know them', (labels, ids) => {
    const { scenario } = chart(`lb --> ${boxesOf(labels.split('|'))}`);
    expect(scenario.nodes.filter(({ group }) => group).map(({ id }) => id)).toEqual(ids);
  });
});

describe('a consensus cluster', () => {
  const FOLLOWERS = 'f[Follower] & g[Follower]';

  it.each([
    [`api --> Leader <-->|Raft| ${FOLLOWERS}`, 'replica 3'],
    [`api -->|Raft| Leader -->|AppendEntries| ${FOLLOWERS} -->|ack| Leader`, 'replica 3'],
    [`Server --> Leader -->|Raft| ${FOLLOWERS}`, 'replica 3, service 1'],
    ['api --> Leader -->|Raft| f[Follower x4]', 'replica 5'],
    ['api --> a[Raft node 1] & b[Raft node 2] & c[Raft node 3]', 'replica 3'],
    ['api -->|Paxos| n1 & n2 & n3', 'replica 3'],
    ['api --> S1 <-->|Raft| S2 & S3', 'replica 3'],
    ['api --> n1; subgraph Raft; subgraph a; n1; end; subgraph b; n2; n3; end; end', 'replica 3'],
    [
      `api --> a[Leader 1] & b[Leader 2]; a -->|Raft| ${FOLLOWERS}; b -->|Raft| F1 & F2`,
      'replica 3, replica 3',
    ],
    [`api --> Leader --> ${FOLLOWERS}`, 'replica 3?'],
    [`api --> Leader -->|Raft| ${FOLLOWERS}; Leader --> S3`, 'object-store managed, service 1?, service 2?'],
    ['api --> c[Raft cluster]', 'replica 3?'],
    ['api --> Leader -->|Raft| Followers', 'replica 2?'],
    ['api --> Alpha <-->|Raft| Beta & Gamma', 'replica 3?'],
    ['api --> a[ZooKeeper 1] <-->|Zab| b[ZooKeeper 2] & c[ZooKeeper 3]', 'replica 3?'],
    ['lb --> a[App 1] & b[App 2] --> db; a <-->|Raft| b', 'database 1, service 1?, service 1?'],
    [
      'api --> a[Leaderboard service] & b[Follower service] & c[Draft service]',
      'service 1, service 1, service 1',
    ],
    [`api --> Leader -->|Raft| ${FOLLOWERS}\n%% faultline: Leader is replica x5`, 'replica 5'],
  ])('%j has “%s”', (body, parts) => {
    expect(partsIn(body)).toBe(parts);
  });

  it.each([
    ['api --> x[(etcd)]', true],
    ['api --> db; api --> Kafka --> x[ZooKeeper]', false],
  ])('is left out of %j, with a question mark: %s', (body, isDoubtful) => {
    expect(chart(body).rows.find(({ key }) => key === 'x')).toMatchObject({ is: 'left-out', isDoubtful });
  });

  it('fails over when its leader crashes', () => {
    const { scenario } = chart(`api --> Leader <-->|Raft| ${FOLLOWERS}`);
    const run = runSystem(scenario, 20, ['5s crash Leader']);
    expect(run.count('errorsPerSec', 5, 10)).toBeGreaterThan(0);
    expect(run.count('errorsPerSec', 15, 20)).toBe(0);
  });

  it('is one store with as many replicas as it has boxes, however it is drawn', async () => {
    const drawings = fc.record({
      size: fc.integer({ min: 3, max: 7 }),
      protocol: fc.constantFrom('Raft', 'raft', 'Paxos', 'Multi-Paxos', 'Zab', 'ZAB', 'consensus'),
      place: fc.constantFrom('arrow', 'box', 'title'),
      name: fc.constantFrom(
        'Node #',
        'S#',
        'R#',
        'Server #',
        'DB #',
        'peer-#',
        'Replica #',
        'Store #',
        'rank',
      ),
      line: fc.constantFrom('-->', '<-->', '---', '-.->'),
      shape: fc.constantFrom('star', 'ring', 'mesh', 'both ways'),
      isReversed: fc.boolean(),
    });
    const law = fc.property(drawings, ({ size, protocol, place, name, line, shape, isReversed }) => {
      const ids = Array.from({ length: size }, (_, i) => i + 1);
      const labelOf = (i: number): string =>
        name !== 'rank' ? name.replace('#', String(i)) : i > 1 ? 'Follower' : 'Leader';
      const isJoined = (a: number, b: number): boolean =>
        ({ star: a === 1, ring: b === (a % size) + 1, mesh: a < b, 'both ways': true })[shape];
      const arrow = place === 'arrow' ? `${line}|${protocol}|` : line;
      const lines = [
        ...ids.map((i) => `n${i}[${place === 'box' ? protocol : ''} ${labelOf(i)}]`),
        ...ids.flatMap((a) =>
          ids.filter((b) => a !== b && isJoined(a, b)).map((b) => `n${a} ${arrow} n${b}`),
        ),
      ];
      const inner = (isReversed ? lines.toReversed() : lines).join('; ');
      const body = place === 'title' ? `subgraph c[${protocol} group]; ${inner}; end` : inner;
      expect(partsIn(`api --> n1; ${body}`)).toBe(`replica ${size}`);
    });
    await fc.assert(law, RUNS);
  }, 600_000);
});

describe('a subgraph without boxes of its own', () => {
  const EMPTIED = 'api; subgraph Backend; api --> o; end; subgraph Services; o[Order service]; end';

  it.each([
    [EMPTIED, 'service 1'],
    ['api; subgraph Cache; end', ''],
    ['api --> Cache; subgraph Cache; end', 'cache 1'],
    [`${EMPTIED}; api --> Services`, 'service 1, service 1?'],
    [`${EMPTIED}\n%% faultline: Services is cache`, 'cache 1, service 1'],
  ])('%j has “%s”', (body, parts) => {
    expect(partsIn(body)).toBe(parts);
  });
});
