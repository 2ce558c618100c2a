import { US_PER_S } from '../../../kernel/index';
import { bestServers, speedUp as lawOf } from '../../../patterns/batch-job/index';
import { withDisplay, type NodeSummary } from '../../display/index';
import type { SystemState, BatchJobState } from './state';
import { kind, type JobContext, isBusy, seconds } from './index';

function summary({ systems }: BatchJobState, params: JobContext['params']): NodeSummary {
  const { done = null, servers = 0 } = systems.at(0) ?? {};
  const targets = [params.to, params.alsoTo];
  const isRunning = systems.some(isBusy);
  return {
    headline:
      done === null
        ? { value: '–', unit: isRunning ? 'in progress' : 'not run yet', help: 'speed-up of the last job' }
        : { value: done.speedUp.toFixed(2), unit: '×', help: 'speed compared with one server' },
    chip: isRunning ? { text: 'runs', tone: 'good' } : undefined,
    meters: [
      ...systems.map((system, index) => ({
        label: targets[index],
        text: progressOf(system),
      })),
      ...(servers > 0 ? [{ label: 'Amdahl limit', text: lawOf(servers, params).toFixed(2), unit: '×' }] : []),
    ],
  };
}

/** The state of a job, in a word or two. */
function progressOf({ run, done, isDue }: SystemState): string {
  if (run !== null) return `${run.phases[run.begun - 1].name} ${run.begun}/${run.phases.length}`;
  if (isDue) return 'requested';
  return done === null ? 'idle' : seconds(done.tookUs);
}

export const displayed = withDisplay(kind, {
  glyph: 'service',
  summary,
  inspect: ({ systems }: BatchJobState, params) => ({
    fastestWith:
      params.exchangeRatio > 0 ? `${bestServers(params).toFixed(1)} servers` : 'as many as there are',
    systems: systems.map(({ servers, run, done }, index) => ({
      on: index === 0 ? params.to : params.alsoTo,
      servers,
      phase: run === null ? 'none' : run.phases[run.begun - 1].name,
      partsOpen: run?.open ?? 0,
      ...(done === null ? {} : { lastSec: done.tookUs / US_PER_S, lastServers: done.servers }),
    })),
  }),
  narration: { neededOnly: 'for its own job' },
  steps: {
    events: { look: '{me} polls the systems for their load', again: '{me} retries a task of its job' },
  },
});
