import { choice, int, onOff, real } from '../../../kernel/index';
import { compensates, placeParams, repeatParams } from '../ordering';

export const orchestratorParams = {
  ...placeParams,
  stepTimeoutMs: real({
    title: 'Step timeout',
    help: 'How long the orchestrator waits for a participant. If too short, slow responses count as failures; if too long, a crash delays its sagas.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 800,
    high: 'after a lost message, a saga would wait for a minute.',
    logScale: true,
  }),
  attempts: int({
    title: 'Max attempts',
    help: 'Maximum attempts at a step before the saga is compensated. If too few, short faults cancel orders; if too many, orders wait a long time.',
    unit: '',
    min: 1,
    max: 100,
    default: 4,
    high: 'customers would not wait for a hundred attempts.',
    logScale: true,
  }),
  ...repeatParams,
  logTimeMs: real({
    title: 'Log write time',
    help: 'Time to write a log entry to disk. The next step starts only after the entry is written.',
    unit: 'ms',
    min: 0,
    max: 10_000,
    default: 10,
    logScale: true,
    when: { param: 'memoryOnly', is: [false] },
  }),
  memoryOnly: onOff({
    title: 'No durable log',
    help: 'Sagas are stored in memory only. A crash loses all sagas in progress.',
    default: false,
    breaks: 'The progress of a saga is not stored on disk.',
    restarts: true,
  }),
  compensates,
  undoOrder: choice({
    title: 'Compensation order',
    help: 'In which order the steps are compensated.',
    options: [
      { value: 'reverse', title: 'in reverse order', help: 'the last step is undone first' },
      {
        value: 'inOrder',
        title: 'in the original order',
        help: 'a bug: later steps still depend on the first one',
      },
      { value: 'atOnce', title: 'all at once', help: 'a bug: the steps can be compensated in any order' },
    ],
    default: 'reverse',
  }),
  fireAndForget: onOff({
    title: 'Compensate without waiting',
    help: 'A compensation counts as done when it is sent. The orchestrator does not check whether it arrived.',
    default: false,
    breaks: 'A compensation that is lost is not retried.',
  }),
};
