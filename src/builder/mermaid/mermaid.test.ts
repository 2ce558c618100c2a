import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { part, runSystem, systemOf, team } from '../../labs/testing/own-system';
import { createLog } from '../../run/shared/log';
import { runViewOf } from '../../run/metrics/view';
import { Session } from '../../run/session';
import { builtIn } from '../../scenario/model/parts';
import { checkScenario } from '../../scenario/formats/scenarios/schema';
import type { Scenario } from '../../scenario/system/types';
import { cardsOf } from '../../scenario/cards/cards';
import { drawnLinks, keyOf } from '../links';
import { draw } from '../testing/draw';
import { fromMermaid, type Imported } from './from-mermaid';
import { isMermaid } from './sign';
import { toMermaid } from './to-mermaid';

function read(text: string): Imported {
  const imported = fromMermaid(builtIn, text);
  if (!imported.ok) throw new Error(imported.problem);
  expect(checkScenario(imported.value.scenario)).toMatchObject({ ok: true });
  return imported.value;
}

const partsOf = (scenario: Scenario) =>
  cardsOf(scenario).map(({ name, part, count }) => `${name} ${part?.id ?? ''} ${count}`);
const linksOf = (scenario: Scenario) =>
  drawnLinks(builtIn, scenario)
    .map(({ from, to }) => `${from}>${to}`)
    .sort();

function arrivals(scenario: Scenario): (node: string) => number {
  const session = new Session(
    builtIn,
    { scenario, knobs: {}, seed: 1, invariants: [], log: createLog() },
    { clockMs: () => 0 },
  );
  session.advance(3 * US_PER_S);
  return (node) => runViewOf(session).count(`${node}.requests.completed`);
}

const SHOP = `graph TD
  U((Users)) -->|HTTPS| LB{{Load Balancer}}
  subgraph tier [Web tier]
    direction LR
    W1[Web 1]; W2["Web 2"]:::blue
  end
  LB --> tier
  %% Both use the same stores.
  W1 & W2 -- "look up" --> R[(Redis)] & P[(Orders)]
  P -. replicates .-> C[(Read replica)]
  W1==>Q@{ shape: das, label: "Mail queue" }
  M[fa:fa-cog Mail worker] -- polls --- Q
  LB-->U
  R ~~~ Q
  classDef blue fill:#00f,stroke:#333;
`;

describe('reading', () => {
  it('a shop becomes parts that work', () => {
    const { scenario } = read(SHOP);
    expect(partsOf(scenario)).toEqual([
      'Users clients 1',
      'load-balancer balancer 1',
      'Web service 2',
      'Redis cache 1',
      'Orders replica 2',
      'mail-queue queue 1',
      'mail-worker worker 1',
    ]);
    expect(['Users', 'Web2', 'Redis', 'Orders', 'mail-worker'].map(arrivals(scenario))).not.toContain(0);
  });

  it.each([
    ['on Windows', `\uFEFF${SHOP.replaceAll('\n', '\r\n')}`],
    ['with tabs and hard spaces', SHOP.replaceAll('  ', '\t').replaceAll(' --> ', '\u00A0-->\u00A0')],
    ['by a word processor', SHOP.replace(/"(.*?)"/g, '“$1”').replace('LB -->', 'LB –>')],
    [
      'in Markdown',
      `# Shop\n\nThe graph of it:\n\n\`\`\`mermaid\n%%{init: {}}%%\n${SHOP}\`\`\`\n\nMore text.`,
    ],
  ])('it is the same when saved %s', (_how, text) => {
    expect(read(text)).toEqual(read(SHOP));
  });

  it('a gateway spreads requests over different services, and all guesses are told', () => {
    const { scenario, rows } = read(
      'flowchart LR; gw[API Gateway] --> Users & Billing; Users --> userDB; Billing --> Tax --> gw',
    );
    expect(['Users', 'Billing', 'userDB'].map(arrivals(scenario))).not.toContain(0);
    expect(
      rows.filter(({ isDoubtful }) => isDoubtful).map(({ yours, becomes }) => `${yours}: ${becomes}`),
    ).toEqual(['Users: Service', 'clients (added): Clients', 'Tax → API Gateway: Left out']);
  });

  it('a system with a trillion ways through it is drawn, and said to be too much @slow', () => {
    const layers = Array.from({ length: 40 }, (_, i) => `api${i}a & api${i}b`);
    const { scenario, notes } = read(`graph LR\nusers --> api --> ${layers.join(' --> ')} --> db`);
    expect(linksOf(scenario)).toHaveLength(161);
    expect(notes[0]).toContain('Even that is too much');
  });

  const boxes = (count: number, name: string): string =>
    Array.from({ length: count }, (_, i) => name + String(i)).join(' & ');
  it.each([
    [
      'graph TD\nStart --> A[User logs in] --> B{Is it in the cache?} --> End',
      'These look like steps, not like components.',
    ],
    ['sequenceDiagram\nA->>B: hi', 'of the kind “sequenceDiagram”, which is not read'],
    ['graph LR\napi --> db[(Orders\napi --> c[Cache]', 'line 2, column 11'],
    ['graph LR\napi -->', 'needs the name of a box at line 2'],
    ['graph LR\napi\n%% faultline: api is service x300', '200'],
    ['graph LR\napi\n%% faultline: api is toaster', 'needs one of these after “is”: clients, balancer'],
    ['graph LR\napi\n%% faultline: web is service', 'names no box'],
    ['graph LR\napi\n%% faultline: three', 'needs a form such as'],
    [`graph LR\n${boxes(201, 'api')}`, 'more than 200 boxes'],
    [`graph LR\n${boxes(50, 'api')} --> ${boxes(50, 'db')}`, 'more than 2,000 arrows'],
  ])('refuses in one message: case %#', (text, says) => {
    expect(() => read(text)).toThrow(says);
  });

  it('any boxes and arrows give a valid system or a sentence', async () => {
    const box = fc.constantFrom(
      ...'users cron lb cdn api api2 worker cache db db2 shard1 shard2 queue kafka autoscaler constructor 商店 a[" end'.split(
        ' ',
      ),
    );
    const law = fc.property(fc.array(fc.tuple(box, box), { maxLength: 9 }), (arrows) => {
      const text = `graph LR\n${arrows.map((ends) => ends.join(' --> ')).join('\n')}`;
      if (fromMermaid(builtIn, text).ok) arrivals(read(text).scenario);
    });
    await fc.assert(law, { seed: 1, numRuns: 100 });
  });
});

describe('guesses', () => {
  const chart = (body: string): Imported => read(`graph LR; users --> ${body}`);
  const rowOf = ({ rows }: Imported, yours: string) => rows.find((row) => row.yours === yours);

  it.each([
    [
      'api --> p[(Postgres primary)]; api -.-> a[(Postgres replica 1)] & b[(Postgres replica 2)]',
      'api service 1, postgres-primary replica 3',
    ],
    ['api --> r[(Read replica)] & p[(Primary)]; p -.->|replication| r', 'api service 1, Primary replica 2'],
    [
      'api --> a[(Orders)] & b[(Stock)] & c[(Stock standby)]',
      'api service 1, Orders database 1, Stock replica 2',
    ],
    [
      'api --> o[(Orders)] -->|nightly ETL| w[(Warehouse)]',
      'api service 1, Orders database 1, Warehouse database 1',
    ],
    ['api --> r[(Redis)] --> worker', 'api service 1, Redis queue 1, worker worker 1'],
    ['a[API x64]', 'API service 1'],
    ['a[API x3]; users[users x1000]', 'API service 3'],
    ['lb --> a[API east] & b[API west]', 'lb balancer 1, API service 2'],
    ['api -.->|metrics| Prometheus --> Grafana', 'api service 1'],
    [
      'api --> a[SMS gateway] & b[Fax gateway] & Acme',
      'api service 1, sms-gateway partner 1, fax-gateway partner 1, Acme service 1',
    ],
    [
      'api --> a[User Management] --> b[Cassandra DB]',
      'api service 1, user-management service 1, cassandra-db key-value 1',
    ],
    ['lb --> a[Web 1] & b[Web 2]; cron --> a', 'lb balancer 1, Web service 2, cron job 1'],
    ['api; subgraph a; api --> r[Redis]; subgraph b [Cache]; r; end; end', 'api service 1, Redis cache 1'],
    ['Kafka --> Zookeeper & worker', 'Kafka topic 1, worker worker 1'],
    ['api --> a[Main<br>Database] & b[Replica<br>Database]', 'api service 1, Main replica 2'],
    ['api --> queue', 'api service 1, queue queue 1, worker worker 1'],
    ['api --> a[(Größe)]', 'api service 1, grosse database 1'],
    ['api --> files; subgraph files [S3 bucket]; end', 'api service 1, s3-bucket object-store 1'],
    ['api --> Redis\n%% faultline: Redis is Key-value store x4', 'api service 1, Redis key-value 4'],
  ])('%s', (body, parts) => {
    expect(partsOf(chart(body).scenario).join(', ')).toBe(`users clients 1, ${parts}`);
  });

  it('an app that customers use is the clients', () => {
    expect(partsOf(read('graph LR; c[Customer App] --> api').scenario)).toEqual([
      'customer-app clients 1',
      'api service 1',
    ]);
  });

  it('a balancer with two shares has a second group, also in an export', () => {
    const { scenario } = chart('lb; lb -->|20%| b[Canary service]; lb -->|80%| a[Stable service]');
    for (const one of [scenario, read(toMermaid(builtIn, scenario)).scenario]) {
      expect(one.nodes[1].params).toMatchObject({
        servers: 'stable-service',
        canary: 'canary-service',
        canaryRatio: 0.2,
      });
      expect(arrivals(one)('canary-service')).toBeGreaterThan(0);
    }
  });

  it('the shares of a service are read from an older export', () => {
    const { scenario } = read(`flowchart LR
      n1(["users<br>Clients"]) --> n2["kong<br>Service"]
      n2 -->|"95 %"| n3["a<br>Service"]
      n2 -->|"5 %"| n4["b<br>Service"]
      %% faultline: n2 is service x1?`);
    expect(scenario.nodes[1].operations?.read.map(({ share }) => share)).toEqual([0.95, 0.05]);
  });

  it('shares at a gateway are kept, also in an export', () => {
    const { scenario } = chart('kong; kong -->|95%| a[Stable service]; kong -->|5%| b[Canary service]');
    for (const one of [scenario, read(toMermaid(builtIn, scenario)).scenario])
      expect(one.nodes[1]).toMatchObject({
        params: { to: 'stable-service' },
        routing: { 'canary-service': { share: 0.05 } },
      });
  });

  it('requests are answered when the part behind a dotted arrow dies, also after an export', () => {
    const imported = chart('api --> db; api -.-> a[Audit service]');
    expect(rowOf(imported, 'api → Audit service')).toMatchObject({ becomes: 'Optional', isDoubtful: true });
    for (const one of [imported.scenario, read(toMermaid(builtIn, imported.scenario)).scenario]) {
      const run = runSystem(one, 20, ['2s crash audit-service']);
      expect(run.count('requests.completed') / run.count('requests.arrived')).toBeGreaterThan(0.98);
    }
  });

  it.each(['APIGateway', 'API Gateway<br/>Service'])('%s is an API gateway', (label) => {
    expect(chart(`a[${label}] --> api`).scenario.nodes[1].part).toBe('api-gateway');
  });

  it('a rate limiter behind a topic lets its messages pass', () => {
    const { scenario } = chart('Kafka --> limiter --> api');
    expect(runSystem(scenario, 12).mean('Kafka.waiting', 8, 12)).toBeLessThan(5);
  });

  it('a choice overrules words and comments', () => {
    const text = 'graph LR; users --> api --> Redis & db; api -.-> Grafana\n%% faultline: Redis is queue';
    const choices = new Map([
      ['Redis', { is: 'search' }],
      ['api', { count: 3 }],
      ['db', { is: 'left-out' }],
      ['Grafana', { is: 'partner' }],
      ['api --> Grafana', { is: 'left-out' }],
    ]);
    const imported = fromMermaid(builtIn, text, choices);
    expect(imported.ok && [partsOf(imported.value.scenario), linksOf(imported.value.scenario)]).toEqual([
      ['users clients 1', 'api service 3', 'Redis search 1', 'Grafana partner 1'],
      ['api>Redis', 'users>api'],
    ]);
  });

  it.each(['C4Deployment', 'block-beta', 'mindmap'])(
    '%s is known as Mermaid, and refused by its name',
    (head) => {
      expect(isMermaid(`${head}\n  a`)).toBe(true);
      expect(() => read(`${head}\n  a`)).toThrow(`“${head}”, which is not read`);
    },
  );
});

describe('writing', () => {
  it.each(['lb>api scaler>lb', 'scaler>api lb>api', 'lb>api scaler>api'])(
    'an autoscaler keeps its links: %s',
    (links) => {
      const drawn = draw(`clients balancer service autoscaler clients>lb ${links}`);
      const keysOf = (one: Scenario) => drawnLinks(builtIn, one).map(keyOf).sort();
      expect(keysOf(read(toMermaid(builtIn, drawn)).scenario)).toEqual(keysOf(drawn));
    },
  );

  it('the router, replicas and witness of a file come back as one database with replicas', () => {
    const file = systemOf(
      part('users', 'traffic-source', { to: 'db' }),
      part('db', 'replica-router', { replicas: 'pg' }),
      team('pg', 3, 'replica', { witness: 'witness' }),
      part('witness', 'failover-witness', { replicas: 'pg' }),
    );
    const { scenario } = read(toMermaid(builtIn, file));
    expect([partsOf(scenario), linksOf(scenario)]).toEqual([
      ['users clients 1', 'db replica 3'],
      ['users>db'],
    ]);
  });

  it('what is written is read with the same parts and links', () => {
    const { scenario } = read(SHOP);
    const again = read(toMermaid(builtIn, scenario)).scenario;
    expect([partsOf(again), linksOf(again)]).toEqual([partsOf(scenario), linksOf(scenario)]);
  });

  it('a title is a string of YAML, and is read again @slow', async () => {
    const { scenario } = read(SHOP);
    expect(toMermaid(builtIn, { ...scenario, title: "Bob's shop: 100% #1" })).toContain(
      `title: "Bob's shop: 100% #1"\n`,
    );
    const pieces = fc.constantFrom(
      ...'a é 😀 \' " \\ “ < > % # & ; 39 quot u0041 : ` \n \u2028 \u200b'.split(' '),
    );
    const law = fc.property(fc.array(pieces, { minLength: 1, maxLength: 12 }), (some) => {
      const title = `a${some.join('')}z`;
      const text = toMermaid(builtIn, { ...scenario, title });
      // Every string of JSON means the same in YAML.
      expect(JSON.parse(text.split('\n')[1].replace('title: ', ''))).toBe(title);
      expect(read(text).scenario.title).toBe(title);
    });
    await fc.assert(law, { seed: 1, numRuns: 200 });
  });

  it('a label may use any name of HTML for a character', () => {
    const { nodes } = read('flowchart LR\n  a[Caf&eacute; #hearts; #constructor;] --> db[(Orders)]').scenario;
    expect(JSON.stringify(nodes)).toContain('Café ♥ #constructor;');
  });

  it('the title of an older export is read with its entities', () => {
    expect(read(`---\ntitle: "Bob#39;s #35;39#59; #92;n"\n---\n${SHOP}`).scenario.title).toBe(
      "Bob's #39; \\n",
    );
  });

  it('names and titles stay text', () => {
    const title = '"] <img src=x>\n---\nclick n1 `%%{init}%% #35;';
    const text = toMermaid(builtIn, { ...read('graph LR\nusers --> a["end<br>Service"]').scenario, title });
    expect(text).not.toMatch(/<img|`|%%(?! faultline: n\d)|^click|^\s*end/m);
    expect(read(text).scenario).toMatchObject({ title, nodes: [{ id: 'users' }, { id: 'end' }] });
  });
});
