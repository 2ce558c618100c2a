import { clockText } from '../../../patterns/scheduling/index';
import { withDisplay, type NodeSummary } from '../../display/index';
import { counted } from '../../wording/phrases';
import { busyMeter } from '../../toolkit/station';
import { JOBS } from '../jobs';
import type { JobStoreState } from './state';
import { kind, type StoreContext } from './index';

function summary({ durable }: JobStoreState, { workers }: StoreContext['params']): NodeSummary {
  const { missed, notes } = durable;
  return {
    headline: {
      value: notes.length,
      unit: 'jobs',
      help: 'jobs with their schedules, and their launch records',
    },
    chip: missed > 0 ? { text: `${counted(missed, 'run')} missed`, tone: 'calm' } : undefined,
    meters: [
      busyMeter(workers),
      { label: 'about to launch', text: String(notes.filter(({ isOpen }) => isOpen).length) },
    ],
  };
}

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary,
  inspect: ({ durable: { highest, notes } }: JobStoreState) => ({
    highestToken: highest,
    jobs: Object.fromEntries(
      notes
        .slice(0, JOBS.length)
        .map(({ job, through, isOpen }) => [
          job.name,
          `${isOpen ? 'about to launch' : 'processed up to'} ${clockText(through)}`,
        ]),
    ),
  }),
  narration: {
    missed: 'the leader cannot record a launch, so it launches nothing new',
  },
});
