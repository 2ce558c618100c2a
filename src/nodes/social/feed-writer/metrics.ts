import { counter, gauge, histogram } from '../../../kernel/index';

export const feedWriterMetrics = {
  behindSec: gauge('s', 'age of the oldest post that this writer has not finished', 'less'),
};

/** Of all writers together. */
export const feedWriterRunMetrics = {
  feedWrites: counter('writes', 'ids written into feeds', 'less'),
  hotWrites: counter('writes', 'ids written into the hot feed', 'less'),
  deliveryMs: histogram(
    'ms',
    'time from the publication of an ordinary post until it is in its last feed',
    'less',
  ),
  burstMs: histogram(
    'ms',
    'time from the publication of a post of the celebrity until it is in its last feed',
    'less',
  ),
  postsHeldUp: counter('posts', 'posts queued behind a post of the celebrity', 'less'),
};
