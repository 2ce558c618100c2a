/** What views may read of a job scheduler. */

/**
 * What has become of a due time. `ahead`: it has not come yet. `waits`: it has not taken effect yet, and is `overdue`
 * after a minute. `skipped` and `replaced`: by the rule for a run that still goes. `missed`: it has passed without a
 * launch, and a leader has counted that. `lost`: it was left out, and nobody knows.
 */
export type Fate =
  | 'ahead'
  | 'waits'
  | 'overdue'
  | 'onTime'
  | 'late'
  | 'skipped'
  | 'replaced'
  | 'missed'
  | 'lost'
  | 'double';

/** Since the start. `ran` counts effects, late and double ones too. */
export type Totals = Record<'ran' | 'late' | 'skipped' | 'replaced' | 'missed' | 'lost' | 'double', number>;

/**
 * What a policy has done with a run. `merged`: it is missed, and a later run stands for it. `blocked`: it is not launched
 * while an earlier run of its job is `active`.
 */
export type PolicyEffect = 'merged' | 'blocked' | 'active';

/** One job, or a group of jobs that are alike. */
export type ScheduleRow = {
  job: string;
  /** `every 5 min`. */
  when: string;
  isDaily: boolean;
  /** One for each minute, with the worst fate of its runs. `wasRefused`: the storage has refused a launch with an old token. */
  cells: ({
    fate: Fate;
    runs: number;
    lateMin: number;
    wasRefused: boolean;
    effect: PolicyEffect | null;
  } | null)[];
  totals: Totals;
  /** Runs that are overdue now. */
  overdue: number;
};

export type Schedule = {
  name: 'schedule';
  ask: null;
  picture: {
    /** Which of the due times that have passed are still run. */
    catchUp: 'none' | 'latest' | 'all';
    /** A job waits for its previous run. */
    forbidsOverlap: boolean;
    /** `02:30 CEST`. */
    clock: string;
    /** The local time of each minute. */
    minutes: { time: string; isAfterChange: boolean }[];
    /** Who has led up to now; empty for nobody. `from` and `length` are in minutes, with their fractions. */
    leaders: { leader: string; from: number; length: number }[];
    /** The index of the current minute. */
    now: number;
    rows: ScheduleRow[];
  };
};
