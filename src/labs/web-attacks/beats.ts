import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  break: { button: 'Inject SQL', inputs: ['0s do attacker injection'] },
  harm: { says: 'injections got through', metric: 'injection.through', stat: 'count' },
  cure: { button: 'Bind the values', knobs: { 'shop.binds': true } },
  price: {
    button: 'Plant a script',
    inputs: ['0s do attacker script'],
    isLimit: true,
    figure: { says: 'scripts got through', metric: 'script.through', stat: 'count' },
  },
};
