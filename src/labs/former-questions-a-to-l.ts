/** The part of `FORMER_QUESTIONS` for the labs whose ids begin with a to l. */
export const A_TO_L = {
  'api-design': {
    'The error chart is flat, but customers say that nothing works. What do you check?':
      'The error chart of your HTTP API is flat, but customers say that nothing works. What do you check?',
    'A nightly export misses a few rows, other ones each night. Why?':
      'A nightly export reads a list from an API, page by page. It misses a few rows, other ones each night. Why?',
    'Two people edit the same product. How do you keep both changes without a lock?':
      'Two people edit the same product through an HTTP API. How do you keep both changes without a lock?',
  },
  'api-gateway': {
    'What do 500, 502, 503 and 504 tell you?': 'What do the HTTP statuses 500, 502, 503 and 504 tell you?',
    'The auth service is down. Which status do you send?':
      'An API gateway cannot check tokens, because the authentication service is down. Which status does it send?',
    'Do you limit first, or authenticate first?':
      'Should an API gateway limit the rate of requests first, or authenticate them first?',
  },
  backpressure: {
    'A link with credits carries a tenth of what both ends can process. Why?':
      'With credits, a sender sends only what the receiver has requested. Such a link carries a tenth of what both ends can process. Why?',
    'Consumers are too slow, and somebody proposes a bigger queue. What do you ask?':
      'Consumers are too slow, and a colleague suggests a larger queue. What do you ask?',
    'A link with credits carries a tenth of what both ends can do. Why?':
      'With credits, a sender sends only what the receiver has requested. Such a link carries a tenth of what both ends can process. Why?',
  },
  'cache-eviction': {
    'More memory, or a better policy?':
      'A cache misses too often. Do you give it more memory, or a better eviction policy?',
    'Why can LRU have no hit at all?':
      'A cache evicts the least recently used key (LRU). Keys are read again and again, but no read is a hit. Why?',
    'Your cache reports more hits than the optimum. What do you check?':
      'Your cache reports more hits than Belady’s optimum, the eviction policy that knows all future reads. What do you check?',
    'Your cache reports more hits than the optimum. What now?':
      'Your cache reports more hits than Belady’s optimum, the eviction policy that knows all future reads. What do you check?',
    'More memory, or a better eviction?':
      'A cache misses too often. Do you give it more memory, or a better eviction policy?',
  },
  'cache-invalidation': {
    'You publish every change. Why do you still need a TTL?':
      'You publish every change to all caches. Why do their entries still need a time to live (TTL)?',
    'Delete the copy or send the new value?':
      'A value has changed. Do you tell the caches to delete their copies, or send them the new value?',
    'Every instance got the message, but one is stale. How?':
      'After a write, every cache got the message to delete its copy. One still serves the old value. How?',
    'You publish every change. Why keep a TTL?':
      'You publish every change to all caches. Why do their entries still need a time to live (TTL)?',
    'Every instance got the message, and one is stale. How?':
      'After a write, every cache got the message to delete its copy. One still serves the old value. How?',
  },
  'cache-patterns': {
    'A flush fails. Which writes are lost?':
      'A write-behind cache acknowledges writes at once, and flushes them to the database later. A flush fails. Which writes are lost?',
    'Why delete the copy after a write, and not update it?':
      'After a write to the database, why delete the copy in the cache, and not update it?',
    'Entries have versions. Why can the cache still store an old value?':
      'Cache entries have versions, and each write to the database deletes its entry. Why can a slow reader still store an old value in the cache?',
    'Entries carry versions. Why can an old value still come in?':
      'Cache entries have versions, and each write to the database deletes its entry. Why can a slow reader still store an old value in the cache?',
    'A flush fails. What is lost?':
      'A write-behind cache acknowledges writes at once, and flushes them to the database later. A flush fails. Which writes are lost?',
  },
  'cache-stampede': {
    'A page was deleted, and the load on the database went up. How?':
      'A popular cached page was deleted, and the load on the database went up. How?',
    'You use single flight, and the database still gets many equal queries. Why?':
      'Each server merges concurrent cache misses of a key (single flight). The database still gets many equal queries. Why?',
    'You use single flight, and the database still sees a herd. Why?':
      'Each server merges concurrent cache misses of a key (single flight). The database still gets many equal queries. Why?',
    'The cache was emptied by mistake and is up again. Why is the site still down?':
      'The cache was emptied by mistake and is running again. Why is the site still down?',
  },
  cap: {
    'Can you choose two of the three?':
      'CAP names consistency, availability and partition tolerance. Can you choose any two?',
    'A link works in one direction only. Is that a partition?':
      'A network link between replicas works in one direction only. Is that a partition?',
    'Can one pick two of three?':
      'CAP names consistency, availability and partition tolerance. Can you choose any two?',
    'A link works one way only. Is that a partition?':
      'A network link between replicas works in one direction only. Is that a partition?',
  },
  'cascading-failure': {
    'You have a bulkhead, and it did not help. What do you check?':
      'A bulkhead limits the concurrent calls to a slow dependency, but your service still runs out of threads. What do you check?',
    'A dependency that nobody needs is slow, and the whole site is down. Why?':
      'A dependency that most requests do not need is slow, and the whole site is down. Why?',
    'You have a bulkhead, and it did not help. What do you look at?':
      'A bulkhead limits the concurrent calls to a slow dependency, but your service still runs out of threads. What do you check?',
    'Twice as many requests come as you can serve. Whom do you answer?':
      'You get twice as many requests as you can serve. Which do you answer?',
  },
  chat: {
    'A device gets no answer to its message. What does it do?':
      'A phone sends a chat message and gets no answer. What does it do?',
    'Who decides the order of a room?':
      'All members of a chat room must see its messages in the same order. Who decides that order?',
    'You deploy a gateway that holds 10,000 connections. What happens?':
      'You restart a chat gateway that holds 10,000 connections. The next gateway accepts 500 a second. What happens?',
  },
  'circuit-breaker': {
    'How do you take a dependency out of service for maintenance?':
      'How does a circuit breaker help to take a dependency out for maintenance?',
    'Does a breaker make more requests succeed?': 'Does a circuit breaker make more requests succeed?',
  },
  'consistency-models': {
    'A load balancer keeps every user on one replica. Do I still need tokens?':
      'A load balancer keeps every user on one replica. Do users still need session tokens to read their own writes?',
    'Each session sees all writes in a sensible order. Is that sequential consistency?':
      'In a replicated store, each client session sees all writes in an order that respects cause and effect. Is that sequential consistency?',
    'Each session sees everything in a sensible order. Is that sequential consistency?':
      'In a replicated store, each client session sees all writes in an order that respects cause and effect. Is that sequential consistency?',
  },
  'consistent-hashing': {
    'You add one cache to ten. How many keys miss?':
      'Keys are hashed over ten cache servers, and you add one. How many keys move?',
    'Keys are spread evenly, but one node is overloaded. Why?':
      'Consistent hashing spreads the keys evenly, but one node is overloaded. Why?',
    'Every key has two copies, one node crashes, and data is lost. How?':
      'Every key has two copies on a hash ring with virtual nodes. One machine crashes, and data is lost. How?',
    'Keys are spread evenly, and still one node is overloaded. Why?':
      'Consistent hashing spreads the keys evenly, but one node is overloaded. Why?',
    'Two copies of every key, one node dies, and data is gone. How?':
      'Every key has two copies on a hash ring with virtual nodes. One machine crashes, and data is lost. How?',
  },
  cqrs: {
    'A user saves their profile and sees the old name. What do you do?':
      'With CQRS, reads come from a separate read model. A user saves their profile and sees the old name. What do you do?',
    'A read model was wrong for a week because of a bug. What do you do?':
      'A CQRS read model is built from a log of events. A bug made it wrong for a week. What do you do?',
    'The bus delivers at least once. How do you keep a counter correct?':
      'A read model counts the events from a bus that delivers at least once. How do you keep the counter correct?',
    'The bus delivers at least once. How do you keep a counter right?':
      'A read model counts the events from a bus that delivers at least once. How do you keep the counter correct?',
    'A read model was wrong for a week because of a bug. What now?':
      'A CQRS read model is built from a log of events. A bug made it wrong for a week. What do you do?',
  },
  'database-choice': {
    'When do you need a transaction?': 'When do you need a database transaction?',
  },
  'distributed-lock': {
    'Why does the client send a random value with its lock?':
      'A client takes a distributed lock that expires. Why does it store a random value with the lock?',
    'Why does checking the time before each write not help?':
      'The holder of a distributed lock checks before each write that the lock has not expired. Why is that not safe?',
    'Must reads send the token too?':
      'Each holder of a lock gets a higher fencing token, and the storage refuses writes with a lower token than it has seen. Must reads send the token too?',
    'Must reads carry the token as well?':
      'Each holder of a lock gets a higher fencing token, and the storage refuses writes with a lower token than it has seen. Must reads send the token too?',
  },
  'event-sourcing': {
    'A bug made your read model wrong. What do you do?':
      'With event sourcing, a bug made a read model wrong. What do you do?',
    'A stream has a million events. How do you load the aggregate?':
      'An event-sourced account has a million events. How do you load its state?',
    'Two requests withdraw the last 100 € at the same moment. What prevents the second?':
      'Two requests withdraw the last 100 € of an event-sourced account at once. What prevents the second?',
    'Two requests withdraw the last 100 € at the same moment. What stops the second?':
      'Two requests withdraw the last 100 € of an event-sourced account at once. What prevents the second?',
  },
  gossip: {
    'A partition has ended. Why are there still two clusters?':
      'A cluster keeps its list of members by gossip. A network partition has ended, but there are still two clusters. Why?',
    'Healthy members are suspected all over the cluster. Where do you look?':
      'Members of a gossip cluster ping each other to find crashes. Healthy members are suspected all over the cluster. Where do you look?',
    'The network loses 5 % of its messages. How often is a healthy member accused?':
      'In the gossip protocol SWIM, a member is suspected when a ping and three indirect pings fail. The network loses 5 % of its messages. How often is a healthy member suspected?',
  },
  'graphql-n-plus-one': {
    'The SQL queries of a round run in parallel. Why is N + 1 slow?':
      'A GraphQL server loads N users, and then the posts of each with its own SQL query. These N queries run in parallel. Why is that still slow?',
    'Why not keep one loader for the whole server?':
      'A GraphQL loader batches database reads and caches their rows. Why not keep one loader for the whole server?',
    'Does a depth limit protect the database?':
      'A GraphQL server limits the depth of queries. Does that protect the database?',
  },
  'health-checks': {
    'A new version never becomes ready, although it runs on your machine. What do you check?':
      'In Kubernetes, a new version of a service never becomes ready, although it runs on your machine. What do you check?',
    'Every probe succeeds, and users complain. What do you do?':
      'Every health check of your servers succeeds, but users get errors. What do you do?',
    'The database is down for ten seconds, and the site for longer. Why?':
      'An orchestrator restarts servers that fail their health checks. The database is down for ten seconds, and the site for longer. Why?',
    'Every probe is green and users complain. What now?':
      'Every health check of your servers succeeds, but users get errors. What do you do?',
    'A new version never comes up, though it runs on your machine. Where do you look?':
      'In Kubernetes, a new version of a service never becomes ready, although it runs on your machine. What do you check?',
  },
  idempotency: {
    'A client creates its key in the function that sends the request. Is that correct?':
      'A client creates the idempotency key of a payment in the function that sends the request. Is that correct?',
    'You store keys in Redis and charges in Postgres. What can go wrong?':
      'You store idempotency keys in Redis and charges in Postgres. What can go wrong?',
    'How long must a key be?': 'How long must a random idempotency key be?',
    'A client draws its key in the function that sends the request. Is that all right?':
      'A client creates the idempotency key of a payment in the function that sends the request. Is that correct?',
  },
  'job-scheduler': {
    'A job runs daily at 02:30. What happens when the clock changes?':
      'A job runs daily at 02:30. What happens when daylight saving time begins or ends?',
    'The leader checks its lease before each launch. Is that enough?':
      'The leader of a job scheduler checks its lease before each launch. Does that prevent double runs?',
    'The leader dies in the middle of a launch. What does the next one do?':
      'The leader of a job scheduler dies while it launches a job. What does the next leader do?',
  },
  'leader-lease': {
    'How would you replace a leader without a gap?':
      'A leader holds a lease, and must stop for a deployment. How do you replace it without waiting for the lease to expire?',
    'The leader was paused for a minute. Can there be two leaders?':
      'A leader with a lease of five seconds was paused for a minute. Can there be two leaders?',
    'Why does the leader count from its request, and not from the answer?':
      'A leader renews its lease at a store. Why does it count the lease’s time from its request, and not from the answer?',
    'Why does the leader count from when it asked, and not from the answer?':
      'A leader renews its lease at a store. Why does it count the lease’s time from its request, and not from the answer?',
    'The leader was paused for a minute. Can there be two?':
      'A leader with a lease of five seconds was paused for a minute. Can there be two leaders?',
  },
  'live-voting': {
    'Does a rate limit for each voter stop cheating?':
      'Does a rate limit for each voter stop cheating in an online poll?',
    'The traffic rises a hundredfold for ten seconds. Who waits, and for how long?':
      'Votes are counted from a partitioned log. Traffic rises a hundredfold for ten seconds. Who waits, and how long?',
    'A tally crashes just before the close. When can you announce the result?':
      'A vote counter crashes just before the poll closes. When can you announce the result?',
  },
  'load-balancing': {
    'How do you restart a server without a failed request?':
      'How do you restart a load-balanced server without a failed request?',
    'All probes succeed, and users still see errors. How?':
      'All servers pass the load balancer’s health checks, but users see errors. How?',
    'Why draw two servers, and not take the least busy of all?':
      'Why do load balancers compare two random servers, and not take the least busy of all?',
    'All probes pass, and users still see errors. How?':
      'All servers pass the load balancer’s health checks, but users see errors. How?',
    'How do you restart a server without failing a request?':
      'How do you restart a load-balanced server without a failed request?',
    'Why draw two servers and not simply take the best of all?':
      'Why do load balancers compare two random servers, and not take the least busy of all?',
  },
};
