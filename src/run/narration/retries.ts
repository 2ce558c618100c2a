/** Detects a retry storm: a component gets many more attempts than before, and than its callers get requests. */
import { cardOf } from '../../scenario/cards/cards';
import { unitOf } from '../../scenario/cards/palette';
import type { ModelNode } from '../../kernel/model';
import { US_PER_S } from '../../kernel/shared/time';
import { grouped } from '../../nodes/serving/phrases';
import { wiresOf } from '../../scenario/model/warnings/wiring';
import type { NarrationContext } from './context';
import { claim, event, node, say } from '../shared/narration-parts';
import type { NarrationPart, Statement } from './narration';

const RECENT_US = 5 * US_PER_S;
/** A rise by this factor, both in requests and in calls per request, is not noise. */
const AMPLIFICATION = 1.5;
const MIN_PER_SEC = 5;
/** For this long after a fault or its healing, the retries may be only those of requests that the fault has failed. */
const CATCH_UP_US = 3 * US_PER_S;

function mayRetry({ params, kind }: ModelNode): boolean {
  return params.retry === true || kind.narration?.retries === true;
}

/** The component, and its verb. */
function describeReceiver(
  { session }: NarrationContext,
  name: string,
  members: readonly ModelNode[],
): { who: NarrationPart[]; gets: string } {
  if (members.length === 1) return { who: [node(members[0].id)], gets: 'gets' };
  const card = cardOf(session.spec.scenario, name);
  return card && card.name !== name
    ? { who: say`the ${unitOf(card.part)[1]} of ${card.name}`, gets: 'get' }
    : { who: say`${name}`, gets: 'gets' };
}

/** Describes the component that retries load most, with its rate of attempts now and before; null when there is none. */
export function describeRetryStorm(context: NarrationContext): Statement | null {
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
      return isRetried && own.usual >= 1 ? [{ ...describeReceiver(context, name, to), ...own }] : [];
    },
  );
  const most = loads.sort((a, b) => b.now / b.usual - a.now / a.usual).at(0);
  if (!most || !context.ifDrawn(most.who)) return null;
  const [now, usual] = [most.now, most.usual].map((rate) => grouped(Math.round(rate)));
  const isCatchingUp = context.nowUs - (context.action.healedUs ?? context.startUs) < CATCH_UP_US;
  const cause = isCatchingUp ? 'retries add load' : 'a retry storm keeps the load high';
  const parts = say`${cause}: ${most.who} ${most.gets} ${now} attempts/s instead of ${usual}, on average over the last seconds`;
  const isNew = fromUs >= context.actionUs;
  // During the fault it is told as an event, which may stay when the fault ends.
  const storm =
    context.actionUs === context.startUs
      ? event(say`the retries grew into a storm`)
      : claim(say`a retry storm keeps the load on ${most.who} high`);
  const brief = !isCatchingUp ? [storm] : isNew ? [event(say`retries raised the load on ${most.who}`)] : [];
  return { rule: 'reaction', tone: 'warn', parts, brief };
}
