import type { Message } from '../../../kernel/index';
import type { PlanName } from '../../../patterns/outbox/index';

/** A requested change. */
export type Task = {
  /** Key of the change: the number of its request. */
  key: number;
  message: Message;
  arrivedAtUs: number;
  plan: PlanName;
  stage: number;
  /** Number of open steps of the stage. The other fields tell whether steps have succeeded or failed. */
  open: number;
  good: number;
  bad: number;
};

export type PublishingState = {
  /** Tasks by a number of their own, because the same request may arrive twice. */
  hand: Map<number, Task>;
  lastTask: number;
  note: string;
};
