/** What the page shows of an own node. */
import type { Face, Plain } from '../../../kernel/index';
import { shownBy } from '../guest/past';
import type { OwnState } from './state';

export function face({ role, handled, bug }: OwnState): Face {
  return {
    headline: { value: handled, unit: 'events', help: 'messages and timers since its start' },
    chip: bug ? { text: 'stopped', tone: 'bad' } : role ? { text: role, tone: 'calm' } : undefined,
    leads: role === 'leader',
    meters: [],
  };
}

export function inspect({ past }: OwnState): Plain {
  return { shown: shownBy(past) };
}
