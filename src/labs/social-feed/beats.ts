import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Post to 100,000 followers', inputs: ['0s do posts celebrity'] },
  harm: { says: 'feed writes', metric: 'feedWrites', stat: 'count' },
  cure: { button: 'Fetch her posts on reading', knobs: { 'posts.way': 'hybrid' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'authors asked by reads', metric: 'posts.authorsAsked', stat: 'count' },
  },
};
