/**
 * The order in which a service stores a change and publishes its event. All plans except `outbox` write to two
 * systems.
 */

/** `store`: the database commits the change. `publish`: the broker accepts the event. */
type Step = 'store' | 'publish';

/** `outbox`: the event is stored with the change, and a relay publishes it. */
export type PlanName = 'outbox' | 'after' | 'before' | 'together';

/**
 * [OB8] The stages of a plan run one after the other, and the steps of a stage at the same time. After a crash the
 * rest of the plan is lost.
 */
export const plans: Readonly<Record<PlanName, readonly (readonly Step[])[]>> = {
  outbox: [['store']],
  after: [['store'], ['publish']],
  before: [['publish'], ['store']],
  together: [['store', 'publish']],
};
