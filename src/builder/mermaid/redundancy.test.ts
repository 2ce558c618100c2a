/** An import assumes no redundancy in silence. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { runSystem } from '../../labs/testing/own-system';
import { cardsOf, isManaged } from '../../scenario/cards/cards';
import { builtIn } from '../../scenario/model/parts';
import { chart } from '../testing/draw';
import { fromMermaid } from './from-mermaid';
import { PRODUCTS } from './products';
import { ENTRANCES } from './roles';
import { DISTRIBUTED } from './vocabulary';
import { phrasesIn } from './words';

const RUNS = { seed: 1, numRuns: isLong ? 1000 : 50 };

/** Each redundant component: `managed` or its count, with a question mark if one of its rows has one. */
function redundancyIn(body: string): string {
  const { scenario, rows } = chart(body);
  return cardsOf(scenario)
    .filter((card) => isManaged(card) || card.count > 1)
    .map((card) => {
      const isMarked = rows.some((row) => row.card === card.name && row.isDoubtful);
      return `${isManaged(card) ? 'managed' : card.count}${isMarked ? '?' : ''}`;
    })
    .join();
}

it.each([
  ['g[Gateway service, written in Rust] --> Redis & a[Loan service] & b[Fine service]', ''],
  ['g[AWS API Gateway] --> api', 'managed?'],
  ['g[Gateway on AWS] --> api', ''],
  ['g[Self-managed gateway] --> api', ''],
  ['g[Managed load balancer] --> api', 'managed'],
  ['g[Proxy behind ALB] --> api', ''],
  ['g[ALB :8080] --> api', 'managed'],
  ['CDN --> api', 'managed?'],
  ['g["CDN (Varnish)"] --> api', ''],
  ['g[Shop service] --> a[Pod 1] & b[Pod 2]', 'managed?,2'],
  ['g --> api\n%% faultline: g is balancer', ''],
  ['g[Nginx] --> api\n%% faultline: g is balancer managed', 'managed'],
  ['api --> s[S3-compatible storage] & t["S3 (MinIO)"] & q[SQS :4566]', ''],
  ['api --> q["Kafka (MSK)"] --> worker', 'managed?'],
  ['api --> s[Amazon S3 bucket] & t[Acme S3] & u[S3 on Raspberry Pi]', 'managed,managed?,managed?'],
  ['api --> t[Amazon Keyspaces] & s[Azure Table Storage]', '3?,3?'],
  ['api --> s[Supabase Storage] & g[Amazon S3 Glacier]', 'managed?,managed'],
  ['api --> a[Confluent Cloud] & b[Cloud Pub/Sub] & c[Upstash QStash]', 'managed,managed,managed'],
  ['api --> a[AWS IoT Core] & b[Azure IoT Hub] & c[Google Eventarc]', 'managed,managed,managed'],
  ['api --> a[Amazon MQ] & b["Amazon MQ (RabbitMQ)"] & c[Redpanda Cloud]', 'managed?,managed?,managed?'],
  ['api --> a[Self-hosted Supabase Storage] & b[Pub/Sub] & c[Redpanda]', ''],
  ['g[Cloudflare Load Balancer] --> s[Spring Cloud Gateway] --> api', 'managed?'],
  ['api --> Firestore & c[Cosmos DB] & e[Firestore emulator]', '3?,3?'],
  ['api --> a[Azure SQL] & AlloyDB & Aurora', '3?,3?'],
  ['api --> a[Event Grid] & b[Backblaze B2] & c[Tencent COS]', 'managed,managed,managed'],
  ['g[Azure Application Gateway] --> h[App Gateway] --> api', 'managed,managed?'],
  ['ngrok --> Tailscale --> g[Cloudflare Tunnel] --> h[Cloud Endpoints] --> api', ''],
  ['api --> RocksDB & Cassandra & d[DynamoDB Local]', ''],
  ['api --> DynamoDB & c[Cassandra cluster]', '3?,3?'],
  ['api --> c[("Cassandra, RF=3")]', '3?'],
  ['api --> s\n%% faultline: s is key-value', '3'],
  ['api --> a[(Posts DB)] & b[(Followers DB)] & c[("MySQL, no read replica")]', ''],
  ['api --> a[(Orders)] & b[(Orders replica)]', '2'],
  ['api --> a[(Orders)] -->|replication| b[(ClickHouse)]', '2?'],
  ['api --> a[(Read replica)]', '3?'],
  ['a["API (3 replicas)"] --> b[Tax service x2]', '3,2'],
  ['a["API (retry x3)"] --> b[Tax service 2-5 pods]', '3?,5?'],
  ['a[Icon API 32 x 32] --> b["Tile API (16×16)"]', ''],
  ['lb --> a[API 1] & b[API 2] & c[API N]', '3'],
  ['lb --> a[API :3001] & b[API :3002]', '2?'],
  ['lb --> a[API v1] & b[API v2]', ''],
  ['api --> a[L1 cache] & b[L2 cache]', ''],
  ['Kafka --> a[Worker 1] & b[Worker 2]', '2?'],
  ['Kafka --> a[Worker 1<br>mail] & b[Worker 2<br>video]', ''],
  ['Kafka --> a[Worker 32] & b[Worker 64]', ''],
  ['Kafka --> a[Worker EU] & b[Worker US]', ''],
])('%j has the redundancy “%s”', (body, redundancy) => {
  expect(redundancyIn(body)).toBe(redundancy);
});

it('gives each message to the workers of both sizes', () => {
  const { scenario } = chart('api --> Kafka --> a[Resize worker 64px] & b[Resize worker 512px]');
  const { count } = runSystem(scenario, 6, ['5s crash users']);
  // Two subscribers of a topic each get all that was published, and have a second to finish.
  expect(count('Kafka.published')).toBeGreaterThan(5);
  for (const size of [64, 512])
    expect(count(`resize-worker-${size}px.requests.completed`)).toBe(count('Kafka.published'));
});

it('adds no instances to carry the load', () => {
  const chain = Array.from('bcdfghjklmn', (letter) => `${letter}${letter}[Z${letter}o service]`).join(
    ' --> ',
  );
  expect(chart(chain).notes.join()).toContain('more workers');
  expect(redundancyIn(chain)).toBe('');
});

it('makes no single machine of a product of a provider in silence', () => {
  for (const [role, { managed = '', hosted = '' }] of Object.entries(PRODUCTS))
    for (const name of `${managed} ${hosted}`.match(/\S+/g) ?? []) {
      const box = `x[${name.replaceAll('-', '')}]`;
      const places = { pooler: `api --> ${box} --> db`, worker: `api --> Queue --> ${box}` }[role];
      const { scenario, rows } = chart(
        places ?? (ENTRANCES.includes(role) ? `${box} --> api` : `api --> ${box}`),
      );
      const row = rows.find(({ key }) => key === 'x');
      const isSure = row?.isDoubtful === false;
      expect(row?.because, name).not.toMatch(/you host it|Nothing says/);
      if (isSure)
        expect(
          cardsOf(scenario).find((card) => card.name === row.card && isManaged(card)),
          name,
        ).toBeDefined();
      if (hosted.split(/\s+/).includes(name)) expect(isSure, name).toBe(false);
    }
}, 120_000);

it.each([
  ['Orders Lambda', true],
  ['API (Cloud Run)', true],
  ['Azure Functions', true],
  ['Cloudflare Workers', true],
  ['Serverless API', true],
  ['Order Function App', true],
  ['Next.js on Vercel', true],
  ['Orders API', false],
])('says whether a provider may run “%s” on several machines: %s', (label, isMarked) => {
  const row = chart(`users --> x["${label}"] --> db`).rows.find(({ key }) => key === 'x');
  expect([row?.isDoubtful, row?.because.includes('several machines')]).toEqual([isMarked, isMarked]);
});

it.each([
  ['api --> x[(Redis Cluster)]', true],
  ['api --> x[(PostgreSQL HA)]', true],
  ['api --> x[("Postgres (Multi-AZ)")]', true],
  ['api --> x[RabbitMQ cluster] --> worker', true],
  ['api --> x[Broker 1] & b[Broker 2] --> worker', true],
  ['lb --> x["API Pods (HPA 2-10)"] --> db', true],
  ['lb --> x[Web servers] --> db', true],
  ['x[HAProxy] --> api', false],
  ['api --> x[("Postgres, no replicas")]', false],
  ['api --> x[(Redis Cluster)]\n%% faultline: x is cache', false],
])('says whether the one instance in %j may be several: %s', (body, isMarked) => {
  const row = chart(body).rows.find(({ key }) => key === 'x');
  expect([row?.count, row?.isDoubtful, row?.because.includes('several')]).toEqual([1, isMarked, isMarked]);
});

it('knows each word that is evidence', () => {
  const words = [...DISTRIBUTED];
  expect(words.filter((word) => phrasesIn(word)[0].terms.at(0)?.word !== word)).toEqual([]);
});

const names = fc.stringMatching(/^Z[aeiou][bdfgklmprt][aeiou][bfgkpt]$/);
const roles = fc.constantFrom(
  ...'gateway,API gateway,load balancer,proxy,ingress,firewall,rate limiter,service,worker,queue,topic,cache,DB,KV,bucket,file storage'.split(
    ',',
  ),
);
const callers = fc.constantFrom('', 'api -->', 'lb -->', 'api --> Kafka -->', 'api --> Queue -->');

/** Some random charts are refused, such as a firewall alone. They assume nothing. */
function expectNoRedundancy(body: string): void {
  fc.pre(fromMermaid(builtIn, `graph LR; users --> ${body}`).ok);
  expect(redundancyIn(body)).toBe('');
}

it('finds none in a random name with a role', async () => {
  const law = fc.property(callers, names, roles, (caller, name, role) => {
    expectNoRedundancy(`${caller} x[${name} ${role}]`);
  });
  await fc.assert(law, RUNS);
}, 60_000);

it('finds none in names that differ in a number with a unit, wherever it stands', async () => {
  const numbers = fc.uniqueArray(fc.oneof(fc.nat(3), fc.nat(2000)), { minLength: 2, maxLength: 3 });
  const units = fc.oneof(
    fc.constantFrom('p', 'k', 's', ' s', ' h', '%', ' MB'),
    fc.stringMatching(/^ ?[kmp][bhst]$/),
  );
  const forms = fc.constantFrom('@ #', '# @', '@ (#)', '@<br>#', '@-#');
  const law = fc.property(
    callers,
    fc.tuple(names, roles),
    numbers,
    fc.tuple(units, forms),
    (caller, words, sizes, [unit, form]) => {
      const boxes = sizes.map(
        (size) => `n${size}["${form.replace('@', words.join(' ')).replace('#', `${size}${unit}`)}"]`,
      );
      expectNoRedundancy(`${caller} ${boxes.join(' & ')}`);
    },
  );
  await fc.assert(law, RUNS);
}, 60_000);
