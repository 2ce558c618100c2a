import { US_PER_MS } from '../kernel/shared/time';
import type { Host } from '../library/host';
import { nameOf } from '../library/plan';
import { searchSubject, type SearchWords } from '../library/search';
import { NO_WAY } from '../library/way-to';
import type { SearchHit, SearchPlan } from '../run/search/search';
import { foundSentence, notFoundSentence } from '../scenario/lab/outcome';
import { formatInput, quoted } from '../scenario/text/words';
import { COMMAND } from './command';
import { Links, type LinkWords } from './links';
import { findScenario } from './subject';

/** Searches and prints the result. The exit code is 1 when nothing was found. */
export async function searchLab(
  host: Host,
  subject: string,
  options: SearchWords & LinkWords & { json?: boolean },
): Promise<void> {
  const links = Links.wanted(host, options);
  const found = await findScenario(subject, options.variant);
  const { plan, hit, result } = await searchSubject(host, found, options);
  const run = hit && {
    seed: hit.seed,
    knobs: plan.knobs,
    inputs: hit.inputs,
    untilUs: endMs(hit) * US_PER_MS,
  };
  const way = links && (run ? await links.toRun(found, run) : NO_WAY);
  process.stdout.write(
    options.json === true
      ? `${JSON.stringify({ ...result, ...way }, null, 2)}\n`
      : asText(nameOf(found), plan, hit, result.tried) + (links?.text(way) ?? ''),
  );
  if (!hit) process.exitCode = 1;
}

/** The run of a hit ends just after its outcome. */
const endMs = ({ atUs }: SearchHit): number => Math.ceil(atUs / US_PER_MS) + 1;

/** The result in words, with the command that repeats the run. */
function asText(
  subject: string,
  { outcome, knobs }: SearchPlan,
  hit: SearchHit | null,
  tried: number,
): string {
  if (!hit) return `${notFoundSentence(outcome, tried)}\n`;
  const words = [
    `--seed ${hit.seed}`,
    `--until ${endMs(hit)}ms`,
    ...Object.entries(knobs).map(([knob, value]) => `--set ${quoted(`${knob}=${String(value)}`)}`),
    ...hit.inputs.map((input) => `--input ${quoted(formatInput(input))}`),
  ];
  return `${foundSentence(outcome, hit, tried)}\n${COMMAND} run ${quoted(subject)} ${words.join(' ')}\n`;
}
