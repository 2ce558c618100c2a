/**
 * What a coding assistant needs to describe a system and to get its report. It is printed by `faultline skill`, and
 * shipped as `SKILL.md`. Parts and settings come from the palette.
 */
import type { ParamValues } from '../kernel/shared/params';
import { PALETTE, partById, type Part } from '../scenario/cards/palette';
import { valuesOf, type Kinds } from './kinds';

/** The references of each part that has any, and what the part stands for. */
const WIRING: Readonly<Partial<Record<string, string>>> = {
  clients: '`to`. Users or devices',
  balancer: '`servers`. nginx, Traefik',
  cdn: '`next`',
  limiter: '`to`',
  'api-gateway': '`to`',
  job: '`to`. cron',
  service: 'see below',
  worker: '`takesFrom`',
  partner: 'none. Payments, mail',
  push: '`takesFrom` a topic',
  autoscaler: '`group`; its spare nodes have that `"group"` and `"present":false`',
  cache: 'none. Redis, Memcached',
  replica: '`witness`',
  'replica-router': '`replicas`. Callers name it',
  witness: '`replicas`',
  shard: '`planner`',
  'shard-router': '`shards`. Callers name it',
  'shard-planner': '`shards`',
  'key-value': 'none. Cassandra',
  queue: 'none. RabbitMQ, jobs in Redis',
  topic: 'none. Kafka',
};

function rowOf({ id, kind, params, count }: Part): string {
  const members = count === undefined ? '' : ` (count ${count})`;
  return [id + members, kind, JSON.stringify(params), WIRING[id] ?? 'none'].join('|');
}

function exampleNode(
  id: string,
  partId: string,
  own: ParamValues,
  guessed: string[],
  count?: number,
): string {
  const { kind, params, hosting } = partById(partId) ?? {};
  const managed = hosting === 'managed' || undefined;
  const node = { id, part: partId, kind, count, managed, params: { ...params, ...own } };
  return JSON.stringify(guessed.length > 0 ? { ...node, guessed } : node);
}

const EXAMPLE = [
  exampleNode('users', 'clients', { to: 'lb', ratePerSec: 30 }, ['ratePerSec']),
  exampleNode('lb', 'balancer', { servers: 'api' }, []),
  exampleNode('api', 'service', { data: 'redis db', events: 'jobs' }, ['serviceTimeMs'], 2),
  exampleNode('redis', 'cache', { startsWarm: true }, []),
  exampleNode('db', 'database', {}, ['workers', 'serviceTimeMs']),
  exampleNode('jobs', 'queue', {}, []),
  exampleNode('mailer', 'worker', { takesFrom: 'jobs' }, []),
];

const REPLICATED = [
  exampleNode('db', 'replica-router', { replicas: 'db-replicas' }, []),
  exampleNode('db-replicas', 'replica', { witness: 'db-witness' }, [], 3),
  exampleNode('db-witness', 'witness', { replicas: 'db-replicas' }, []),
];

/** The value that a component has when it is written as its row says. */
export function paletteValue(kinds: Kinds, id: string, param: string): string {
  const { kind = '', params } = partById(id) ?? {};
  return String(valuesOf(kinds, { id, kind, at: [0, 0], params: { ...params } })[param]);
}

const BASICS = `---
name: faultline
description: Simulates a distributed system under crashes, slowdowns and more load. Use it to find the weakest component of a system from its code, compose file or README, and to get a link that shows the failure.
---
# Faultline

In a checkout of Faultline, the command \`faultline\` is \`node src/tools/sim.mjs\`, from any folder. Where its package is installed, it is \`npx --no-install faultline\`. The package is not published: never install one by that name.

## Write, run, report, link

1. **Write** \`system.json\`:

\`\`\`json
{"title":"Shop","nodes":[
${EXAMPLE.join(',\n')}]}
\`\`\`

2. **Run** it without faults. Fix each error, warning and failed request.
3. **Report**: it breaks each component and zone, finds the capacity, and tests fixes. In its JSON, \`harmed\` means failed or slow.
4. **Link**: give the user the link or recording of the first failure, which is the worst.

\`\`\`sh
faultline run system.json --until 20s
faultline report system.json --link
faultline report system.json --slo 99%,2s --markdown
faultline run system.json --input "10s..20s crash db" --set api.retry=true --link
faultline run system.json --help
\`\`\`

The last command lists all faults and further params, such as \`retry\`, \`breaker\`, \`standby\` and \`waitsFor\`. Links need the playground: \`npm start\` in the checkout, or \`faultline\` alone in the package.

## Components

Copy the params of a row, change what you know, and add its references to \`params\`.

part|kind|params|references
-|-|-|-
${PALETTE.map(rowOf).join('\n')}

- A service or worker calls \`calls\` (other services; also \`callsOnRead\`, \`callsOnWrite\`), then \`data\` (cache first, and stores), and after a write \`events\` (queues, topics). These take several ids, with spaces between. Calls go one after the other.
- A failed call fails the request, unless it is optional or goes to a cache. Redis that holds sessions or data is a \`database\` with times of 1 ms.
- With a \`count\`, \`"zone":["a","b","c"]\` spreads the instances over zones. Give routers and witnesses none. The roles of one server share a zone, such as \`"zone":"host1"\`.
- \`"managed":true\` beside \`params\` marks what a provider runs redundantly: it has no count or zone, and the report does not break it.
- Beside \`params\`, \`"callSettings":{"ads":{"optional":true,"share":0.3,"timeoutMs":200,"sideBySide":true}}\` changes the call to ads. With \`"routing":{"ads":{"share":0.4}}\` a balancer sends 40 % to ads, and the rest to its \`servers\`.
- \`count\` makes a group: api1, api2. A \`database\` with a count is separate databases.
- Draw request paths, not \`depends_on\`. Calls must form no cycle. Workers get work only from \`events\`, so only from writes.
- List in \`guessed\` each param that no source gave you, and \`count\`. The report varies them.

A replicated or sharded database is three nodes. Callers and the report use the router's id, so give it the database's name:

\`\`\`json
[${REPLICATED.join(',\n')}]
\`\`\`
`;

/** @param kinds those of the palette must be loaded */
export const writeSkill = (kinds: Kinds): string => `${BASICS}
## Use real sizes

The rows suit about 60 req/s. Set the real rates, times, pools, queues and key counts: the report scales heavy systems down itself.

- \`workers\` is threads, processes or connections. \`serviceTimeMs\` is only own work, but a worker is also held during its calls. For Node.js or Go, set 100 workers or more, and \`cores\`.
- Set the real timeouts. A crashed callee holds a worker for \`downstreamTimeoutMs\` (${paletteValue(kinds, 'service', 'downstreamTimeoutMs')}).
- Set a topic's \`window\` (${paletteValue(kinds, 'topic', 'window')}) above its consumers' \`workers\`. A group shares the messages. With \`"sharesTopics":false\`, each instance gets all.
- For synchronous replicas, set \`"waitsFor":"some"\`. A primary serves no reads by default.
- \`limiterLimit\` counts per instance and ${paletteValue(kinds, 'limiter', 'limitPer')}.

## What it cannot tell

- How fast the real system is. Its loads follow from your numbers: call them guesses, and say what the report wants measured first.
- Bugs, locks, query plans, memory, full disks, TCP, DNS, or shared machines. Nothing restarts a crashed node.
- A report tries no combined failures and no network faults. \`--input\` does.

## Manual

In the checkout, or in \`node_modules/faultline/\`:

- \`docs/reference/estimates.md\`: predict a report on paper
- \`docs/reference/system-files.md\`: the file format
- \`docs/how-to/read-a-resilience-report.md\`: verdicts and SLOs
`;
