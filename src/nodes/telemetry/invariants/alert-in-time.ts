import { cohortsBetween, defineInvariant, stateOf, US_PER_MS, US_PER_S } from '../../../kernel/index';
import type { SeenWorld } from '../../../kernel/index';
import { addSample, burnOf, isBurning, type Series } from '../../../patterns/telemetry/index';
import { blames, blameTimes, createTrail, type Trail } from '../../toolkit/checks/trail';
import { METRICS_STORE } from '../kinds';
import { isAlerting, ruleOf, type StoreParams } from '../metrics-store/state';

interface Memo {
  /** The requests as clients have seen them end. */
  truth: Series;
  lookAtUs: number;
  /** Since when clients fail too often while no alert fires; Infinity when they do not. */
  unnoticedSinceUs: number;
  /** An alert has fired since clients began to fail too often. It may end before their last timeouts. */
  hasAlerted: boolean;
  broken: string;
  trail: Trail;
}

const LOOK_EVERY_US = US_PER_S / 2;
/** The time for an alert, besides two scrapes. */
const GRACE_US = 6 * US_PER_S;
/** Clients and services count at different moments, so the invariant leaves a margin. */
const MARGIN = 2;

export const invariant = defineInvariant<Memo>({
  id: 'alert-in-time',
  title: 'An outage fires an alert',
  explain:
    'When the real error rate of clients is at twice the burn rate threshold, an alert fires within 6 s and two scrapes.',
  on: ['timer'],
  init: () => ({
    truth: [],
    lookAtUs: 0,
    unnoticedSinceUs: Infinity,
    hasAlerted: false,
    trail: createTrail(),
  }),
  check: (memo, world) => {
    if (memo.broken === '' && world.nowUs >= memo.lookAtUs) look(memo, world);
  },
  blames,
  holds: () => 'No outage has gone without an alert.',
});

function look(memo: Memo, { nodes, metrics, nowUs }: SeenWorld): void {
  memo.lookAtUs = nowUs + LOOK_EVERY_US;
  const node = nodes.find(({ kind }) => kind === METRICS_STORE);
  if (!node) return;
  const params = node.params as StoreParams;
  const rule = { ...ruleOf(params), limit: MARGIN * params.burnLimit };
  const { answered, givenUp } = cohortsBetween(metrics, 0, Infinity);
  addSample(memo.truth, nowUs, { requests: answered + givenUp, errors: givenUp, buckets: [] }, rule.windowUs);
  const store = stateOf(node, METRICS_STORE);
  const isOutage = isBurning(burnOf([memo.truth], rule, nowUs), rule);
  memo.hasAlerted = isOutage && (memo.hasAlerted || (!!store && isAlerting(store)));
  const isUnnoticed = isOutage && !memo.hasAlerted;
  memo.unnoticedSinceUs = isUnnoticed ? Math.min(memo.unnoticedSinceUs, nowUs) : Infinity;
  const forUs = nowUs - memo.unnoticedSinceUs;
  if (forUs < GRACE_US + 2 * params.scrapeMs * US_PER_MS) return;
  memo.broken = `Clients have failed too often for ${(forUs / US_PER_S).toFixed(0)} s, and ${node.id} has fired no alert.`;
  blameTimes(memo.trail, memo.unnoticedSinceUs);
}
