/** Checks a narration's text against the run itself: its counters, nodes and marks. */
import { harmsOf } from '../../kernel/metrics/harm';
import type { Impact } from '../../kernel/metrics/harm';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { displayOf } from '../../nodes/display/index';
import { countOf } from '../../run/metrics/metrics-of';
import { signalsIn, signalsNow } from '../../run/metrics/signals';
import type { Session } from '../../run/session';
import { PLAIN_GRID, type SignalScope } from '../../scenario/lab/signals';

/** The run now, and the time of the action, or of the end of a fault, with which the text begins. */
export interface Observation {
  session: Session;
  scope: SignalScope;
  actionUs: number;
}

const STATUS_BY_VERB: Readonly<Record<string, string>> = {
  'time out': 'timedOut',
  'timed out': 'timedOut',
  rejected: 'rejected',
  dropped: 'dropped',
  lost: 'lost',
};

function growthOf({ session, actionUs }: Observation, metrics: readonly string[]): number {
  const { model, sim, playheadUs } = session;
  // What the action itself has counted has the time of the action.
  const fromUs = actionUs - US_PER_MS;
  return metrics.reduce(
    (sum, name) => sum + countOf(model, sim.world.metrics, name, fromUs, playheadUs + 1, playheadUs + 1),
    0,
  );
}

/** The requests of some clients, or else of all, that have ended with a status since the action. */
function errorsOf(seen: Observation, clients: readonly string[] | undefined, status?: string): number {
  const statuses = status === undefined ? ['timedOut', 'failed', 'rejected', 'dropped', 'lost'] : [status];
  const ids = seen.session.model.nodes
    .filter(
      ({ id, group, kind }) =>
        kind.isSource === true && (clients?.some((one) => [id, group].includes(one)) ?? true),
    )
    .map(({ id }) => id);
  return growthOf(
    seen,
    ids.flatMap((id) => statuses.map((one) => `${id}.requests.${one}`)),
  );
}

/** The counters and gauges that kinds have declared, each with its words. */
function declaredMetrics({
  model,
}: Session): { words: Pick<Impact, 'one' | 'many'>; name: string; isGauge: boolean }[] {
  return model.nodes.flatMap(({ id, kind }) =>
    [...harmsOf(kind), ...(displayOf(kind).narration?.events ?? [])].flatMap((words) =>
      [words.metric, words.plus ?? []].flat().flatMap((metric) => {
        const place = model.catalog.places.get(`${id}.${metric}`) ?? model.catalog.places.get(metric);
        return place ? { words, name: place.name, isGauge: place.type === 'gauge' } : [];
      }),
    ),
  );
}

/** Effects in one sentence that have not happened since the action, although the sentence does not say so. */
export function olderEffects(seen: Observation, sentence: string): string[] {
  if (
    /^Earlier, |[Bb]efore that|, not since| (since|during|during and after) (the|this|your) /.test(sentence)
  )
    return [];
  const { session, actionUs } = seen;
  const marks = session.marks.filter(({ atUs }) => atUs >= actionUs);
  const leader =
    /(\S+) (?:became the (?:leader|primary)|is (?:the )?(?:leader|primary) (?:now|after|again))/.exec(
      sentence,
    )?.[1];
  const kind = session.model.nodes.find(({ id }) => id === leader)?.kind;
  const mode = kind && displayOf(kind).narration?.leads?.mode;
  const verb =
    /^(?:[\d,]+ r|A r|Another r|More r|R)equests? (?:from .+? )?(?:began to |was |were )?(timed? out|fail(?:ed)?(?! about)|rejected|dropped|lost)\b/.exec(
      sentence,
    )?.[1];
  const counted = declaredMetrics(session).filter(({ words: { one, many } }) =>
    new RegExp(`(^|[\\d,]+ |^an? |^another |^more )(${one}|${many})\\b`, 'i').test(sentence),
  );
  const isCounted = counted.length > 0 && counted.every(({ isGauge }) => !isGauge);
  const problems: [boolean, string][] = [
    [
      mode !== undefined && !marks.some(({ node, moved }) => node === leader && moved?.change.to === mode),
      'no election',
    ],
    [
      verb !== undefined && !isCounted && errorsOf(seen, undefined, STATUS_BY_VERB[verb]) === 0,
      'no such error',
    ],
    [
      isCounted &&
        verb === undefined &&
        growthOf(
          seen,
          counted.map(({ name }) => name),
        ) === 0,
      'no such count',
    ],
    [
      sentence.includes('(see ') &&
        !/^[\d,]+ /.test(sentence) &&
        !marks.some(({ kind }) => kind === 'broken'),
      'no violation',
    ],
    [sentence.includes('ran out of memory') && !marks.some(({ life }) => life === 'ends'), 'no death'],
  ];
  return problems.flatMap(([isSo, problem]) => (isSo ? `${problem} since the action` : []));
}

/** What is false now in one sentence that is shown while the run plays. */
export function falseClaims(seen: Observation, sentence: string): string[] {
  const { session, scope } = seen;
  const { nodes, metrics } = session.sim.world;
  const named = /from (.+?) (?:has|succeed)/.exec(sentence)?.[1];
  const victims = named === undefined || /^\d/.test(named) ? scope.victims : named.split(/, | and /);
  const clients = { ...scope, waits: undefined, victims };
  const sinceAction = { fromUs: seen.actionUs, toUs: session.playheadUs + 1 };
  const nodeIn = (pattern: RegExp) => nodes.find(({ id }) => id === pattern.exec(sentence)?.[1]);
  const leads = (node?: (typeof nodes)[number]): boolean | undefined =>
    node && node.up && node.mode === displayOf(session.sim.kindOf(node)).narration?.leads?.mode;
  const gauges = declaredMetrics(session).filter(
    ({ words, isGauge }) =>
      isGauge && sentence.replace(' still', '').toLowerCase().startsWith(words.many.toLowerCase()),
  );
  const isZero = ({ name }: { name: string }): boolean =>
    !metrics.gauges[session.model.catalog.places.get(name)?.index ?? -1];
  const hasFailed = (): boolean =>
    signalsIn(session, clients, [{ ...sinceAction, fromUs: seen.actionUs + US_PER_S }])[0].errors > 0;
  const problems: [boolean, string][] = [
    [/^No request (from .+ )?has failed/.test(sentence) && hasFailed(), 'requests have failed'],
    [
      /^No request (from .+ )?succeeds/.test(sentence) &&
        signalsNow(session, clients, PLAIN_GRID).throughput > 0,
      'requests succeed',
    ],
    [
      /equests (from .+ )?succeed\b|has recovered/.test(sentence) &&
        signalsIn(session, clients, [sinceAction])[0].throughput === 0,
      'no request has succeeded since the action',
    ],
    [nodeIn(/(\S+) is (?:still )?down/)?.up === true, 'it runs'],
    [leads(nodeIn(/stale \w+ (\S+) has not stepped down/)) === false, 'it has stepped down'],
    [leads(nodeIn(/(\S+) is the (?:leader|primary), but cannot reach/)) === false, 'it does not lead'],
    [
      /^There is still no (leader|primary)/.test(sentence) && nodes.some((node) => leads(node)),
      'a node leads',
    ],
    [/ (are|wait|have) /.test(sentence) && gauges.length > 0 && gauges.every(isZero), 'the gauge is at 0'],
  ];
  return problems.flatMap(([isSo, problem]) => (isSo ? problem : []));
}

/** An all-clear must not stand in the place of a change of leader. */
export function hiddenEffects({ session, scope, actionUs }: Observation, text: string): string[] {
  if (!/No request (from [^.]+ )?(fails|has failed)|has recovered/.test(text)) return [];
  return session.sim.world.nodes
    .filter((node) => node.up && node.mode === displayOf(session.sim.kindOf(node)).narration?.leads?.mode)
    .filter(
      ({ id, index }) =>
        scope.shown?.some((name) => [id, session.model.nodes[index].group].includes(name)) ?? true,
    )
    .filter(({ id, mode }) =>
      session.marks.some(
        ({ node, atUs, moved }) => node === id && atUs >= actionUs && moved?.change.to === mode,
      ),
    )
    .flatMap(({ id }) => (text.includes(`${id} `) ? [] : `${id} has become the leader`));
}
