/** Chooses rate, workers and timeouts with which a drawing answers its requests. It is arithmetic, and runs nothing. */
import type { Scenario } from '../../scenario/system/types';
import { cardOf, cardsOf, changed, type DrawnCard } from '../../scenario/cards/cards';
import { setParam } from '../edits';
import { specOf, valuesOf, withParams, type Kinds } from '../kinds';
import { callFacts, setCall } from '../link-settings';
import { drawnLinks, reached } from '../links';
import { loadsOf, type Load } from '../load';

/** Up to this load few requests wait. */
const BASELINE = 0.6;
const RATES = [60, 40, 30, 20, 15, 10, 5, 3, 2, 1, 0.5, 0.2, 0.1];
/** Below this rate a run shows little. So workers are added first, where the flowchart gives no count. */
const LIVELY = 10;
const LARGEST_SIZE = 4;
const TIMEOUTS = ['timeoutMs', 'downstreamTimeoutMs', 'visibilityTimeoutMs'];
/** So many workers more has a service for each call that it can do without, so that a dead part cannot hold all. */
const WAITING = 16;
/** So many a second pass a rate limiter behind a queue or a topic. */
const MESSAGES = 500;
const LONGEST_MS = 600_000;

const sourcesOf = (kinds: Kinds, scenario: Scenario): DrawnCard[] =>
  cardsOf(scenario).filter(({ front }) => specOf(kinds, front).isSource);

function atRate(kinds: Kinds, scenario: Scenario, rate: number): Scenario {
  const nodes = sourcesOf(kinds, scenario).flatMap((card) => card.nodes);
  return changed(scenario, nodes, (node) =>
    withParams(node, { ratePerSec: Math.min(rate, Number(valuesOf(kinds, node).ratePerSec)) }),
  );
}

/** Caches are empty when a run begins, so they count as switched off. */
function overloads(kinds: Kinds, scenario: Scenario): Load[] {
  const caches = scenario.nodes.filter(({ kind }) => kind.startsWith('cache'));
  const cold = changed(scenario, caches, (node) => withParams(node, { on: false }));
  return loadsOf(kinds, cold).filter(({ share }) => share > BASELINE);
}

/** A larger instance, since more of them would be redundancy that the flowchart does not have. */
function withWorkers(kinds: Kinds, scenario: Scenario, free: readonly string[]): Scenario {
  const full = overloads(kinds, scenario).filter(({ name }) => free.includes(name));
  return full.reduce((now, { name, share }) => {
    const size = Math.min(LARGEST_SIZE, Math.ceil(share / BASELINE));
    return changed(now, cardOf(now, name)?.nodes ?? [], (node) => {
      const { workers, cores } = valuesOf(kinds, node);
      return withParams(node, {
        workers: Math.min(1000, size * Number(workers)),
        cores: Math.min(64, size * Number(cores)),
      });
    });
  }, scenario);
}

/** How long a part and all behind it take for a request, without waiting, and the same for each part that it calls. */
function timesIn(kinds: Kinds, scenario: Scenario) {
  const links = drawnLinks(kinds, scenario);
  const known = new Map<string, number>();
  const behind = (name: string): number[] =>
    links.filter(({ from, type }) => from === name && type !== 'members').map(({ to }) => timeOf(to));
  const timeOf = (name: string): number => {
    const card = cardOf(scenario, name);
    if (!card || known.has(name) || specOf(kinds, card.front).takes === 'events') return known.get(name) ?? 0;
    const { serviceTimeMs = 0, writeTimeMs = 0 }: Record<string, unknown> = valuesOf(kinds, card.members[0]);
    known.set(name, 0);
    const calls = behind(name);
    const callsMs = card.front.operations ? Math.max(0, ...calls) : calls.reduce((a, b) => a + b, 0);
    known.set(name, 2 + Math.max(Number(serviceTimeMs), Number(writeTimeMs)) + callsMs);
    return timeOf(name);
  };
  return { timeOf, behind };
}

/** A dead part that is not needed must not use up its caller. So these calls end soon, and have workers of their own. */
function withRoomToWait(kinds: Kinds, scenario: Scenario): Scenario {
  const { timeOf } = timesIn(kinds, scenario);
  return drawnLinks(kinds, scenario).reduce((now, link) => {
    const facts = callFacts(kinds, now, link);
    if (facts?.optional !== 'any' || !facts.settings.optional) return now;
    const timeoutMs = Math.min(LONGEST_MS, 200 + 4 * timeOf(link.to));
    const edit = setCall(kinds, now, link, { timeoutMs, connections: WAITING });
    if (!edit.ok) return now;
    return changed(edit.value, cardOf(now, link.from)?.nodes ?? [], (node) => {
      const { workers, cores } = valuesOf(kinds, node);
      // The cores keep its own work as limited as it was.
      return withParams(node, {
        workers: Math.min(1000, Number(workers) + WAITING),
        cores: Number(cores) || Math.min(64, Number(workers)),
      });
    });
  }, scenario);
}

/** A caller waits three times as long as its slowest callee takes. */
function withPatience(kinds: Kinds, scenario: Scenario): Scenario {
  const { behind } = timesIn(kinds, scenario);
  return cardsOf(scenario).reduce((before, { name, front }) => {
    const ms = Math.min(LONGEST_MS, Math.ceil((3 * Math.max(0, ...behind(name)) + 400) / 500) * 500);
    const short = TIMEOUTS.filter((param) => ms > 1000 && Number(valuesOf(kinds, front)[param]) < ms);
    return short.reduce((now, param) => {
      const edit = setParam(kinds, now, name, param, ms);
      return edit.ok ? edit.value : now;
    }, before);
  }, scenario);
}

/** A limit for each client is too low for messages, which all count as one client. */
function withRoomForMessages(kinds: Kinds, scenario: Scenario): Scenario {
  const brokers = cardsOf(scenario).filter(({ front }) => specOf(kinds, front).takes === 'events');
  const behind = reached(
    drawnLinks(kinds, scenario),
    brokers.map(({ name }) => name),
  );
  const limiters = cardsOf(scenario).filter(({ name, part }) => part?.id === 'limiter' && behind.has(name));
  return limiters.reduce(
    (now, { nodes }) =>
      changed(now, nodes, (node) => withParams(node, { limiterLimit: MESSAGES, limiterBurst: MESSAGES })),
    scenario,
  );
}

/** @param free the services that may get more workers */
export function madeHealthy(
  kinds: Kinds,
  drawn: Scenario,
  free: readonly string[],
): { scenario: Scenario; says: string[] } {
  const open = withRoomForMessages(kinds, drawn);
  const roomy = withRoomToWait(kinds, open);
  let [sized, limit, isEnlarged] = [roomy, '', false];
  for (const rate of RATES) {
    sized = atRate(kinds, sized, rate);
    const larger = rate === LIVELY ? withWorkers(kinds, sized, free) : sized;
    isEnlarged ||= larger !== sized;
    sized = larger;
    const full = overloads(kinds, sized).at(0);
    if (!full) break;
    limit = full.name;
  }
  const scenario = withPatience(kinds, sized);
  const rates = sourcesOf(kinds, scenario).map(
    ({ name, front, count }) => `${count * Number(valuesOf(kinds, front).ratePerSec)} from ${name}`,
  );
  const full = overloads(kinds, scenario).at(0)?.name;
  const why = full
    ? `Even that is too much for ${full}.`
    : limit && `With more, requests would queue at ${limit}.`;
  const says = [
    rates.length > 0 ? `Load in req/s: ${rates.join(', ')}. ${why}`.trim() : '',
    open === drawn ? '' : `A rate limiter behind a queue or a topic allows ${MESSAGES} req/s.`,
    roomy === open ? '' : 'A service has more workers where it makes an optional call.',
    isEnlarged ? 'A service has more workers where the usual number would be too few.' : '',
    scenario === sized ? '' : 'Timeouts are longer than usual where a request passes many components.',
  ];
  return { scenario, says: says.filter(Boolean) };
}
