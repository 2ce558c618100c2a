/** Measures all facts that hold at the playhead, whether they will be told or not. */
import { US_PER_S } from '../../../kernel/shared/time';
import { say } from '../../shared/narration-parts';
import type { NarrationContext } from '../context';
import type { Fact, RequestFact } from '../facts';
import { TROUBLE } from '../ranking';
import { isSpike } from '../spike';
import { measureCause, measureWait } from './cause';
import { hasAnyDamage, measureDamage } from './damage';
import { measureHarm } from './harm';
import { askCustomAction, askDowntime, askMissedWork, askNodes } from './kinds';
import { measureUnneeded, whyHarmless } from './harmless';
import { measureLeadership } from './leadership';
import {
  measureOutOfMemory,
  measureProtocolEvent,
  measureTransition,
  measureUnreached,
  measureUserEntry,
} from './reactions';
import { measureRemainder } from './recovery';
import {
  wereDegraded,
  measurePastSilence,
  measureRequests,
  measureSilentClients,
  measureSpikeLoad,
} from './requests';
import { measureRetryStorm } from './retries';

/** For this long after a healing, the charts' window still shows the fault. */
const CHART_LAG_US = US_PER_S;

type Found = Fact | null | undefined | false;

const found = (facts: readonly Found[]): Fact[] => facts.filter((fact): fact is Fact => Boolean(fact));

/** Whether all faults have ended. A spike ends by itself, perhaps before the user has read what it did. */
export function isOver({ action: { input, healedUs, alsoOpen }, sinceUs }: NarrationContext): boolean {
  return healedUs !== null && alsoOpen.length === 0 && !(isSpike(input) && sinceUs < CHART_LAG_US);
}

export function measureFacts(context: NarrationContext): Fact[] {
  const [damage, leadership] = [measureDamage(context), measureLeadership(context)];
  const [requests, others] = measureRequests(context);
  const always = [damage, measureUserEntry(context), measureProtocolEvent(context)];
  const cause = (): Fact | null => measureCause(context, requests, others);
  if (!isOver(context))
    return found([
      ...always,
      leadership,
      others,
      ...duringFault(context, requests, cause(), damage !== null, leadership),
    ]);
  const whyStillLosing = damage?.kind === 'loss' && damage.isNew && measureWait(context, null);
  if (context.sinceUs < CHART_LAG_US) {
    const count: Found = requests.requests.errors !== null && {
      kind: 'errorCount',
      requests: requests.requests,
    };
    return found([...always, leadership, count, count ? measureCause(context, count) : whyStillLosing]);
  }
  const harm = measureHarm(context);
  const isTroubled = others !== undefined || TROUBLE.includes(requests.kind);
  const afterwards = isTroubled
    ? [
        requests,
        others,
        cause(),
        leadership,
        measureRetryStorm(context),
        measureTransition(context),
        harm?.kind === 'harm' && harm,
      ]
    : judgeRecovery(context, requests, leadership, harm);
  return found([
    ...always,
    measureSpikeLoad(context, requests),
    measurePastSilence(context),
    ...afterwards,
    !isTroubled && whyStillLosing,
  ]);
}

/** What the faults have done, once they are over. A text that tells only how the recovery goes leaves that out. */
export function measureLingering(context: NarrationContext): Fact[] {
  return isOver(context) ? found([...measureRequests(context), measureHarm(context)]) : [];
}

/** A sent request is no fault, but it can leave damage. */
export function measureAftermath(context: NarrationContext): Fact[] {
  const harm = measureHarm(context);
  return found([measureDamage(context), harm, harm?.kind === 'harm' && measureWait(context, harm)]);
}

function duringFault(
  context: NarrationContext,
  requests: RequestFact,
  cause: Fact | null,
  hasDamage: boolean,
  leadership: Fact | null,
): Found[] {
  const harm = measureHarm(context);
  // The cause of the requests has its own wait, if there is one.
  const wait = cause ? null : measureWait(context, harm);
  const isCalm = requests.kind === 'noErrors';
  const harmless = isCalm && !wait ? whyHarmless(context) : null;
  const reason = leadership?.kind === 'leaderless' ? say`requests do not need the leader` : harmless;
  return [
    isCalm ? { ...requests, reason } : requests,
    cause,
    harm && { ...harm, succeeds: isCalm && harm.kind === 'harm' && !hasDamage },
    wait,
    measureOutOfMemory(context),
    measureSilentClients(context),
    measureSpikeLoad(context, requests),
    measureRetryStorm(context),
    measureTransition(context),
    isCalm && reason === null && measureUnreached(context),
    askCustomAction(context),
    askDowntime(context, 'downtime'),
    askMissedWork(context),
    askNodes(context, 'risk') ??
      (!isCalm && requests.kind !== 'tooEarly' && measureUnneeded(context, requests.requests)),
    // Explanations are in the present tense, and most of them explain errors. Only a wait knows of several faults.
    (requests.kind !== 'errorsStopped' || hasDamage) &&
      (context.isSingleFault || (!wait && cause?.kind !== 'wait')) &&
      askNodes(context, 'explanation'),
  ];
}

/** An all-clear needs evidence: requests succeed, no harm goes on, no work waits, and nothing was lost. */
function judgeRecovery(
  context: NarrationContext,
  requests: RequestFact,
  leadership: Fact | null,
  harm: Fact | null,
): Found[] {
  const settled = leadership?.kind === 'newLeader' && leadership;
  const remainder = measureRemainder(context, leadership, harm);
  if (remainder) {
    const { nodes, metrics } = { nodes: [], metrics: [], ...remainder };
    return [
      settled,
      { kind: 'unfinished', remainder, nodes, metrics },
      requests.kind === 'errorsStopped' && requests,
      remainder.kind === 'harm' && measureWait(context, remainder),
    ];
  }
  if (requests.kind !== 'noErrors' && requests.kind !== 'errorsStopped') return [settled, requests, harm];
  if (hasAnyDamage(context))
    return [settled, requests.kind === 'noErrors' ? { ...requests, kind: 'succeeding' } : requests];
  const comeback = askDowntime(context, 'comeback');
  const hasSuffered =
    [requests.requests.errors, settled, harm, comeback].some(Boolean) ||
    wereDegraded(context, requests.requests);
  return [
    settled,
    { kind: 'recovered', hasSuffered },
    requests,
    requests.kind === 'errorsStopped' && measureCause(context, requests),
    comeback,
    requests.kind === 'noErrors' && harm,
  ];
}
