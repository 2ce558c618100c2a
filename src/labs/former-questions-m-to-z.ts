/** The part of `FORMER_QUESTIONS` for the labs whose ids begin with m to z. */
export const M_TO_Z = {
  'multi-level-cache': {
    'You add a cache of the same size behind the CDN. What does it change?':
      'Behind a CDN you add a second cache of the same size. What does it change?',
    'The CDN is flushed at noon. What happens to the database?':
      'A CDN and several more caches stand in front of a database. The CDN is flushed at noon. What happens to the database?',
    'Every cache has a TTL of twenty seconds. How old can an answer be?':
      'A read passes several caches, each with a time to live of twenty seconds. How old can an answer be?',
    'You add a cache of the same size behind the CDN. What does it bring?':
      'Behind a CDN you add a second cache of the same size. What does it change?',
  },
  'multi-region': {
    'The data is in two regions. Do you still need backups?':
      'Your data is replicated to a second region. Do you still need backups?',
    'Two active regions each run at 60 %. Can you lose one?':
      'Two active regions each run at 60 % of their capacity. Can you lose one?',
    'The database fails over in two seconds. Is that the recovery time?':
      'A region is lost, and the database fails over to another in two seconds. Is that the recovery time?',
  },
  observability: {
    'No alert fires. Is all well?':
      'Your monitoring fires no alert. Does that mean that the service is well?',
  },
  outbox: {
    'You publish inside the transaction, just before the commit. Is that safe?':
      'You publish an event to a broker inside a database transaction, just before the commit. Is that safe?',
    'With an outbox, is every event delivered exactly once?':
      'With a transactional outbox, is every event delivered exactly once?',
    'Why does the relay mark each row, and not just remember the last number that it has read?':
      'A relay publishes the numbered rows of an outbox table. Why does it mark each row, and not just remember the last number?',
    'Why not remember the last number read, instead of ticking off each row?':
      'A relay publishes the numbered rows of an outbox table. Why does it mark each row, and not just remember the last number?',
  },
  'partitioned-log': {
    'You have six partitions and start ten consumers. What do four of them do?':
      'A Kafka consumer group has ten consumers for six partitions. What do four of them do?',
    'Consumer lag grows although all consumers are alive. What do you look at?':
      'Kafka consumers are all alive, but their lag grows. What do you check?',
    'You set acks to all and still lost records. How?':
      'A Kafka producer uses acks=all and still loses records. How?',
  },
  paxos: {
    'What must a server write to disk before it answers?':
      'What must a Paxos server write to disk before it answers?',
    'Why must a proposer give up its own value for one with a single vote?':
      'A Paxos proposer learns that one server has voted for another value. Why must it give up its own?',
  },
  pbft: {
    'Why are three replicas enough for one crash, but not for one liar?':
      'Why are three replicas enough to tolerate one that crashes, but not one that lies?',
    'Does PBFT replace every bad primary?':
      'In the Byzantine fault tolerant protocol PBFT, a primary orders the requests. Does PBFT replace every bad primary?',
    'Why is there a commit phase after the prepare phase?':
      'Why does PBFT need a commit phase after its prepare phase?',
  },
  'pub-sub': {
    'One subscriber is a hundred times slower than the others. How does this affect them?':
      'One subscriber of a topic is a hundred times slower than the others. How does this affect them?',
    'A dashboard reconnects after a network fault. How does it know that it has missed messages?':
      'A dashboard subscribes to a topic, and reconnects after a network fault. How does it know that it has missed messages?',
    'A dashboard reconnects after a network fault. How does it know that it has missed something?':
      'A dashboard subscribes to a topic, and reconnects after a network fault. How does it know that it has missed messages?',
    'One subscriber is a hundred times slower than the rest. What do the others notice?':
      'One subscriber of a topic is a hundred times slower than the others. How does this affect them?',
    'Your durable subscription lost messages in a crash of the subscriber. How?':
      'Your durable subscription lost messages when the subscriber crashed. How?',
  },
  'quorum-store': {
    'A user saves, reloads, and sees the old page. What now?':
      'A user saves to a leaderless store, reloads, and sees the old page. What now?',
    'Two clients wrote at once. Which write wins?':
      'Two clients write one key of a leaderless store at once. Which write wins?',
    'R + W > N. Is the store linearizable?':
      'Read and write quorums overlap (R + W > N). Is the store linearizable?',
    'Two clients wrote at once. Who wins?':
      'Two clients write one key of a leaderless store at once. Which write wins?',
  },
  raft: {
    'Can there be two leaders?': 'Can Raft have two leaders?',
    'Why not change from three servers to five in one step?':
      'Why not grow a Raft cluster from three servers to five in one step?',
    'Why may a leader not commit an entry of an old term as soon as a majority has it?':
      'Why may a Raft leader not commit an entry of an old term as soon as a majority has it?',
    'Why may a leader not commit an old entry once a majority has it?':
      'Why may a Raft leader not commit an entry of an old term as soon as a majority has it?',
    'Why not switch from three servers to five in one step?':
      'Why not grow a Raft cluster from three servers to five in one step?',
  },
  'rate-limiting': {
    'Redis is down. Do you let requests in?':
      'The Redis of your rate limiter is down. Do you let requests in?',
    'All gateways share one Redis, and clients still exceed the limit. Why?':
      'All gateways count requests in one Redis, and clients still exceed the rate limit. Why?',
    'Your limit is 100 a minute, and a client got 200 through in a second. How?':
      'Your limit is 100 per minute, and a client got 200 requests accepted in a second. How?',
    'All gateways share one Redis, and the limit still leaks. Why?':
      'All gateways count requests in one Redis, and clients still exceed the rate limit. Why?',
  },
  replication: {
    'A user saves a profile, reloads, and sees the old one. What do you do?':
      'Reads go to database replicas. A user saves a profile, reloads, and sees the old one. What do you do?',
    'The primary was paused for ten seconds, continues, and finds requests waiting. What must it not do?':
      'A database primary wakes from a pause longer than its lease, and finds writes waiting. What must it not do?',
    'The primary was paused for ten seconds, wakes up, and finds requests waiting. What must it not do?':
      'A database primary wakes from a pause longer than its lease, and finds writes waiting. What must it not do?',
    'A user saves a profile, reloads, and sees the old one. What now?':
      'Reads go to database replicas. A user saves a profile, reloads, and sees the old one. What do you do?',
  },
  retries: {
    'Is exponential backoff enough?': 'Is exponential backoff enough to make retries safe for a service?',
    'A short outage is over, the service is busy, and still no client gets an answer. What do you do?':
      'Clients retry failed requests. A short outage is over, the service is busy, and still no client gets an answer. What do you do?',
    'Your service drops expired requests and is still useless under overload. Why?':
      'An overloaded service drops queued requests whose deadline has passed. Its clients still get no answer in time. Why?',
    'A short outage is over, the service is busy, and still nobody gets an answer. What do you do?':
      'Clients retry failed requests. A short outage is over, the service is busy, and still no client gets an answer. What do you do?',
  },
  saga: {
    'The orchestrator crashed after a payment, before it wrote the result to its log. What happens?':
      'A saga’s orchestrator crashed after a payment, before it logged the result. What happens?',
    'Compensation failed. Is the saga inconsistent?': 'A compensation of a saga fails. What happens?',
    'A payment was not answered, so you undo it. What must the payment service be able to do?':
      'A saga undoes a payment that got no answer. What must the payment service be able to do?',
    'The orchestrator crashed after a payment, before it wrote that down. What now?':
      'A saga’s orchestrator crashed after a payment, before it logged the result. What happens?',
  },
  scaling: {
    'The number of servers goes up and down under steady load. What is wrong?':
      'An autoscaler adds and removes servers again and again, although the load is steady. What is wrong?',
    'The nightly job runs on twice as many servers, and is slower. Why?':
      'A parallel nightly job gets twice as many servers, and becomes slower. Why?',
    'Twice the servers, and the nightly job is slower. Why?':
      'A parallel nightly job gets twice as many servers, and becomes slower. Why?',
  },
  'service-discovery': {
    'The registry is down. What fails?':
      'The service registry, in which callers look up instances, is down. What fails?',
    'Every deployment causes errors for some seconds, although each instance deregisters. Why?':
      'Every deployment causes errors for some seconds, although each instance deregisters from the service registry. Why?',
    'The registry says that a service has no instances. Do you believe it?':
      'The service registry says that a service has no instances. Should a caller believe it?',
  },
  'service-mesh': {
    'A canary fails every fifth request, and no alarm fires. Why?':
      'A canary release gets a tenth of the traffic, and fails every fifth request. Why does no alarm fire?',
    'The last of four services fails, and its load rises 27 times. What happened?':
      'Four services call each other in a chain, through a service mesh. The last one fails, and its load rises 27 times. What happened?',
    'The control plane is down, and all graphs look good. Can you wait until morning?':
      'The control plane of a service mesh with mutual TLS is down, and all graphs look good. Can you wait until morning?',
  },
  sharding: {
    'A shard is split while clients write. Why is no write lost?':
      'A shard is split while clients write. How do you lose no write?',
    'The old owner was paused during the switch and continues. Why does it accept no writes?':
      'Keys move to another shard, and their old owner pauses during the switch. What keeps it from accepting writes afterwards?',
    'Orders are numbered, the table is sharded by number, and one machine does all the work. Why?':
      'Orders have increasing numbers, the table is sharded by number, and one machine does all the work. Why?',
    'A shard is split while clients write. How can no write be lost?':
      'A shard is split while clients write. How do you lose no write?',
    'The old owner was paused, missed the switch, and wakes up. What keeps it from taking writes?':
      'Keys move to another shard, and their old owner pauses during the switch. What keeps it from accepting writes afterwards?',
  },
  'social-feed': {
    'An author with 100,000 followers posts. Who notices?':
      'A social network copies each post into every follower’s feed, at 10,000 writes a second for each worker. An author with 100,000 followers posts. Who notices?',
    'How do you delete a photo whose id is in 100,000 feeds?':
      'A social network has copied the id of a photo into 100,000 feeds. How do you delete the photo?',
    'Which costs less, push or pull?':
      'Which costs less: to push each post into the followers’ feeds, or to pull posts when a feed is read?',
  },
  'sync-vs-async': {
    'Your API answers 202. What do you owe the caller?':
      'Your API queues an order and answers 202 Accepted. What do you owe the caller?',
  },
  'tail-latency': {
    'A leaf crashes. Which requests fail?':
      'Each request asks several servers of a cluster, each for one part of its answer. One server crashes. Which requests fail?',
    'Each of a hundred servers answers within 10 ms in 99 of 100 cases. How often does a request to all of them?':
      'A request waits for a hundred servers. Each answers within 10 ms in 99 of 100 cases. How often is the request done within 10 ms?',
    'Hedged requests worked well for months, and then overloaded the service. How?':
      'A hedged request goes to a second server too when the first is late. That worked well for months, and then overloaded the service. How?',
    'Each of a hundred servers answers within 10 ms, 99 times in 100. How often does a request to all of them?':
      'A request waits for a hundred servers. Each answers within 10 ms in 99 of 100 cases. How often is the request done within 10 ms?',
    'Hedging was fine for months, and then took the service down. How?':
      'A hedged request goes to a second server too when the first is late. That worked well for months, and then overloaded the service. How?',
    'A leaf dies. Who notices?':
      'Each request asks several servers of a cluster, each for one part of its answer. One server crashes. Which requests fail?',
  },
  'two-phase-commit': {
    'The coordinator is down, and a participant has voted yes. May it abort?':
      'In two-phase commit, the coordinator is down, and a participant has voted yes. May it abort?',
    'Why is a majority enough for Raft and not here?':
      'Why is a majority enough for Raft, but not for two-phase commit?',
    'Does three-phase commit solve the blocking problem?':
      'Two-phase commit blocks while its coordinator is down. Does three-phase commit solve that?',
    'The coordinator is down, and a participant has said yes. May it abort?':
      'In two-phase commit, the coordinator is down, and a participant has voted yes. May it abort?',
    'Does three-phase commit solve the blocking?':
      'Two-phase commit blocks while its coordinator is down. Does three-phase commit solve that?',
  },
  'web-attacks': {
    'We have a web application firewall. Do we still need bound values?':
      'You have a web application firewall. Do your SQL queries still need bound parameters?',
    'Why use a content security policy when all output is encoded?':
      'Your site encodes all output against cross-site scripting (XSS). Why add a content security policy?',
    'Does SameSite=Lax end cross-site requests?':
      'Does a cookie with SameSite=Lax end cross-site request forgery (CSRF)?',
  },
  'work-queue': {
    'One message keeps crashing your consumers. What stops it?':
      'One message in a queue keeps crashing your consumers. What stops it?',
    'Your queue promises exactly once. Do you still need idempotent consumers?':
      'Your queue promises exactly-once delivery. Do you still need idempotent consumers?',
  },
  zab: {
    'Can a client read an old value?': 'Can a ZooKeeper client read an old value?',
    'A write got no answer. Did it happen?':
      'ZooKeeper’s leader crashes, and a client’s write gets no answer. Did the write happen?',
  },
  'zero-trust': {
    'The signature of a token is right. Why can the token still be wrong?':
      'The signature of an access token is right. Why can the token still be invalid?',
    'The policy engine is down. Do you let requests in?':
      'A gateway asks a policy engine whether each request is allowed. The engine is down. Do you let requests in?',
  },
};
