import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'orchestrator.compensates': false, 'participants.compensates': false },
  break: { button: 'Let shipping refuse for 4 s', inputs: ['0s..4s set shipping.refusalRatio 1'] },
  harm: { says: 'orders whose money stays held', metric: '*.abandoned', stat: 'count' },
  cure: {
    button: 'Undo the earlier steps',
    knobs: { 'orchestrator.compensates': true, 'participants.compensates': true },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'steps done and then undone', metric: '*.undone', stat: 'count' },
  },
};
