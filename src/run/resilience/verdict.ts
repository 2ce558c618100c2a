/** Writes the conclusion of a resilience report: the weakest components, and the single points of failure. */
import { rangeOf, TOO_MUCH } from './comparing';
import type { Failure, Load, Report } from './findings';
import type { Part } from './jobs';
import { amounts, percents } from './report-words';

type Verdict = Pick<Report, 'says' | 'weakest' | 'adds'>;
type Found = Omit<Report, keyof Verdict>;

export const listed = (names: readonly string[], last: string): string =>
  [names.slice(0, -1).join(', '), names.at(-1)].filter(Boolean).join(` ${last} `);

const share = (impacted: Failure['harmed']): string =>
  impacted[0] === 1 ? 'all' : `${percents(impacted)} of`;

/** Whether consumers already lag under the normal load. */
export const isBehind = (load: Load | null): load is Load & { fallsBehind: true } =>
  load !== null && load.fallsBehind && load.times[1] < 1;

export function verdictOf(found: Found, parts: readonly Part[]): Verdict {
  const { failures, load, calm: baseline } = found;
  const [first] = failures;
  // The worst row of each single point of failure.
  const fatal = failures
    .filter(
      ({ fault, harms: impacts, harmed: impacted }) =>
        fault !== 'slow' && impacts && impacted[0] >= 1 - TOO_MUCH,
    )
    .filter((one, i, all) => all.findIndex(({ part }) => part === one.part) === i);
  const vital = fatal.flatMap(({ part }) => parts.filter(({ name }) => name === part));
  if (isBehind(load))
    return {
      says: `The weakest part is ${load.full[0]}: it falls behind without any failure. It keeps up with ${amounts(load.perSec)} requests a second, and clients send ${amounts(baseline.perSec)}.`,
      weakest: load.full[0],
      adds: losing(vital, fatal),
    };
  if (!first.spreads && vital.length > 1 && vital[0].name === first.part)
    return {
      says: `The weakest parts are ${listed(vital.map(nameOf), 'and')}: losing any one of them harms ${allOf(fatal)} requests.`,
      weakest: first.part,
      adds: [],
    };
  const others = vital.filter(({ name }) => name !== first.part);
  const rows = fatal.filter(({ part }) => part !== first.part);
  const isOutdone =
    first.spreads !== null && failures.some(({ harmed: impacted }) => impacted[0] > first.harmed[0]);
  const adds = [
    ...(isOutdone ? ['Harm that spreads like this is listed first, even above larger numbers.'] : []),
    ...losing(others, rows),
  ];
  return { ...headline(found), adds };
}

function losing(parts: readonly Part[], rows: readonly Failure[]): string[] {
  return parts.length > 0 ? [`Losing ${listed(parts.map(nameOf), 'or')} harms ${allOf(rows)} requests.`] : [];
}

function nameOf({ name, isZone, members }: Part): string {
  return isZone ? `zone ${name}` : members > 1 ? `one member of ${name}` : name;
}

function allOf(rows: readonly Failure[]): string {
  return share(rangeOf(rows.flatMap(({ harmed: impacted }) => impacted)));
}

function headline(found: Found): Pick<Report, 'says' | 'weakest'> {
  const { failures, slowness, load, calm: baseline } = found;
  const [{ part, title, harms: impacts, harmed: impacted, spreads, also }] = failures;
  const named = (weakest: string, when: string, follows: string) => {
    const what = when.startsWith(`${weakest} `)
      ? `it${when.slice(weakest.length)}`
      : when.replace(/^the (leader|primary) of \S+/, 'its $1');
    return { says: `The weakest part is ${weakest}: when ${what}, ${follows}.`, weakest };
  };
  if (spreads)
    return named(
      part,
      title,
      `${percents(spreads.harmed)} of ${spreads.to} are harmed, though they do not need it`,
    );
  if (impacts) return named(part, title, `${share(impacted)} requests are harmed`);
  if (baseline.harmed[1] >= 1 - TOO_MUCH)
    return {
      says: 'Nearly all requests are harmed without any failure, so no part stands out.',
      weakest: null,
    };
  if (also !== null) return named(part, title, also.replace(/^The /, 'the '));
  const holds = 'No single failure does much harm';
  const [full, slow] = [load?.full.at(0), slowness.at(0)];
  if (full !== undefined)
    return { says: `${holds}, and under load the weakest part is ${full}.`, weakest: full };
  return slow
    ? { says: `${holds}, until ${slow.title}.`, weakest: slow.part }
    : { says: `${holds}.`, weakest: null };
}
