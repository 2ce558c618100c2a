/** What several challenges offer. */
export const SERVING = ['balancer', 'limiter', 'service', 'autoscaler'];
export const COMMON = [...SERVING, 'cdn', 'worker', 'cache', 'queue', 'topic'];
export const WITH_DATABASES = [...COMMON, 'database', 'replica', 'shard'];
export const WITH_ALL_STORES = [...WITH_DATABASES, 'key-value'];
