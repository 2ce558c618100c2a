/** Why a target about data was missed: stale reads, lost writes, and work that was done never or too often. */
import { takesDown, type Input } from '../../kernel/shared/input';
import type { ModelNode } from '../../kernel/model';
import { counted } from '../../scenario/text/wording';
import { countIn, type Finished } from './figures';
import type { Target } from '../shared/types';

const ofKind = ({ model }: Finished, kind: string): ModelNode[] =>
  model.nodes.filter((node) => node.kind.kind === kind);

/** The group whose counter has grown most in the whole run, or undefined when none has. */
function mostOf(run: Finished, counter: string, nodes: readonly ModelNode[] = run.model.nodes) {
  const sumOf = (name: string): number =>
    nodes.reduce(
      (all, { id, group }) =>
        all + (group === name ? countIn(run, `${id}.${counter}`, [0, run.view.untilSec]) : 0),
      0,
    );
  return nodes
    .map(({ group }) => ({ group, sum: sumOf(group) }))
    .sort((a, b) => b.sum - a.sum)
    .find(({ sum }) => sum > 0);
}

function asked({ params }: ModelNode, op: 'read' | 'write'): number {
  const all = Number(params.replicas);
  return (
    { one: 1, quorum: Math.floor(all / 2) + 1, all }[String(params[`${op}Level`])] ??
    Number(params[`${op}Count`])
  );
}

export function whyStale(run: Finished): string | undefined {
  const store = ofKind(run, 'quorum-node').find(
    (node) => asked(node, 'read') + asked(node, 'write') <= Number(node.params.replicas),
  );
  if (store)
    return `A write waits for ${asked(store, 'write')} of the ${String(store.params.replicas)} replicas in ${store.group}, and a read for ${asked(store, 'read')}. So a read can miss the last write.`;
  const edges = ofKind(run, 'cache-level').filter((node) => mostOf(run, 'hits', [node]));
  const deaf = edges.find(({ params }) => params.onWrite === 'nothing');
  if (deaf) return `${deaf.group} keeps its stale entry after a write.`;
  const split = edges.find((node) => edges.some((one) => one !== node && one.group === node.group));
  if (split) return `A write passes one server of ${split.group}, and the others keep their stale entries.`;
  const late = mostOf(run, 'accepted', ofKind(run, 'queue')) ?? mostOf(run, 'published');
  const router = ofKind(run, 'replica-router').find(({ params }) => params.readsFrom !== 'primary');
  if (router) return `${router.group} reads from replicas, and they lag behind the primary.`;
  const cache = mostOf(run, 'hits');
  if (cache) return `${cache.group} serves entries that a write has not invalidated.`;
  return late && `Writes are acknowledged while they are still queued in ${late.group}.`;
}

export function whyLost(run: Finished): string | undefined {
  const copy = ofKind(run, 'replica').at(0);
  if (!copy) return undefined;
  const { waitsFor, fallsBackMs } = copy.params;
  const when =
    waitsFor === 'none'
      ? 'acknowledges a write before any replica has it'
      : fallsBackMs
        ? `stops waiting for its replicas after ${String(fallsBackMs)} ms`
        : 'does not wait for the replica that is promoted';
  return `The primary ${when}. So the new primary lacks the last writes.`;
}

export function whyRepeated(run: Finished): string | undefined {
  const topic = mostOf(run, 'published');
  if (topic && (mostOf(run, 'delivered')?.sum ?? 0) > topic.sum)
    return `${topic.group} delivers each message to all its subscribers, and each does the work.`;
  const [queue, caller] = [mostOf(run, 'redeliveries'), mostOf(run, 'retries')];
  if (queue && queue.sum >= (caller?.sum ?? 0))
    return `${queue.group} redelivers a message when its worker fails or takes too long: ${counted(queue.sum, 'time')} in this run.`;
  return (
    caller &&
    `${caller.group} retries calls that fail or take too long: ${counted(caller.sum, 'time')} in this run.`
  );
}

/** From so many waiting messages on, workers are behind. */
const BACKLOG = 5;

/** For work that a part should have done, and that has not got there. */
export function whyUndone(
  run: Finished,
  inputs: readonly Input[],
  { metric = '' }: Target,
): string | undefined {
  const { view, model } = run;
  const [queues, topics] = [ofKind(run, 'queue'), ofKind(run, 'broker')];
  const doers = model.nodes.filter(({ id, group }) => [id, group].includes(metric.split('.')[0]));
  if (doers.length > 0 && !mostOf(run, 'requests.arrived', doers))
    return `No request reaches ${doers[0].group}.`;
  const wiped = queues.find(
    ({ id, params }) =>
      params.memoryOnly && inputs.some(({ action, target }) => takesDown(action) && target === id),
  );
  if (wiped) return `${wiped.group} loses its messages when it stops: it keeps them only in memory.`;
  const [lost, dead] = [mostOf(run, 'losses', queues), mostOf(run, 'deaths', queues)];
  if (lost) return `${lost.group} delivers each message at most once, so it is lost when its worker fails.`;
  if (dead)
    return `${dead.group} gives up on ${counted(dead.sum, 'message')}, because all attempts of its workers fail.`;
  const dropped = mostOf(run, 'lost', topics);
  if (dropped) return `${dropped.group} loses messages that its subscribers do not consume in time.`;
  const behind = [...queues, ...topics].find(
    ({ id }) => view.mean(`${id}.waiting`, view.untilSec - 1, view.untilSec) >= BACKLOG,
  );
  return behind && `Messages are still queued in ${behind.group} at the end: its workers do not keep up.`;
}
