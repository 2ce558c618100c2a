/** Laws of the narration: what it says must be what the counters and the cards show. */
import { harmsOf } from '../../kernel/metrics/harm';
import { US_PER_S } from '../../kernel/shared/time';
import { viewOfSummary } from '../../run/cards/summaries';
import { chartedErrors } from '../../run/narration/testing/figures';
import { countOf } from '../../run/metrics/metrics-of';
import { signalsIn, signalsNow } from '../../run/metrics/signals';
import { grouped } from '../../nodes/wording/phrases';
import { PLAIN_GRID, type SignalScope } from '../../scenario/lab/signals';
import type { Session } from '../../run/session';
import { textOf } from '../../run/shared/narration-parts';
import type { Narration } from '../../run/narration/narration';
import { totalsSince } from '../../run/metrics/exact-count';
import { firstInputUs } from '../../run/metrics/lesson';

/** Rules that say that nothing follows, or not yet. */
export const DENIALS = ['tooEarly', 'noImpact'];

/** A count of one before a plural, a count of nothing, and what is left of a wrong template. */
const BAD_WORDS =
  /(?<![\w.,#:-]|(?:[Kk]ey|[Tt]erm|[Ss]aga|[Oo]rder|[Rr]equest|[Ee]ntry|[Ss]lot|[Ee]poch|[Vv]iew|of|[Vv]ersion) )1 (?!is\b|was\b|has\b|waits\b)[a-z]{2,}[^su\W]s\b(?!\/)|\b0 requests|NaN|undefined|Infinity| {2}|\.\.$/;

/** Numbers of requests that the charts contradict. */
function wrongCounts(session: Session, { parts }: Narration): string[] {
  return parts.flatMap(({ text: words, link }, i) => {
    if (!link || !('asked' in link)) return [];
    const count = Number(words.replace(/\D/g, ''));
    const after = textOf(parts.slice(i + 1)).split(/\. |, and (?:[\d,]+|the oldest) request/)[0];
    if (/(are|has been) in flight/.test(after)) {
      const { inFlight } = signalsNow(session, { victims: link.from }, PLAIN_GRID);
      return count === inFlight ? [] : [`${inFlight} requests are in flight`];
    }
    const times = session.branch.inputs.map(({ atUs }) => atUs);
    const onChart = chartedErrors(session, link.from, Math.min(...times));
    const total = / \(([\d,]+) (in all|before it|since the first of these faults)\)/.exec(after);
    if (!total) return count === onChart ? [] : [`the chart shows ${onChart}`];
    const counts = times.map((us) => chartedErrors(session, link.from, us));
    return (total[2] === 'in all' ? [onChart] : counts).map(grouped).includes(total[1]) &&
      counts.includes(count)
      ? []
      : [`the chart shows ${onChart}`];
  });
}

/** Statements that requests succeed or fail, and claims of recovery. */
function wrongStates(session: Session, { parts, rule }: Narration, scope: SignalScope): string[] {
  const { model, sim, playheadUs: nowUs } = session;
  const text = textOf(parts);
  const linked = parts.flatMap(({ link }) => (link && 'asked' in link ? [{ victims: link.from }] : []));
  const now = signalsNow(session, linked.at(0) ?? scope, PLAIN_GRID);
  const silent = [...text.matchAll(/no request (?:from ([^.:]*) )?succeeds/gi)].map((found) =>
    found.at(1) === undefined ? (linked.at(0) ?? scope) : { victims: found[1].split(/, | and /) },
  );
  const [lately] = signalsIn(session, scope, [{ fromUs: nowUs - 4 * US_PER_S, toUs: nowUs + 1 }]);
  const saysWell = /requests succeed|no request (from [^.]* )?fails|the system has recovered/i.test(text);
  const isRecovered = /the system has recovered/i.test(text);
  const summaries = sim.world.nodes
    .filter(({ present }) => present)
    .map((node) => viewOfSummary(sim, node, nowUs));
  const isShort = ({ headline: { value, unit } }: (typeof summaries)[number]): boolean =>
    /^(ready|healthy)$/.test(unit) && !/^(\d+) of \1$/.test(String(value));
  const firstUs = Math.min(...session.branch.inputs.map(({ atUs }) => atUs));
  const isViolated = sim.world.invariants.some(({ brokenAtUs }) => brokenAtUs >= firstUs);
  const isLost = model.nodes.some(({ id, kind }) =>
    harmsOf(kind).some(
      ({ metric, stays }) =>
        stays &&
        model.catalog.places.get(`${id}.${metric}`)?.type === 'counter' &&
        countOf(model, sim.world.metrics, `${id}.${metric}`, 0, nowUs, nowUs) > 0,
    ),
  );
  const problems: [boolean, string][] = [
    [saysWell && lately.throughput === 0, 'no request has succeeded for 4 s'],
    [saysWell && now.errors > 0, 'the chart shows errors'],
    [silent.some((one) => signalsNow(session, one, PLAIN_GRID).throughput > 0), 'the chart shows successes'],
    [isRecovered && (isViolated || isLost), 'the damage stays'],
    [
      rule === 'recovered' && summaries.some(({ life, paused }) => life === 'down' || paused),
      'a node does not run',
    ],
    [rule === 'recovered' && summaries.some(isShort), 'a card says that a server is missing'],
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

/** A count of a permanent loss is that of all nodes' counters with those words. After one input, no loss is left out. */
function wrongLosses(session: Session, { parts, rule }: Narration): string[] {
  const { model, branch } = session;
  const text = textOf(parts);
  const declared = model.nodes.flatMap(({ id, kind }) =>
    harmsOf(kind)
      .filter(({ stays }) => stays)
      .map((impact) => ({ id, ...impact })),
  );
  const { places } = model.catalog;
  return [...new Map(declared.map((loss) => [loss.many, loss])).values()].flatMap(
    ({ one, many, sameLoss }) => {
      const counters = declared
        .filter((loss) => loss.many === many)
        .flatMap(({ id, metric, plus = metric }) =>
          [metric, plus].map((name) => places.get(`${id}.${name}`) ?? places.get(name)),
        )
        .flatMap((place) => (place?.type === 'counter' ? place.index : []));
      if (counters.length === 0) return [];
      const total = Math.round(
        totalsSince(session, [...new Set(counters)], firstInputUs(session)).at(-1)?.total ?? 0,
      );
      const told = new RegExp(`([\\d,]+) (?:${one}|${many})(?:[^.;]*\\(([\\d,]+) in all\\))?`).exec(text);
      const mayOmit = total === 0 || rule !== 'loss' || branch.inputs.length > 1 || sameLoss !== undefined;
      const isRight = told ? (told.at(2) ?? told[1]) === grouped(total) : mayOmit;
      return isRight ? [] : [`${total} ${many}`];
    },
  );
}

/** Clauses that the narration has twice. */
function repeatedFacts(_session: Session, { parts }: Narration): string[] {
  const clauses = textOf(parts)
    .toLowerCase()
    .replace(/ \(.*?\)| since [^.:;,]*| so far|\.$/g, '')
    .split(/[.:;] |, and /);
  return clauses
    .filter((clause, i) => clauses.indexOf(clause) < i)
    .map((clause) => `“${clause}” is said twice`);
}

/** What is false in the line at the playhead; empty when all is true. */
export function falsehoodsOf(session: Session, narration: Narration, scope: SignalScope = {}): string[] {
  return [wrongCounts, wrongStates, wrongWords, wrongLosses, repeatedFacts].flatMap((law) =>
    law(session, narration, scope),
  );
}
