import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: {
    'servers.inMemory': true,
    'big.inMemory': true,
    'lb.strategy': 'ipHash',
    'autoscaler.on': false,
  },
  break: { button: 'Add a fifth server', inputs: ['0s join s5'] },
  harm: { says: 'users logged out', metric: 'clients.sessionsLost', stat: 'count' },
  cure: { button: 'Keep sessions in a store', knobs: { 'servers.inMemory': false, 'big.inMemory': false } },
  price: {
    button: 'Crash the session store',
    inputs: ['0s crash sessions'],
    figure: {
      says: 'requests failed',
      metric: 'clients.requests.{failed,rejected,timedOut,dropped}',
      stat: 'count',
    },
  },
};
