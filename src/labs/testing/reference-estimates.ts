/** The page from which a reader predicts a report on paper. Its defaults come from the kinds' specs. */
import { lruHitShares } from '../../builder/hits';
import { LATENCY_MS } from '../../builder/settle';
import { paletteValue } from '../../builder/skill';
import { builtIn } from '../../scenario/model/parts';

const value = (part: string, param: string): string => paletteValue(builtIn, part, param);
const shown = (part: string, param: string): string => `\`${param}\` (${value(part, param)})`;

/** The hit ratios of caches with 1, 10 and 50 % of 100,000 keys, in percent. */
function exampleHits(when: 'warm' | 'settled'): string {
  const clients = { keys: 100_000, keySkew: Number(value('clients', 'keySkew')), hotRatio: 0 };
  return [1000, 10_000, 50_000].map((size) => Math.round(100 * lruHitShares(clients, size)[when])).join(', ');
}

export function estimates(): string[] {
  const [outerMs, innerMs] = [2 * LATENCY_MS.fromClients, 2 * LATENCY_MS.inside];
  const detectionMs =
    Number(value('balancer', 'unhealthyThreshold')) * Number(value('balancer', 'probeIntervalMs'));
  return `Use these rules to size a system, or to check its [resilience report](../how-to/read-a-resilience-report.md) on paper. Defaults and [the palette's sizes](palette.md) are in brackets.

## Estimate latency

Add up these times along a request's path:

- The client's round trip takes ${outerMs} ms, and each inner call ${innerMs} ms. A router or key-value store adds one more call. A link between zones takes 1 ms more each way (\`zoneLatencyMs\`).
- Work takes \`serviceTimeMs\`, or a database's \`writeTimeMs\`. Replicas and shards have no separate write time. Times are exponential, so p99 is 4.6 times the mean.
- A cache or CDN takes ${value('cache', 'lookupTimeMs')} ms, and a queue ${value('queue', 'storeTimeMs')} ms. Balancers, gateways and topics take no time. A miss calls the cache, the store, and the cache again.
- With \`"waitsFor":"some"\`, a write waits for a round trip to a replica, and for its flush.

## Estimate capacity

For each component, including consumers, compute *instances × workers ÷ (time a worker is held × visits per request)*. The lowest result is the capacity, unless queueing reaches a timeout or the latency limit first.

- A worker is held for its own work and for its calls. \`cores\` limits only own work, and \`connections\` limits open calls. Both are unlimited by default.
- An instance rejects requests beyond \`workers\` + \`queueCapacity\`.
- A primary takes all writes, and by default no reads. The shard with the hottest keys saturates first.
- A replica applies one write at a time, in \`applyTimeMs\`, and must catch up before it takes over. A key-value store can write at a rate of *count ÷ (${shown('key-value', 'replicas')} × \`writeTimeMs\`)*.
- Each instance of a rate limiter allows \`limiterLimit\` requests a second, counted by ${shown('limiter', 'limitPer')}. A source stands for ${shown('clients', 'clients')} clients.
- A topic sends each instance ${shown('topic', 'window')} messages at a time, and each is held for its processing time plus ${innerMs} ms. With \`partitions\`, one instance reads each partition, and the busiest sets the capacity.

## Estimate a cache's hit ratio

Keys follow Zipf's law with ${shown('clients', 'keySkew')}. Caches that hold 1, 10 and 50 % of 100,000 keys settle at ${exampleHits('settled')} % hits. With \`startsWarm\` they begin at ${exampleHits('warm')} %, and otherwise at 0. Settling takes about *capacity ÷ misses a second*. A report's faults and added load begin at about 11 s, so use the ratio at that time.

Writes always reach the store. They invalidate keys in a cache, which leaves 1 − \`writeRatio\` of its hits, but not in a CDN. \`ttlMs\` expires rare keys. Instances of a cache split the keys, while those of a CDN do not.

## Predict the effect of a failure

A killed instance refuses calls at once. A crashed one holds its callers until they time out. That takes \`timeoutMs\` for clients, gateways and replica routers (${value('replica-router', 'timeoutMs')}), and ${shown('service', 'downstreamTimeoutMs')} for a service, or ${shown('service', 'cacheTimeoutMs')} at a cache.

- Clients, gateways and services then try one other instance, even for writes and without \`retry\`, and skip the dead one. They also try another when a timeout is passed up to them, which doubles those calls. A replica router retries reads, but too late unless its timeout is below its caller's.
- A lone instance or a dead shard is never skipped, even for a cache or an optional call. If *calls a second × timeout* exceeds the caller's free workers, nearly all its requests suffer. Within about 5 % of that point, the share rises only slowly. A shorter timeout helps.
- A balancer tries no other instance, so a dead one's share fails for ${detectionMs / 1000} s.
- A slowed instance is overloaded if its own work kept it over 20 % busy. If its full queue takes longer than the latency limit, every request that reaches it suffers. Round robin still gives it its share, unlike \`leastConnections\`, and a slow primary is not replaced.
- Promoting a new primary takes about ${shown('witness', 'leaseMs')}. Asynchronous replicas lose the writes that were not yet shipped. By default each is shipped at once, so set \`shipEveryMs\` to the lag that you expect. A synchronous pair needs a third replica or \`fallsBackMs\`.
- A cache, queue or topic with \`standby\` and a count of 2 fails over in ${shown('cache', 'failoverMs')}.
- Without its store, a cache keeps its hits. A CDN loses each key whose write fails.
- A zone takes down all its instances at once, so the rest must carry the load. A key-value store survives the loss of one zone in three.
- Other consumers take a dead one's messages if they have room. With \`sharesTopics\` off, a topic keeps them, and that backlog keeps growing. A queue that reaches its ${shown('queue', 'capacity')} fails the writes that send to it.
- A failed optional call loses a write only if it leads to a store, queue or topic.

A call that times out and then succeeds within the latency limit causes no incident. [How the report is computed](../internals/report-method.md) explains how incidents are ranked. Lost writes and backlogs add at most 50 points to a failure's share there.`.split(
    '\n\n',
  );
}
