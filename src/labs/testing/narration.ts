/** Laws of the narration: what it says must be what the counters and the cards show. */
import { cohortsBetween } from '../../kernel/request-cohorts';
import { US_PER_S } from '../../kernel/time';
import { viewOfSummary } from '../../run/cards/summaries';
import { chartedErrors } from '../../run/narration/testing/figures';
import { countOf } from '../../run/metrics/metrics-of';
import type { Session } from '../../run/session';
import { textOf } from '../../run/narration/parts';
import type { Narration } from '../../run/narration/narration';

/** Rules that say that nothing follows, or not yet. */
export const DENIALS = ['early', 'none', 'needless', 'unaffected'];

/** A count of one before a plural, a count of nothing, and what is left of a wrong template. */
const BAD_WORDS =
  /(?<![\w.,#:-]|(?:[Kk]ey|[Tt]erm|[Ss]aga|[Oo]rder|[Rr]equest|[Ee]ntry|[Ss]lot|[Ee]poch|[Vv]iew|of|[Vv]ersion) )1 (?!is\b|was\b|has\b|waits\b)[a-z]{2,}[^su\W]s\b(?!\/)|\b0 requests|NaN|undefined|Infinity| {2}|\.\.$/;

/** The clients that a line is about: those that it names after *requests from*, else all. */
function clientsOf({ sim }: Session, text: string): { id: string; index: number }[] {
  const all = sim.world.nodes.filter((node) => sim.kindOf(node).isSource === true);
  const whose = /requests? from ((?:[\w-]+(?:, | and )?)+)/.exec(text)?.[1].split(/, | and /) ?? [];
  const named = all.filter(({ id }) => whose.includes(id));
  return named.length > 0 ? named : all;
}

function sum(values: readonly number[]): number {
  return values.reduce((all, one) => all + one, 0);
}

/** The failed requests of all clients, of those that were asked since a time. */
function failedSince(session: Session, fromUs: number): number {
  const { metrics } = session.sim.world;
  return sum(
    clientsOf(session, '').map(({ index }) => cohortsBetween(metrics, fromUs, Infinity, index).givenUp),
  );
}

/** Numbers of requests and names of clients that the counters contradict. */
function wrongCounts(session: Session, { parts, aboutInput }: Narration): string[] {
  const actionUs = session.branch.inputs.find(({ id }) => id === aboutInput)?.atUs ?? 0;
  const { metrics } = session.sim.world;
  const text = textOf(parts);
  const clients = clientsOf(session, text);
  return parts.flatMap(({ text: words, link }) => {
    if (!link || !('asked' in link)) return [];
    const count = Number(words.replace(/\D/g, ''));
    const sums = clients.map(({ index }) => cohortsBetween(metrics, 0, Infinity, index));
    if (/ in flight(, the oldest)? for /.test(text)) {
      const open = sum(sums.map((one) => one.asked - one.answered - one.givenUp));
      return count === open ? [] : [`${open} requests are in flight`];
    }
    const ids = clients.map(({ id }) => id);
    const charted = session.branch.inputs.map(({ atUs }) => chartedErrors(session, ids, atUs));
    const times = session.branch.inputs.map(({ atUs }) => atUs).filter((us) => us >= link.asked[0]);
    const failed = chartedErrors(session, ids, Math.min(...times));
    if (count !== failed) return [`${failed} requests have failed`];
    // Before the action, other clients may have lost requests by an older fault.
    const fromUs = Math.max(link.asked[0], actionUs);
    const own = sum(clients.map(({ index }) => cohortsBetween(metrics, fromUs, Infinity, index).givenUp));
    if (failedSince(session, fromUs) > own) return ['other clients are hit too'];
    // *So far* and *in all* say that this is the number of the lesson chart.
    const onChart = Math.max(...charted);
    const isSoFar = /(failed|timed out|error|rejected( by \S+)?|dropped|lost) (so far|in all)/.test(
      text.split(words)[1],
    );
    return isSoFar && count !== onChart ? [`the chart shows ${onChart} failed requests`] : [];
  });
}

/** Statements that work goes on, or that it does not. */
function wrongStates(session: Session, { parts, rule }: Narration): string[] {
  const { model, sim, playheadUs: nowUs } = session;
  const { metrics, nodes } = sim.world;
  const text = textOf(parts);
  const answers = (sec: number): number =>
    sum(
      clientsOf(session, text).map(({ id }) =>
        countOf(model, metrics, `${id}.requests.completed`, nowUs - sec * US_PER_S, nowUs, nowUs),
      ),
    );
  const failed = failedSince(session, nowUs - US_PER_S / 2);
  const saysWell =
    /(requests|counting|chat) go(es)? on|(all|requests) succeed|notice nothing|no request fails|the system has recovered/i;
  const summaries = nodes.filter(({ present }) => present).map((node) => viewOfSummary(sim, node, nowUs));
  const isShort = ({ headline: { value, unit } }: (typeof summaries)[number]): boolean =>
    /^(ready|healthy)$/.test(unit) && !/^(\d+) of \1$/.test(String(value));
  const problems: [boolean, string][] = [
    [saysWell.test(text) && answers(4) === 0, 'no answer has come for 4 s'],
    [saysWell.test(text) && failed > 0, 'requests fail'],
    [/no request( from .*)? is served/i.test(text) && answers(0.4) > 0, 'answers come'],
    [
      rule === 'well' && summaries.some(({ life, paused }) => life === 'down' || paused),
      'a node does not run',
    ],
    [rule === 'well' && summaries.some(isShort), 'a card says that a server is missing'],
  ];
  return problems.flatMap(([isSo, problem]) => (isSo ? [problem] : []));
}

/** Wrong plurals in the line and on the cards. */
function wrongWords({ sim, playheadUs }: Session, { parts }: Narration): string[] {
  const summaries = sim.world.nodes.map((node) => viewOfSummary(sim, node, playheadUs));
  const cards = summaries.flatMap(({ chip, slots, note }) => [chip?.text ?? '', slots?.label ?? '', note]);
  const twice = summaries
    .filter(({ headline: { value, unit }, slots }) => slots?.label === `${value} ${unit}`)
    .map(({ id }) => `${id} says the same twice`);
  return [...[textOf(parts), ...cards].filter((text) => BAD_WORDS.test(text)), ...twice];
}

/** What is false in the line at the playhead; empty when all is true. */
export function falsehoodsOf(session: Session, narration: Narration): string[] {
  return [wrongCounts, wrongStates, wrongWords].flatMap((law) => law(session, narration));
}
