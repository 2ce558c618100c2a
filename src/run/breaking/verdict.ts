/** The first sentences of a report: the weakest parts, and what may help. */
import { rangeOf, TOO_MUCH } from './comparing';
import type { Failure, Report } from './findings';
import type { Part } from './jobs';
import { percents } from './report-words';

type Verdict = Pick<Report, 'says' | 'weakest' | 'adds'>;
type Found = Omit<Report, keyof Verdict>;

/** Silence is worse than refusal when it harms this much more of the requests, with every seed. */
const CLEARLY_MORE = 0.1;

const listed = (names: readonly string[], last: string): string =>
  [names.slice(0, -1).join(', '), names.at(-1)].filter(Boolean).join(` ${last} `);

const share = (harmed: Failure['harmed']): string => (harmed[0] === 1 ? 'all' : `${percents(harmed)} of`);

export function verdictOf(found: Found, parts: readonly Part[]): Verdict {
  const { failures } = found;
  const [first] = failures;
  // The worst row of each part whose loss stops everything.
  const fatal = failures
    .filter(({ fault, harms, harmed }) => fault !== 'slow' && harms && harmed[0] >= 1 - TOO_MUCH)
    .filter((one, i, all) => all.findIndex(({ part }) => part === one.part) === i);
  const vital = fatal.flatMap(({ part }) => parts.filter(({ name }) => name === part));
  const alone = vital.filter(({ isZone, members }) => !isZone && members === 1).map(nameOf);
  const help = [
    ...(alone.length > 0
      ? [`Nothing takes over from ${listed(alone, 'or')}: try a replica or a fallback.`]
      : []),
    ...waitingWords(failures),
  ];
  if (!first.spreads && vital.length > 1 && vital[0].name === first.part)
    return {
      says: `The weakest parts are ${listed(vital.map(nameOf), 'and')}: losing any one of them harms ${allOf(fatal)} requests.`,
      weakest: first.part,
      adds: help,
    };
  const others = vital.filter(({ name }) => name !== first.part).map(nameOf);
  const rows = fatal.filter(({ part }) => part !== first.part);
  const isOutdone = first.spreads !== null && failures.some(({ harmed }) => harmed[0] > first.harmed[0]);
  const adds = [
    ...(isOutdone ? ['Harm that spreads like this is listed first, even above larger numbers.'] : []),
    ...(others.length > 0 ? [`Losing ${listed(others, 'or')} harms ${allOf(rows)} requests.`] : []),
    ...help,
  ];
  return { ...headline(found), adds };
}

function nameOf({ name, isZone, members }: Part): string {
  return isZone ? `zone ${name}` : members > 1 ? `one member of ${name}` : name;
}

function allOf(rows: readonly Failure[]): string {
  return share(rangeOf(rows.flatMap(({ harmed }) => harmed)));
}

/** A crash and a refusal differ only in how long the others wait. */
function waitingWords(failures: readonly Failure[]): string[] {
  for (const { part, harmed } of failures.filter(({ fault }) => fault === 'crash')) {
    const refusing = failures.find((one) => one.part === part && one.fault === 'kill');
    if (refusing && harmed[0] > refusing.harmed[1] + CLEARLY_MORE)
      return [
        `A silent ${part} harms more than one that refuses (${percents(harmed)} against ${percents(refusing.harmed)}), because callers wait for it: try a shorter timeout.`,
      ];
  }
  return [];
}

function headline(found: Found): Pick<Report, 'says' | 'weakest'> {
  const { failures, slowness, load, calm } = found;
  const [{ part, title, harms, harmed, spreads, also }] = failures;
  const named = (weakest: string, when: string, follows: string) => {
    const what = when.startsWith(`${weakest} `)
      ? `it${when.slice(weakest.length)}`
      : when.replace(`the leader of ${weakest}`, 'its leader');
    return { says: `The weakest part is ${weakest}: when ${what}, ${follows}.`, weakest };
  };
  if (spreads)
    return named(
      part,
      title,
      `${percents(spreads.harmed)} of ${spreads.to} are harmed, though they do not need it`,
    );
  if (harms) return named(part, title, `${share(harmed)} requests are harmed`);
  if (calm.harmed[1] >= 1 - TOO_MUCH)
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
