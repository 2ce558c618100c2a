import type { LabWords } from '../../scenario/lab/types';

export const words: LabWords = {
  keywords: [
    'news feed',
    'timeline',
    'fan-out',
    'push',
    'pull',
    'hybrid',
    'celebrity',
    'photo sharing',
    'instagram',
    'twitter',
    'capacity',
    'back of the envelope',
  ],
  products: ['twitter', 'instagram', 'facebook', 'mastodon', 'bluesky', 'tiktok', 'linkedin', 'redis'],
  symptoms: [
    'the feed is late',
    'posts appear late',
    'a user with millions of followers',
    'celebrity problem',
    'fan-out on write',
    'fan-out on read',
    'write amplification',
    'design a news feed',
    'design twitter',
    'activity stream',
    'influencer',
  ],
};
