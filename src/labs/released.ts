/** The released revisions of all labs, by path. Only moments of an earlier revision need this list. */
import type { ReleasedLab } from './index';

export const released = import.meta.glob<ReleasedLab>('./*/released/*.json', { import: 'default' });
