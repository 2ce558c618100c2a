import type { Received } from '../../../kernel/index';
import type { Job } from '../../../patterns/scheduling/index';
import type { Station } from '../../serving/station';
import type { ResultMessages } from '../messages';
import type { Results } from './results';

export type Outcome = 'onTime' | 'late' | 'double' | 'refused' | 'replaced';

export type ResultStorageState = {
  station: Station<Received<ResultMessages>>;
  /** The age of the result that the last read got. */
  readAgeMin: number;
  readAtUs: number;
  durable: {
    results: Results;
    /** The due time of the newest result. */
    newestUs: number;
    effects: number;
    doubles: number;
    refused: number;
    /** What has last become of a run, with its number. */
    latest: { number: number; job: Job; due: number; fate: Outcome } | null;
  };
};
