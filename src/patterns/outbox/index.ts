/**
 * The transactional outbox: publishes changes without a dual write to database and broker. Rules [OB1] … in `SPEC.md`.
 */
export { commit, createOutboxStore, numberEvent, readLog, readTable, tickOff } from './store';
export type { Change, OutboxRow, OutboxStore, Ticks } from './store';
export { createReading, forgetUpTo, ticksOfLog, ticksOfTable } from './relay';
export type { Reading } from './relay';
export { markSeen, takeEffect } from './inbox';
export { plans } from './plans';
export type { PlanName } from './plans';
