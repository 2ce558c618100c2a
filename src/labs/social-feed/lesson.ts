import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  invitation: {
    is: 'A post is copied into the feeds of its author’s 75 followers. But the celebrity nova has 100,000.',
    try: 'Let her post, and watch the other posts.',
  },
  break: {
    button: 'Let nova post',
    inputs: ['0s do posts celebrity'],
    words: {
      atSec: 6,
      trouble: 'nova posts a photo',
      during:
        '{w4} must copy the photo of nova into 100,000 feeds, one by one. So far {#total read has|reads have} got an old feed.',
      outcome:
        '{w4} copies the photo of nova into 100,000 feeds, and other posts are stuck behind it. {#total reads} got an old feed.',
    },
  },
  impact: { says: 'old feeds read', metric: 'oldLooks', stat: 'count' },
  cure: {
    button: 'Fetch her posts on reading',
    knobs: { 'posts.way': 'hybrid' },
    words: {
      atSec: 6,
      before: 'with copying',
      now: 'with fetching',
      during:
        'Same photo, but each read fetches it. Old feeds read: {#total.before with copying}, {#total with fetching}.',
      outcome:
        'Each read now fetches nova’s photo, so no post waits. Old feeds read: {#total.before with copying}, {#total with fetching}.',
    },
  },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: { says: 'extra fetches', metric: 'posts.authorsAsked', stat: 'count' },
    words: {
      during:
        'Now nova posts nothing, but each read asks for her posts. Extra fetches: {#total.before with copying}, {#total with fetching}.',
      outcome:
        'The price: each read asks for her posts, even when she has none. Extra fetches: {#total.before with copying}, {#total with fetching}.',
    },
  },
};
