/**
 * The job store: keeps the jobs, their schedules and the records of their launches on disk. It accepts launch records
 * only from the scheduler with the highest fencing token.
 */
import { choice, counter, defineNode, int, onOff, withHarm } from '../../../kernel/index';
import type { Asked, Context } from '../../../kernel/index';
import {
  AUTUMN_DAY,
  DAY,
  instantOf,
  noteLaunched,
  noteStep,
  offsetOf,
  SPRING_DAY,
} from '../../../patterns/scheduling/index';
import type { Job } from '../../../patterns/scheduling/index';
import { createStation } from '../../toolkit/station';
import { stationParams } from '../../toolkit/params/station';
import { workerPool } from '../../toolkit/traits/worker-pool';
import { JOBS } from '../jobs';
import { JOB_STORE } from '../kinds';
import type { JobStoreMessages } from '../messages';
import type { JobStoreState } from './state';

const DAYS = { ordinary: SPRING_DAY - 1, spring: SPRING_DAY, autumn: AUTUMN_DAY };
/** Each night begins at 01:45. */
const START = 105;

const storeParams = {
  ...stationParams,
  workers: { ...stationParams.workers, default: 8 },
  queueCapacity: { ...stationParams.queueCapacity, default: 100 },
  serviceTimeMs: { ...stationParams.serviceTimeMs, default: 5 },
  night: choice({
    title: 'DST change',
    help: 'Whether daylight saving time (DST) starts or ends tonight. The run starts at 01:45 in Berlin, in 2026. A minute passes in a second.',
    options: [
      { value: 'ordinary', title: 'none', help: '28 March: the clock does not change' },
      { value: 'spring', title: 'spring forward', help: '29 March: the clock jumps from 02:00 to 03:00' },
      { value: 'autumn', title: 'autumn back', help: '25 October: the clock goes back from 03:00 to 02:00' },
    ],
    default: 'ordinary',
    restarts: true,
  }),
  reports: int({
    title: 'Hourly reports',
    help: 'Further jobs that are due once an hour. When many are due in the same minute, all runs queue behind them.',
    unit: 'jobs',
    min: 0,
    max: 1000,
    default: 0,
    restarts: true,
  }),
  spreads: onOff({
    title: 'Spread reports by hash',
    help: 'A report is due at the minute that the hash of its name gives, and not at minute 0.',
    default: false,
    restarts: true,
  }),
};

export type StoreContext = Context<typeof storeParams, JobStoreMessages>;

function reportsOf({ reports, spreads }: StoreContext['params']): Job[] {
  return Array.from({ length: reports }, (_, index) => {
    const name = `report ${index + 1}`;
    return { $shared: true, name, group: 'reports', every: 60, offset: spreads ? offsetOf(name, 60) : 0 };
  });
}

function firstDisk(ctx: StoreContext): JobStoreState['durable'] {
  const start = instantOf(DAYS[ctx.params.night] * DAY + START);
  const notes = [...JOBS, ...reportsOf(ctx.params)].map((job) => ({
    job,
    through: start,
    isOpen: false,
    lastRun: null,
  }));
  return { start, highest: 0, notes, missed: 0, latest: null };
}

function answer(ctx: StoreContext, { durable }: JobStoreState, message: Asked<JobStoreMessages>): void {
  if (message.body.token < durable.highest) ctx.reply(message, 'rejected', { highest: durable.highest });
  else {
    durable.highest = message.body.token;
    if (message.type === 'jobs') {
      const notes = durable.notes.map((one) => ({ ...one }));
      ctx.reply(message, 'completed', { start: durable.start, notes });
    } else {
      write(ctx, durable, message);
      ctx.reply(message, 'completed');
    }
  }
}

function write(
  ctx: StoreContext,
  durable: JobStoreState['durable'],
  message: Asked<JobStoreMessages, 'aboutTo' | 'launched'>,
): void {
  const { job } = message.body;
  const notes = durable.notes.find((one) => one.job.name === job);
  if (notes === undefined) return;
  const step = message.type === 'aboutTo' ? message.body.step : null;
  const isNew =
    message.type === 'aboutTo' ? noteStep(notes, message.body.step) : noteLaunched(notes, message.body.due);
  if (!isNew) return;
  ctx.count('notes');
  if (step?.last === 'skipped') ctx.count('skipped');
  if (step !== null && step.missed > 0) {
    durable.missed += step.missed;
    ctx.count('missed', step.missed);
    ctx.log(
      `due times of ${job} counted as missed: ${step.missed}`,
      notes.job.group === undefined ? {} : { detail: true },
    );
  }
  durable.latest = {
    number: (durable.latest?.number ?? 0) + 1,
    job,
    due: notes.through,
    step: step && { ...step },
  };
  ctx.stateChanged();
}

export const kind = defineNode({
  kind: JOB_STORE,
  title: 'Job store',
  params: storeParams,
  metrics: {
    notes: counter('notes', 'launch records written to the disk'),
    skipped: withHarm(
      counter('due times', 'due times skipped because the previous run was still running', 'less'),
      {
        to: 'users',
        one: 'run was skipped because the previous one was still running',
        many: 'runs were skipped because the previous one was still running',
      },
    ),
    missed: withHarm(counter('due times', 'due times counted as missed', 'less'), {
      to: 'data',
      one: 'run was missed',
      many: 'runs were missed',
      stays: true,
    }),
  },
  expects: { received: { jobs: 'token', aboutTo: 'step', launched: 'due' } },
  // A probe gets its answer without the load.
  traits: [{ ...workerPool(['jobs', 'aboutTo', 'launched'], answer), onProbe: undefined }],
  disk: firstDisk,
  state: (_ctx, durable): JobStoreState => ({ station: createStation(), durable }),
  unaffectedBy: { skew: 'compares no clocks', drift: 'measures service time by work, not by its clock' },
});
