import type { Guide } from '../../scenario/formats/guides/guide';
import { hybridByActivity } from './variants';

export const guide: Guide = {
  id: 'tour',
  title: 'One photo, 100,000 feeds',
  stops: [
    {
      run: {},
      atSec: 10,
      caption: 'authors send photos to posts. resizers take jobs, and make smaller sizes.',
      text:
        'Then workers fan each post out to the feeds of 75 followers: this is push, or fan-out on write. ' +
        'readers get their feed from feeds, and a profile from users.',
      look: {
        views: ['topology'],
        nodes: ['posts', 'jobs'],
        cards: ['authors', 'gateway', 'posts', 'jobs', 'resizers', 'photos'],
      },
      pace: 0.5,
      task: { says: 'Let the celebrity nova post.', does: 'do posts celebrity' },
      shows: [{ metric: 'deliveryMs', stat: 'p99', atMost: 600 }],
    },
    {
      atSec: 12,
      caption: 'One of the four workers has begun to fan her photo out to her followers’ feeds.',
      text: 'She has 100,000, and it writes 10,000 feeds a second. Each worker has a quarter of the authors.',
      look: { nodes: ['w4'] },
      question: {
        asks: 'What happens to the posts of the other authors of this worker?',
        answers: [
          { text: 'They arrive as usual', when: [{ metric: 'latePosts', stat: 'now', atMost: 1 }] },
          { text: 'They queue up', when: [{ metric: 'latePosts', stat: 'now', atLeast: 2 }] },
        ],
      },
      shows: [{ metric: 'feedWrites', stat: 'count', fromSec: 10, atLeast: 2000, atMost: 100_000 }],
    },
    {
      atSec: 17,
      caption: 'They queue behind her photo. No request has failed, but people get stale feeds.',
      text: 'A worker processes its posts in order. The other workers are on time. Readers could also query posts for her photo: pull, or fan-out on read.',
      look: { nodes: ['w4'] },
      pace: 0.7,
      task: { says: 'Let her readers pull the photo.', does: 'do posts fetch' },
      shows: [
        { metric: 'w4.behindSec', stat: 'now', atLeast: 5 },
        { metric: 'w1.behindSec', stat: 'now', atMost: 0 },
        { metric: 'oldLooks', stat: 'count', atLeast: 40 },
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 20,
      caption: 'Her worker has dropped the photo, and no post is late. Her followers still see it.',
      text: 'Trade-off: each read queries one more author. The setting hybrid does this for each author with very many followers.',
      look: { nodes: ['w4'] },
      shows: [
        { metric: 'latePosts', stat: 'now', atMost: 0 },
        { metric: 'celebritySeen', stat: 'count', fromSec: 18, atLeast: 20 },
        { metric: 'posts.authorsAsked', stat: 'count', fromSec: 18, atLeast: 20 },
      ],
    },
    {
      atSec: 24,
      caption: 'Why not pull everything? It costs the most, because people read more than they post.',
      text: 'The table compares four strategies on the same traffic. “Per-follow” costs least.',
      look: { views: ['matrix'] },
      shows: [
        { metric: 'posts.pullCost', stat: 'rate', atLeast: 750 },
        { metric: 'posts.pushCost', stat: 'rate', atLeast: 160, atMost: 175 },
        { metric: 'posts.followCost', stat: 'rate', atMost: 160 },
      ],
    },
    {
      run: { knobs: hybridByActivity.knobs },
      atSec: 10,
      caption: 'We start again, per-follow: each reader-author pair uses the cheaper strategy.',
      text: 'Above the line the user reads more often than the author posts, so the post is pushed. Below the line it is pulled.',
      look: { views: ['follow-plane'] },
      shows: [
        { metric: 'posts.authorsAsked', stat: 'count', atLeast: 1 },
        { metric: 'feedWrites', stat: 'count', atLeast: 1 },
      ],
    },
  ],
};
