import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'log-controller.partitions': 1 },
  break: { button: 'Start the rush', inputs: ['0s spike voters 25x'] },
  harm: { says: 'votes not counted yet', metric: 'votesWaiting', stat: 'last' },
  cure: { button: 'Split the log in three', knobs: { 'log-controller.partitions': 3 } },
  price: {
    button: 'Split by option, not by voter',
    inputs: ['0s spike voters 25x'],
    pitfall: { 'intake.partitionBy': 'option' },
    figure: { says: 'votes not counted yet', metric: 'votesWaiting', stat: 'last' },
  },
};
