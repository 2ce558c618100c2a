/** The input from which the captions of a *Why?* replay are written. Types only. */
import type { Model } from '../../kernel/model';
import type { Clip } from '../history/log';
import type { Crowd } from './crowd';
import type { Followed, Scan } from './scan';
import type { Fate } from './story';
import type { Trouble } from './trouble';

/** All that is known about the request that is being explained. */
export interface Case {
  model: Model;
  scan: Scan;
  acts: readonly Clip[];
  one: Followed;
  fate: Fate;
  endUs: number;
  trouble: Trouble;
  crowd: Crowd | null;
  /** The cache that the request missed. */
  missed: string | null;
  /** The median latency before the user's actions; null when it is unknown. */
  usualUs: number | null;
  /** Whether some requests ended before a time, and none of them had this outcome. */
  isNewSince: (us: number) => boolean;
}
