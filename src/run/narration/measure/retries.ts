/** Detects a retry storm: a component gets many more attempts than before, and than its callers get requests. */
import type { ModelNode } from '../../../kernel/model';
import { US_PER_S } from '../../../kernel/shared/time';
import { displayOf } from '../../../nodes/display/index';
import { wiresOf } from '../../../scenario/model/warnings/wiring';
import type { NarrationContext } from '../context';
import type { Fact } from '../facts';

const RECENT_US = 5 * US_PER_S;
/** A rise by this factor, both in requests and in calls per request, is not noise. */
const AMPLIFICATION = 1.5;
const MIN_PER_SEC = 5;
/** For this long after a fault or its healing, the retries may be only those of requests that the fault has failed. */
const CATCH_UP_US = 3 * US_PER_S;

function mayRetry({ params, kind }: ModelNode): boolean {
  return params.retry === true || displayOf(kind).narration?.retries === true;
}

/** The component that retries load most, with its rate of attempts now and before; null when there is none. */
export function measureRetryStorm(context: NarrationContext): Fact | null {
  const fromUs = Math.max(context.action.healedUs ?? context.startUs, context.nowUs - RECENT_US);
  if (context.nowUs - fromUs < US_PER_S) return null;
  const ratesOf = (nodes: readonly ModelNode[]): { now: number; usual: number } => {
    const names = [...new Set(nodes)].map(({ id }) => `${id}.requests.arrived`);
    const count = names.reduce((sum, name) => sum + context.count(name, fromUs), 0);
    const usual = names.reduce((sum, name) => sum + context.rate(name, context.baseline), 0);
    return { now: (count * US_PER_S) / (context.nowUs - fromUs), usual };
  };
  const wires = wiresOf(context.session.model).filter(({ from, to }) => !to.includes(from));
  const loads = [...new Set(wires.filter(({ from }) => mayRetry(from)).map(({ name }) => name))].flatMap(
    (name) => {
      const incoming = wires.filter((wire) => wire.name === name);
      const [{ to }] = incoming;
      const [own, callers] = [ratesOf(to), ratesOf(incoming.map(({ from }) => from).filter(mayRetry))];
      // A cold cache raises the calls too, but not above one for each request.
      const callsEach = Math.max(1, own.usual / Math.max(1, callers.usual));
      // More traffic from callers that never retry is no storm.
      const others = ratesOf(incoming.map(({ from }) => from).filter((one) => !mayRetry(one)));
      const attempts = own.now - Math.max(0, others.now - others.usual);
      const isRetried =
        attempts > Math.max(MIN_PER_SEC, AMPLIFICATION * own.usual, AMPLIFICATION * callsEach * callers.now);
      return isRetried && own.usual >= 1
        ? [{ receiver: to.length > 1 ? name : to[0].id, isGroup: to.length > 1, ...own }]
        : [];
    },
  );
  const most = loads.sort((a, b) => b.now / b.usual - a.now / a.usual).at(0);
  if (!most || (!most.isGroup && !context.visibility.isDrawn(most.receiver))) return null;
  const { receiver, isGroup, now: perSec, usual } = most;
  const isEarly = context.nowUs - (context.action.healedUs ?? context.startUs) < CATCH_UP_US;
  const outlastsFaults = !isEarly && context.action.healedUs !== null && context.action.alsoOpen.length === 0;
  return { kind: 'retryStorm', receiver, isGroup, perSec, usual, isEarly, outlastsFaults };
}
