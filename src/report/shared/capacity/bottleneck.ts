/** Finds the bottleneck of a run under load, and explains why it may saturate below its theoretical capacity. */
import { counted } from '../../../scenario/text/wording';
import { IMPACT_THRESHOLD, type TrialComparison } from '../comparing';
import type { Backlog, Part, NodeLoad, TrialResult } from '../jobs';
import { formatPercentRange } from '../report-words';

interface Bottleneck {
  name: string;
  why: string | null;
}

/** Below this utilisation, a component has not reached its theoretical capacity. */
const HIGH_UTILISATION = 0.9;
/** If utilisation was this much higher in the first seconds, the component has been relieved since. */
const INITIAL_EXCESS = 0.1;
/** A component whose queue is non-empty for this share of the time also holds up the workers of its callers. */
const BLOCKING_QUEUE_SHARE = 0.15;
/** A queue that is non-empty for this share of the time does not drain. */
const NEVER_DRAINS_SHARE = 0.95;

const componentOfNode = (components: readonly Part[], id: string): Part | undefined =>
  components.find(({ nodes }) => nodes.includes(id));

const deepestOf = (components: readonly Part[]): Part | undefined =>
  components.toSorted((a, b) => a.calls.length - b.calls.length).at(0);

/** Whether requests queue or are rejected anywhere, in which case a lower load may help. */
export const showsOverload = ({ nodeLoads }: TrialResult): boolean =>
  nodeLoads.some(({ queued, refused }) => queued >= 0.5 || refused > IMPACT_THRESHOLD / 2);

/** In a short run, filling the workers takes more time than `NEVER_DRAINS_SHARE` allows, so the end counts too. */
const neverDrains = ({ queued, queuedAtEnd }: NodeLoad): boolean =>
  queued > NEVER_DRAINS_SHARE || (queued > 0 && queuedAtEnd > 0.5);

/**
 * The nodes that are saturated in this run but not in the baseline. A component that few requests need, such as the
 * primary for writes, can be saturated while nearly all requests succeed.
 */
export const saturatedNodes = ({ tried, baseline }: TrialComparison): NodeLoad[] =>
  tried.nodeLoads.filter((one, index) => {
    const baselineLoad = baseline.nodeLoads[index];
    return (
      one.refused - baselineLoad.refused > IMPACT_THRESHOLD ||
      (neverDrains(one) && !neverDrains(baselineLoad))
    );
  });

export function findBottleneck(compared: TrialComparison, components: readonly Part[]): Bottleneck | null {
  const { backlog, nodeLoads } = compared.tried;
  const silentlySaturated = compared.added > IMPACT_THRESHOLD ? [] : saturatedNodes(compared);
  const part = backlog
    ? backlogBottleneck(backlog, nodeLoads, components)
    : (deepestOf(silentlySaturated.flatMap(({ node }) => componentOfNode(components, node) ?? [])) ??
      requestBottleneck(compared, components));
  if (!part) return null;
  const { name } = part;
  const ofTopic =
    backlog && part.nodes.includes(backlog.consumer)
      ? explainTopicLimits(backlog, part, nodeLoads, components)
      : '';
  return { name, why: ofTopic || explainEarlySaturation(part, nodeLoads, components) };
}

/** How a topic keeps the workers of its consumer from being used in full. Empty when it does not. */
function explainTopicLimits(
  { consumer, window, partitions }: Backlog,
  { nodes, members }: Part,
  nodeLoads: readonly NodeLoad[],
  components: readonly Part[],
): string {
  const nameOf = (id: string): string => componentOfNode(components, id)?.name ?? id;
  const busy = nodeLoads.find(({ node }) => node === consumer)?.busy ?? 1;
  const isUneven = nodeLoads.some((one) => nodes.includes(one.node) && one.busy < HIGH_UTILISATION * busy);
  const sentences = [
    window &&
      busy < HIGH_UTILISATION &&
      `${nameOf(window.topic)} sends it only ${window.size} messages at a time, so some of its workers are idle.`,
    partitions &&
      partitions.count < members &&
      `${nameOf(partitions.topic)} has ${counted(partitions.count, 'partition')}, so only ${partitions.count} of its ${members} instances get messages.`,
    partitions &&
      partitions.count >= members &&
      isUneven &&
      `The ${partitions.count} partitions of ${nameOf(partitions.topic)} load its instances unevenly, and the busiest sets the capacity.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

/** The bottleneck behind a backlog: the consumers, unless they call a component that is saturated or rejects them. */
function backlogBottleneck(
  { consumer }: Backlog,
  nodeLoads: readonly NodeLoad[],
  components: readonly Part[],
): Part | undefined {
  const consumers = componentOfNode(components, consumer);
  const saturated = nodeLoads
    .flatMap(({ node, busy, refused }) =>
      busy >= HIGH_UTILISATION || refused > IMPACT_THRESHOLD / 2
        ? (componentOfNode(components, node) ?? [])
        : [],
    )
    .filter(({ name }) => consumers?.calls.includes(name));
  return deepestOf(saturated) ?? consumers;
}

/** Saturation propagates to callers, so the bottleneck is the deepest component with the clearest symptom. */
function requestBottleneck(
  { tried: { nodeLoads }, baseline, run }: TrialComparison,
  components: readonly Part[],
): Part | undefined {
  const depthOf = (one: NodeLoad): number => componentOfNode(components, one.node)?.depth ?? 0;
  const addedLatency = (one: NodeLoad, index: number): number =>
    one.residenceUs - baseline.nodeLoads[index].residenceUs;
  const maxOverNodes = (read: (one: NodeLoad, index: number) => number): number =>
    Math.max(...nodeLoads.map((one, index) => (depthOf(one) > 0 ? read(one, index) : 0)));
  const [maxQueued, maxAddedLatency] = [maxOverNodes(({ queued }) => queued), maxOverNodes(addedLatency)];
  const rejectionThreshold = Math.min(IMPACT_THRESHOLD, run.share) / 2;
  const symptoms: ((one: NodeLoad, index: number) => boolean)[] = [
    ({ queued }) => queued >= Math.max(0.5, 0.85 * maxQueued),
    ({ refused }, index) => refused - baseline.nodeLoads[index].refused > rejectionThreshold,
    (one, index) => addedLatency(one, index) > Math.max(one.residenceUs / 4, maxAddedLatency / 2),
    ({ refused }) => refused > rejectionThreshold,
  ];
  for (const symptom of symptoms) {
    const found = nodeLoads.filter((one, index) => depthOf(one) > 0 && symptom(one, index));
    found.sort((a, b) => depthOf(b) - depthOf(a) || b.queued - a.queued);
    if (found.length > 0) return componentOfNode(components, found[0].node);
  }
  return undefined;
}

function explainEarlySaturation(
  { name, nodes, calls, hasPrimary }: Part,
  nodeLoads: readonly NodeLoad[],
  components: readonly Part[],
): string | null {
  const busyNodes = nodeLoads.filter(({ node, busy }) => nodes.includes(node) && busy > 0);
  if (busyNodes.length === 0) return null;
  const blockingCallee = nodeLoads
    .filter(
      ({ node, queued }) =>
        queued >= BLOCKING_QUEUE_SHARE && calls.includes(componentOfNode(components, node)?.name ?? ''),
    )
    .sort((a, b) => b.queued - a.queued)
    .at(0);
  if (blockingCallee)
    return `The workers of ${name} are held longer than usual, because their calls queue at ${componentOfNode(components, blockingCallee.node)?.name ?? ''}.`;
  const busy = busyNodes.reduce((sum, one) => sum + one.busy, 0) / busyNodes.length;
  const maxBusy = Math.max(...busyNodes.map((one) => one.busy));
  // A primary and its replicas do different work, so their mean utilisation means nothing.
  if ((hasPrimary ? maxBusy : busy) >= HIGH_UTILISATION) return null;
  if (maxBusy >= HIGH_UTILISATION) return `The instances of ${name} do not share the load evenly.`;
  const initiallyBusy = busyNodes.filter(({ busyAtFirst }) => busyAtFirst > 0);
  if (
    initiallyBusy.length > 0 &&
    initiallyBusy.every(({ busyAtFirst }) => busyAtFirst >= Math.max(HIGH_UTILISATION, busy + INITIAL_EXCESS))
  )
    return 'It is saturated only at first, until caches are warm or more servers have started.';
  return `On average ${name} is only ${formatPercentRange(hasPrimary ? maxBusy : busy)} utilised then: requests arrive in bursts, and some queue too long.`;
}
