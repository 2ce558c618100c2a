import type { Host } from '../library/host';
import { nameOf } from '../library/plan';
import { searchSubject, type SearchWords } from '../library/search';
import type { Hit, SearchPlan } from '../run/search/search';
import { foundSentence, notFoundSentence } from '../scenario/outcome';
import { formatInput, quoted } from '../scenario/words';
import { COMMAND } from './command';
import { findScenario } from './subject';

/** Searches and prints the result. The exit code is 1 when nothing was found. */
export async function searchLab(
  host: Host,
  subject: string,
  options: SearchWords & { json?: boolean },
): Promise<void> {
  const found = await findScenario(subject);
  const { plan, hit, result } = await searchSubject(host, found, options);
  process.stdout.write(
    options.json === true
      ? `${JSON.stringify(result, null, 2)}\n`
      : asText(nameOf(found), plan, hit, result.tried),
  );
  if (!hit) process.exitCode = 1;
}

/** The result in words, with the command that repeats the run. */
function asText(subject: string, { outcome, knobs }: SearchPlan, hit: Hit | null, tried: number): string {
  if (!hit) return `${notFoundSentence(outcome, tried)}\n`;
  const words = [
    `--seed ${hit.seed}`,
    `--until ${Math.ceil(hit.atUs / 1000) + 1}ms`,
    ...Object.entries(knobs).map(([knob, value]) => `--set ${quoted(`${knob}=${String(value)}`)}`),
    ...hit.inputs.map((input) => `--input ${quoted(formatInput(input))}`),
  ];
  return `${foundSentence(outcome, hit, tried)}\n${COMMAND} run ${quoted(subject)} ${words.join(' ')}\n`;
}
