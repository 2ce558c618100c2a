/**
 * A batch job: splits its work into one part per server, waits for all parts, lets the servers exchange results, and
 * reports the speed-up over a single server. It may run on two systems at once, to compare them.
 */
import {
  counter,
  defineNode,
  gauge,
  ignore,
  isAnswered,
  isGood,
  US_PER_MS,
  US_PER_S,
  withHarm,
} from '../../../kernel/index';
import type { Context, Ended, MetricSpec } from '../../../kernel/index';
import { phasesOf } from '../../../patterns/batch-job/index';
import { timeout } from '../../toolkit/traits/timeout';
import { every } from '../../toolkit/traits/every';
import { pendingWhile } from '../../toolkit/outcomes';
import { BATCH_JOB } from '../kinds';
import type { JobMessages, PartBody } from '../messages';
import { batchJobParams } from './params';
import type { Run, SystemState, BatchJobState } from './state';

export type JobContext = Context<typeof batchJobParams, JobMessages>;

const PART = 'part';
const ASK = 'ask';
/** The interval of its questions for the number of servers, and its delay after a failure. */
const LOOK_MS = 1_000;
const AGAIN_US = US_PER_S / 2;

function createState(ctx: JobContext): BatchJobState {
  const system = (): SystemState => ({ servers: 0, isDue: false, run: null, done: null });
  return { systems: [ctx.params.to, ctx.params.alsoTo].filter((id) => id !== '').map(system) };
}

function targetOf({ params }: JobContext, system: number): string {
  return system === 0 ? params.to : params.alsoTo;
}

function askAll(ctx: JobContext, { systems }: BatchJobState): void {
  for (const system of systems.keys()) {
    ctx.call(targetOf(ctx, system), 'load', null, { policies: ASK, control: true, data: { system } });
  }
}

function look(ctx: JobContext, state: BatchJobState): void {
  if (state.systems.some(({ isDue }) => isDue)) askAll(ctx, state);
}

/** The data that comes back with the end of a part, or with the timer of its next attempt. */
type PartData = PartBody & {
  system: number;
};

function sendPart(ctx: JobContext, part: PartData): void {
  const { system, ...body } = part;
  ctx.call(targetOf(ctx, system), 'task', body, { policies: PART, data: { ...part } });
}

function onOutcome(ctx: JobContext, state: BatchJobState, end: Ended<JobMessages>): void {
  const data = end.data as PartData;
  const system = state.systems[data.system];
  if (end.type === 'load') {
    if (!isAnswered(end)) return;
    system.servers = end.answer.servers;
    if (system.isDue && system.servers > 0) begin(ctx, system, data.system);
  } else if (isGood(end.status)) endPart(ctx, system, data.system);
  else {
    ctx.count('partsRepeated');
    ctx.setTimer('again', AGAIN_US, { ...data });
  }
}

function begin(ctx: JobContext, system: SystemState, index: number): void {
  const { workSec, serialRatio, exchangeRatio } = ctx.params;
  const { servers } = system;
  const phases = phasesOf({ workMs: workSec * 1_000, serialRatio, exchangeRatio }, servers);
  system.isDue = false;
  system.run = { startedAtUs: ctx.nowUs, servers, phases, begun: 0, open: 0 };
  do beginPhase(ctx, system.run, index);
  while (ctx.params.skipsBarrier && system.run.begun < phases.length);
}

function beginPhase(ctx: JobContext, run: Run, system: number): void {
  const { parts, workMs } = run.phases[run.begun++];
  run.open += parts;
  for (let client = 0; client < parts; client++) {
    sendPart(ctx, { system, workMs, phase: run.begun, client, jobAtUs: run.startedAtUs });
  }
}

/** The barrier: the next phase begins when all parts of the last have been answered. */
function endPart(ctx: JobContext, system: SystemState, index: number): void {
  const { run } = system;
  if (run === null || --run.open > 0) return;
  if (run.begun < run.phases.length) {
    beginPhase(ctx, run, index);
    return;
  }
  const tookUs = ctx.nowUs - run.startedAtUs;
  const workMs = run.phases.reduce(
    (sum, phase) => (phase.name === 'exchange' ? sum : sum + phase.parts * phase.workMs),
    0,
  );
  const speedUp = (workMs * US_PER_MS) / tookUs;
  system.run = null;
  system.done = { servers: run.servers, tookUs, speedUp };
  const figures = FIGURES[index];
  ctx.count(figures.jobs);
  ctx.gauge(figures.speedUp, speedUp);
  ctx.log(
    `job done on ${targetOf(ctx, index)} in ${seconds(tookUs)}: ${times(speedUp)} as fast as one server`,
  );
}

export function seconds(us: number): string {
  return `${(us / US_PER_S).toFixed(1)} s`;
}

function times(speedUp: number): string {
  return `${speedUp.toFixed(2)} times`;
}

/** Names of the same figures for either system. */
const FIGURES = [
  { jobs: 'jobs', speedUp: 'speedUp' },
  { jobs: 'otherJobs', speedUp: 'otherSpeedUp' },
] as const;

function figuresOf(where: string): Record<'jobs' | 'speedUp', MetricSpec> {
  return {
    jobs: counter('jobs', `jobs done on the ${where} system`, 'more'),
    speedUp: gauge('×', `speed of the last job on the ${where} system, compared with one server`, 'more'),
  };
}

export function isBusy({ run, isDue }: SystemState): boolean {
  return isDue || run !== null;
}

export const kind = defineNode({
  kind: BATCH_JOB,
  title: 'Batch job',
  params: batchJobParams,
  metrics: {
    ...figuresOf('first'),
    otherJobs: figuresOf('second').jobs,
    otherSpeedUp: figuresOf('second').speedUp,
    partsRepeated: withHarm(counter('tasks', 'tasks retried', 'less'), {
      to: 'capacity',
      one: 'task had to be run again',
      many: 'tasks had to be run again',
    }),
  },
  traits: [
    timeout(PART, ({ partTimeoutSec }: JobContext['params']) => partTimeoutSec * 1_000),
    timeout(ASK, LOOK_MS),
    every('look', LOOK_MS, look, { setsFirst: true, isRoot: false }),
  ],
  state: createState,
  timers: {
    again: (ctx, _state, { data }) => {
      sendPart(ctx, data as PartData);
    },
  },
  onMessage: ignore,
  onOutcome,
  actions: {
    run: {
      title: 'Run the job',
      help: 'Divides the work among all servers and runs it.',
      refuse: ({ systems }: BatchJobState) => (systems.some(isBusy) ? 'The job is running already.' : null),
      outcome: ({ state }) => pendingWhile(state.systems.some(isBusy), 'the job has not finished'),
      run: (ctx: JobContext, state: BatchJobState) => {
        for (const system of state.systems) system.isDue = true;
        askAll(ctx, state);
        return null;
      },
    },
  },
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
});
