import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'router.scheme': 'modulo' },
  break: { button: 'Add a node', inputs: ['0s join node-5'] },
  harm: { says: 'of 200 keys moved', metric: 'router.keysMoved', stat: 'count' },
  cure: { button: 'Put the nodes on a ring', knobs: { 'router.scheme': 'ring' } },
  price: {
    button: 'What does it cost?',
    figure: { says: 'unevenness (deviation of keys a node ÷ mean)', metric: 'router.spread', stat: 'last' },
  },
};
