import type {
  ConfiguredSystem,
  SituationNumber,
  SituationRun,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import { lasting } from '../numbers';

/** A minute of the schedule passes in a second. Numbers are times of the schedule. */
const MINUTE_MS = 1000;
/** The run begins at 01:45, so the hourly job is first due after so many minutes. */
const FIRST_HOUR_MIN = 15;
/** The launches of a minute are over after this share of it. */
const LAUNCHED = 0.7;
/** Run all makes up for at most so many runs of a job. */
const MAX_CATCH_UP = 60;

const outage: SituationNumber = {
  id: 'outage',
  name: 'outage in minutes',
  unit: 'count',
  typedUnit: 'min',
  from: 1,
  to: 240,
  default: 15,
  scale: () => MINUTE_MS,
};

const runTime: SituationNumber = {
  id: 'run-time',
  name: 'duration of a run',
  unit: 'ms',
  from: 1000,
  to: 120_000,
  setting: 'workers.serviceTimeMs',
  scale: () => MINUTE_MS / 60_000,
};

/**
 * All schedulers are down, from shortly before a full hour.
 * @param delayMin postpones the outage
 */
function schedulersDown(
  minutes: number,
  { present, setting, warmUpSec }: ConfiguredSystem,
  delayMin = 0,
): SituationRun & { backMs: number } {
  const fromMs = Math.round(MINUTE_MS * (FIRST_HOUR_MIN - warmUpSec - 1 + LAUNCHED + delayMin));
  const backMs = fromMs + minutes * MINUTE_MS;
  const leaderlessMs = Math.max(backMs - fromMs, setting('schedulers.ttlMs')) + setting('schedulers.retryMs');
  return {
    inputs: present('schedulers').map((id) => `${fromMs}ms..${backMs}ms crash ${id}`),
    backMs,
    // Catching up takes about as long as the outage.
    toSec: (fromMs + leaderlessMs) / 1000 + Math.max(15, 1.5 * Math.min(MAX_CATCH_UP, leaderlessMs / 1000)),
  };
}

const SHARED = {
  given: ['schedulers.ttlMs'],
  assumes:
    'Jobs are due between once a minute and once a day. A second of the simulation, also in the settings, is a minute of the schedule. The outage includes the due time of the hourly job, and nobody leads until the old lease has expired. Run all makes up for at most sixty runs of a job.',
  run: (numbers, system) => {
    const { inputs, toSec } = schedulersDown(numbers.outage, system);
    return { inputs, toSec };
  },
} satisfies Partial<SituationTemplate>;

export const KUBERNETES = {
  title: 'Kubernetes: CronJob, deadline for delayed Job start',
  url: 'https://github.com/kubernetes/website/blob/39380fdc93bcb32c1f9ae834c0a751b4c60cc6cb/content/en/docs/concepts/workloads/controllers/cron-jobs.md',
};

const APSCHEDULER = {
  title: 'APScheduler: Missed job executions and coalescing',
  url: 'https://apscheduler.readthedocs.io/en/3.x/userguide.html#missed-job-executions-and-coalescing',
};

export const situations: readonly SituationTemplate[] = [
  {
    id: 'billing',
    title: 'Every run counts',
    caption: 'Billing; down for {outage} min; a job catches up by at most sixty runs',
    numbers: [outage],
    ...SHARED,
    figure: {
      name: 'runs never done',
      better: 'lower',
      metric: 'job-store.missed',
      stat: 'count',
    },
    expected: {
      ordering: [['run-all'], ['skip-missed-runs', 'run-latest']],
      why: 'Running all makes up for sixty runs of each job at most, running the latest for one. Nobody leads before the old lease ends.',
      source: APSCHEDULER,
    },
  },
  {
    id: 'refresh',
    title: 'Only fresh data counts',
    caption: 'An hourly refresh among frequent jobs; down for {outage} min',
    numbers: [outage, runTime],
    ...SHARED,
    assumes: `${SHARED.assumes} The outage ends by a quarter past an hour, and only the reads of the next half hour count.`,
    run: (numbers, system) => {
      // Otherwise the figure would rise and fall with the minute at which the outage ends.
      const overMin = Math.max(0, numbers.outage - 15);
      const { inputs, backMs } = schedulersDown(numbers.outage, system, (60 - (overMin % 60)) % 60);
      return { inputs: [...inputs, lasting(backMs, 'spike users 0x')], toSec: backMs / 1000 + 30 };
    },
    figure: {
      name: 'stale reads after the outage',
      better: 'lower',
      metric: 'results.staleReads',
      per: 'users.requests.completed',
      stat: 'count',
      unit: 'ratio',
    },
    expected: {
      ordering: [['run-latest'], ['run-all'], ['skip-missed-runs']],
      why: 'One late run refreshes a result. Running all puts it behind the backlog of other jobs, and skipping waits for the next hour.',
      source: APSCHEDULER,
    },
  },
  {
    id: 'reminders',
    title: 'A late run does harm',
    caption: 'Reminders; down for {outage} min; a run takes {run-time}',
    numbers: [outage, runTime],
    ...SHARED,
    figure: { name: 'runs a minute late or more', better: 'lower', metric: 'results.late', stat: 'count' },
    expected: {
      ordering: [['skip-missed-runs'], ['run-latest'], ['run-all']],
      why: 'A run that is made up for is late, and new ones may wait behind it. With skipping, only those that end after their minute are.',
      source: KUBERNETES,
    },
  },
  {
    id: 'burst',
    title: 'Catch-up burst',
    caption: 'Down for {outage} min; runs of {run-time}, {slots} at a time on each worker',
    numbers: [
      outage,
      runTime,
      {
        id: 'slots',
        name: 'number of concurrent runs',
        unit: 'count',
        from: 1,
        to: 32,
        default: 1,
        setting: 'workers.workers',
        reach: 'column',
      },
    ],
    ...SHARED,
    figure: { name: 'peak runs waiting for a worker', better: 'lower', metric: 'queue.waiting', stat: 'max' },
    expected: {
      ordering: [['skip-missed-runs', 'run-latest'], ['run-all']],
      why: 'Running all launches the overdue runs faster than the workers finish them. The others add at most one run of each job.',
      source: {
        title: 'Quartz: Trigger, MISFIRE_INSTRUCTION_IGNORE_MISFIRE_POLICY',
        url: 'https://github.com/quartz-scheduler/quartz/blob/028f1b9766d9c92abe5798a0455a78f0f54e11c3/quartz/src/main/java/org/quartz/Trigger.java',
      },
    },
  },
];
