/** The word for a fault, on a node and in a chart. */
import { ACTIONS, type ActionName, type Input } from '../kernel/shared/input';

const WORDS: Readonly<Partial<Record<ActionName, string>>> = {
  crash: 'down',
  kill: 'down',
  pause: 'paused',
  cut: 'cut',
  isolate: 'cut',
  partition: 'cut',
};

export const wordOfSlow = (factor: number): string => (factor >= ACTIONS.slow.arg.max ? 'stalled' : 'slow');

/** Empty for an input without one. */
export const wordOfInput = ({ action, args }: Input): string =>
  action === 'slow' ? wordOfSlow(Number(args[0])) : (WORDS[action] ?? '');
