import type { Model } from '../../kernel/model';
import type { Clip } from '../history/log';
import type { Crowd } from './crowd';
import type { Followed, Scan } from './scan';
import type { Fate } from './story';
import type { Trouble } from './trouble';

/** All that is known of the request. */
export interface Case {
  model: Model;
  scan: Scan;
  acts: readonly Clip[];
  one: Followed;
  fate: Fate;
  endUs: number;
  trouble: Trouble;
  crowd: Crowd | null;
  /** The cache that had no copy for it. */
  missed: string | null;
  /** The median time of an answer before the user's acts; null when that is unknown. */
  usualUs: number | null;
  /** Tells whether requests were seen before a time, and none of them had this fate. */
  isNewSince: (us: number) => boolean;
}
