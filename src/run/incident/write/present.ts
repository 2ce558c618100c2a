/** The line on the present. It quotes the figures of the charts, and is never calm while anything hangs or piles up. */
import { worstFirst } from '../../../kernel/metrics/harm';
import { isFaultName, type LastingAction } from '../../../kernel/shared/input';
import { US_PER_MS } from '../../../kernel/shared/time';
import { displayOf } from '../../../nodes/display/index';
import { describeFate, userEntriesOf } from '../../../nodes/toolkit/user-entries';
import { grouped } from '../../../nodes/wording/phrases';
import { formatLatency, formatRatio } from '../../../scenario/text/signal-format';
import type { Signals } from '../../metrics/signals';
import { laggingReplicas } from '../../recovery/replicas';
import { exactForm, node, say, withLinks, type NarrationPart } from '../../shared/narration-parts';
import { countWords } from '../../shared/quantities';
import type { PresentFact, Tone } from '../log';
import { isHigh } from '../record/meter-reader';
import { isUnusual } from '../record/meters';
import { leaderNoun } from '../record/reactions';
import { slowThresholdUs } from '../record/recording';
import { isFailure } from '../record/tally';
import { countOf, groupedBy, isChartedFailure, ofType, type Incident } from './findings';
import { amountWords } from './harm-lines';
import { nodeList } from './wording';

/** A backlog of this size is told as soon as it is above anything in the baseline. */
const LARGE_BACKLOG = 20;

const NODE_STATES: Readonly<Partial<Record<LastingAction, string>>> = {
  isolate: 'isolated',
  pause: 'paused',
  slow: 'slow',
};

function fact(tone: Tone, parts: NarrationPart[]): PresentFact {
  return { tone, parts: exactForm(parts) };
}

/** The requests in flight that are older than any in the baseline. Those that began before the recording are. */
function countHanging({ session, recorder: { actual, setup } }: Incident): { count: number; overUs: number } {
  const { requests, baseline } = actual.counts;
  const overUs = slowThresholdUs(baseline.slowestUs.charted);
  const othersUs = Math.max(overUs, slowThresholdUs(baseline.slowestUs.others));
  const isWatched = (client: number): boolean => setup.roles[client] !== 'unrelated';
  let count = requests.counts.reduce((sum, open, client) => sum + (isWatched(client) ? open : 0), 0);
  for (const { client, startUs } of requests.byNumber.values()) {
    const limitUs = setup.roles[client] === 'charted' ? overUs : othersUs;
    if (isWatched(client) && session.playheadUs - startUs <= limitUs) count--;
  }
  return { count, overUs };
}

function requestFacts(incident: Incident, signals: Signals): PresentFact[] {
  const { session, recorder, findings } = incident;
  const { nodes, clips } = session.sim.world;
  const clients = nodes.filter(({ index, present }) => present && recorder.setup.roles[index] === 'charted');
  const { count, overUs } = countHanging(incident);
  const limit = formatLatency(overUs / US_PER_MS);
  const hanging =
    count > 0
      ? [fact('warn', say`${countWords(count, 'request has', 'requests have')} waited over ${limit}`)]
      : [];
  const isSilent = ({ up, pauses, index }: (typeof clients)[number]): boolean =>
    !up ||
    pauses > 0 ||
    clips.some((clip) => clip.action === 'spike' && clip.node === index && clip.value === 0);
  const recent = findings.filter(({ row }) => isFailure(row) && row.toUs >= signals.fromUs);
  const others = [...new Set(ofType(recent, 'requests').map(({ row }) => row.others))].filter(Boolean);
  const rest = [
    ...(signals.fallback > 0
      ? [fact('warn', say`${formatRatio(signals.fallback / signals.throughput)} of responses are fallbacks`)]
      : []),
    ...(others.length > 0 && signals.errors === 0
      ? [fact('warn', say`requests of ${nodeList(others)} fail`)]
      : []),
  ];
  if (clients.length === 0) return hanging;
  if (clients.every(isSilent)) return [fact('warn', say`no requests are sent`), ...hanging];
  if (signals.errors > 0)
    return [fact('bad', say`${formatRatio(signals.errorRate)} of requests fail`), ...rest];
  // The charts' figures end with the last whole window.
  if (recent.some(({ row }) => isChartedFailure(row)))
    return [fact('bad', say`requests have just failed`), ...hanging, ...rest];
  if (signals.throughput === 0)
    return [fact(count > 0 ? 'bad' : 'calm', say`no request completes`), ...hanging, ...rest];
  const whose = others.length > 0 ? say` of ${nodeList(clients.map(({ id }) => id))}` : '';
  return [...(count > 0 ? hanging : [fact('calm', say`no request${whose} fails`)]), ...rest];
}

/** A cluster without a leader, or with several. Nodes without a group compete with all of their kind. */
export function leadershipFacts({ session, visibility }: Incident): PresentFact[] {
  const { model, sim, marks } = session;
  const stateOf = (index: number): string | undefined =>
    displayOf(model.nodes[index].kind).narration?.leads?.mode;
  const members = sim.world.nodes.filter(
    ({ id, index, present }) => present && stateOf(index) && visibility.isDrawn(id),
  );
  return groupedBy(
    members,
    ({ kind, id, index }) => `${kind} ${model.nodes[index].group === id ? '' : model.nodes[index].group}`,
  ).flatMap((cluster) => {
    const state = stateOf(cluster[0].index) ?? '';
    const leaders = cluster.filter(({ up, mode }) => up && mode === state).map(({ id }) => id);
    const elections = marks.filter(
      ({ moved, node: id, event }) =>
        event <= sim.world.events && moved?.change.to === state && cluster.some((one) => one.id === id),
    );
    if (leaders.length === 0 && elections.length > 0)
      return fact('warn', say`there is no ${leaderNoun(state)}`);
    const newest = elections.at(-1);
    const isContested = leaders.length > 1 && newest && newest.atUs >= session.sim.edges[0].atUs;
    return isContested ? fact('warn', say`${nodeList(leaders)} each act as the ${leaderNoun(state)}`) : [];
  });
}

/** The worst level that is unusually high, and the worst permanent loss. */
function harmFacts({
  session,
  recorder: { setup, actual },
  periods,
  findings,
  visibility,
}: Incident): PresentFact[] {
  const { levels } = actual.counts;
  const values = periods.at(-1)?.tally.values ?? [];
  const harms = setup.meters
    .flatMap((meter, index) =>
      meter.harm.to ? { meter, index, harm: { ...meter.harm, to: meter.harm.to } } : [],
    )
    .sort((a, b) => worstFirst(a.harm, b.harm));
  const piles = harms
    .filter(({ meter, index, harm }) => {
      const isGrowing =
        harm.isBacklog === true && values[index] > Math.max(LARGE_BACKLOG, levels[index].usualPeak);
      return (
        meter.isLevel &&
        values[index] > 0 &&
        (isGrowing || isHigh(levels[index]) || isUnusual(meter, values[index], levels[index].usualPeak))
      );
    })
    .map(({ meter, index }) => fact('warn', withLinks(amountWords(meter, values[index]))));
  const losses = harms.flatMap(({ meter, harm }) => {
    const count = countOf(findings.filter(({ row }) => row.topic === meter.topic));
    return harm.stays && count > 0 ? fact('bad', withLinks(amountWords(meter, count))) : [];
  });
  const violations = ofType(findings, 'violation').length;
  const damage =
    losses.at(0) ??
    (violations > 0
      ? fact('bad', say`${countWords(violations, 'invariant was', 'invariants were')} violated`)
      : []);
  const lag = laggingReplicas(session.sim)
    .filter(({ id }) => visibility.isDrawn(id))
    .map(({ id, lacks }) => fact('warn', say`${node(id)} lacks ${lacks}`));
  return [[...piles, ...lag].slice(0, 1), damage].flat();
}

/** The user's write to a replicated log that is pending, or was decided since the latest action. */
function entryFacts({ session: { sim }, recorder, periods }: Incident): PresentFact[] {
  const sinceUs = recorder.actions[Math.max(0, periods.length - 1)].atUs;
  const entries = userEntriesOf(sim.world).filter((one) => one.fate === 'pending' || one.sinceUs >= sinceUs);
  const entry = ['overwritten', 'committed', 'pending']
    .flatMap((fate) => entries.findLast((one) => one.fate === fate) ?? [])
    .at(0);
  if (!entry) return [];
  const words = describeFate(entry, sim.world).replace(/\.$/, '').replace(/^Y/, 'y');
  return [fact(entry.fate === 'overwritten' ? 'warn' : 'calm', withLinks(words))];
}

function activeFaults({ session: { sim, refusals }, visibility }: Incident): PresentFact[] {
  const { nodes } = sim.world;
  const clips = sim.world.clips.filter(
    ({ id, action, node: index }) =>
      isFaultName(action) &&
      refusals.reasonFor(id) === undefined &&
      (index < 0 || (nodes[index].up && visibility.isRelated(nodes[index].id))),
  );
  const inState = (ids: readonly string[], state: string): NarrationPart[][] =>
    ids.length > 0
      ? [say`${nodeList([...new Set(ids)])} ${new Set(ids).size > 1 ? 'are' : 'is'} ${state}`]
      : [];
  const down = nodes.filter(({ present, up, id }) => present && !up && visibility.isRelated(id));
  const links = clips.filter(({ node: index, action }) => index < 0 && action !== 'partition').length;
  return [
    ...inState(
      down.map(({ id }) => id),
      'down',
    ),
    ...Object.entries(NODE_STATES).flatMap(([action, state]) =>
      inState(
        clips
          .filter((clip) => clip.action === action && (action !== 'slow' || Number(clip.value) > 1))
          .map(({ target }) => target),
        state,
      ),
    ),
    ...(clips.some(({ action }) => action === 'partition') ? [say`the network is partitioned`] : []),
    ...(links > 0 ? [say`${grouped(links)} link ${links > 1 ? 'faults are' : 'fault is'} active`] : []),
    ...(clips.some(({ action, value }) => action === 'spike' && Number(value) > 1)
      ? [say`the spike goes on`]
      : []),
  ].map((parts) => fact('calm', parts));
}

export function presentFacts(incident: Incident, signals: Signals): PresentFact[] {
  return [
    ...requestFacts(incident, signals),
    ...entryFacts(incident),
    ...leadershipFacts(incident),
    ...harmFacts(incident),
    ...activeFaults(incident),
  ];
}
