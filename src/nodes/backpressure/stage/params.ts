import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { stationParams } from '../../toolkit/params/station';

const { workers, serviceTimeMs, serviceShape, serviceCv } = stationParams;
const credits = { param: 'policy', is: ['credits'] };
const bounded = { param: 'policy', is: ['block', 'dropNewest', 'dropOldest', 'shed', 'credits'] };

export const stageParams = {
  downstream: ref({
    title: 'Next stage',
    help: 'The stage that receives the processed items. Without a next stage, this stage is the last one.',
    restarts: true,
  }),
  policy: choice({
    title: 'Overflow strategy',
    help: 'What happens to an item that arrives when the buffer is full.',
    options: [
      { value: 'block', title: 'block', help: 'the item waits, and its sender waits too' },
      { value: 'dropNewest', title: 'drop newest', help: 'the new item is lost; its sender is not told' },
      { value: 'dropOldest', title: 'drop oldest', help: 'the oldest item in the buffer is lost' },
      { value: 'shed', title: 'shed load', help: 'the item is rejected, and its sender is told' },
      {
        value: 'credits',
        title: 'credit-based',
        help: 'only requested items arrive; clients that do not support credits are rejected',
      },
      {
        value: 'unbounded',
        title: 'unbounded',
        help: 'the buffer has no limit: items wait and fill the memory',
      },
    ],
    default: 'block',
  }),
  bound: int({
    title: 'Buffer size',
    help: 'Number of items that can be queued.',
    unit: 'items',
    min: 0,
    max: 1_000_000,
    default: 10,
    high: 'a million queued items fill the memory.',
    logScale: true,
    when: bounded,
    advice: [
      {
        above: 1000,
        says: 'A longer buffer does not make the stage faster: each slot adds a service time of waiting.',
      },
      {
        is: [0],
        says: 'Without a buffer, each worker waits for the next item, and each sender waits for a free worker.',
      },
    ],
  }),
  batch: int({
    title: 'Minimum request batch',
    help: 'Number of slots that must be free before the stage requests more items.',
    unit: 'items',
    min: 1,
    max: 1_000_000,
    default: 1,
    logScale: true,
    when: credits,
    atMost: {
      param: 'bound',
      why: 'so many slots are never free, and the stage would never request an item',
    },
  }),
  relaysRejections: onOff({
    title: 'Relay rejections',
    help: 'The stage responds only when the next stage has, so a rejection further on reaches the client. Otherwise it acknowledges at once, and discards what is rejected later.',
    default: true,
    when: { param: 'policy', is: ['shed'] },
  }),
  forgetsRequested: onOff({
    title: 'Forget earlier requests',
    help: 'Each request counts all free slots, even those that requested items will take.',
    default: false,
    breaks: 'the stage requests more items than it has slots',
    when: credits,
  }),
  ignoresDemand: onOff({
    title: 'Ignore demand',
    help: 'The stage sends items that the next stage has not requested.',
    default: false,
    breaks: 'a stage sends more items than were requested',
  }),
  workers: { ...workers, help: 'Items processed at the same time.' },
  serviceTimeMs: { ...serviceTimeMs, help: 'Mean time a worker needs for one item.' },
  serviceShape,
  serviceCv,
  itemKb: real({
    title: 'Item size',
    help: 'Memory that an item uses from its arrival until it is passed on.',
    unit: 'kB',
    min: 0,
    max: 1_000_000,
    default: 100,
    high: 'an item of more than 1 GB does not fit in a stage.',
    logScale: true,
  }),
  memoryMb: real({
    title: 'Memory',
    help: 'When the stage needs more memory, its process crashes and loses all its items.',
    unit: 'MB',
    min: 0.001,
    max: 1_000_000,
    default: 64,
    low: 'no item would fit in the memory.',
    logScale: true,
    restarts: true,
    advice: [
      {
        above: 10_000,
        when: { param: 'policy', is: ['unbounded'] },
        says: 'More memory delays the crash, but until then items wait longer.',
      },
    ],
  }),
  startMs: real({
    title: 'Restart time',
    help: 'Time until a crashed process runs again.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 2000,
    logScale: true,
  }),
  answerTimeoutMs: real({
    title: 'Resend timeout',
    help: 'Time to wait for an acknowledgement before the item is sent again. A repeated item is processed only once.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 2000,
    low: 'most items would be sent several times.',
    high: 'one lost message would block its worker for ten minutes.',
    logScale: true,
  }),
};
