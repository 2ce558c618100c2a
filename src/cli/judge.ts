/** The commands `challenges` and `judge`. */
import { availableParallelism } from 'node:os';
import { challengeProblem } from '../challenges/runs/admit';
import { allNodes, designOf } from '../challenges/shared/design';
import { offeredIn } from '../challenges/shared/fairness';
import { readChallenge, writeChallenge } from '../challenges/shared/file';
import { CHALLENGES } from '../challenges/shared/list/index';
import { closingWords } from '../challenges/shared/means';
import { RULES, type Challenge, type ChallengeVerdict } from '../challenges/shared/types';
import { euros, figureWords, PASS_MARK, runWords, spanWords, verdictWords } from '../challenges/shared/words';
import { PALETTE } from '../scenario/cards/palette';
import { bytesOf } from '../library/bytes';
import type { Host } from '../library/host';
import { judgeDesign } from '../library/judge';
import { readWorkers } from '../library/options';
import { UsageError } from '../library/usage-error';
import { applyKnobs } from '../scenario/model/build';
import { builtIn, loadParts } from '../scenario/model/parts';
import type { Scenario } from '../scenario/system/types';
import { quoted } from '../scenario/text/words';
import { readWhole } from '../scenario/text/number';
import { COMMAND } from './command';
import { isFile, openFile } from './file';
import { note } from './note';

const print = (lines: readonly string[]): void => void process.stdout.write(`${lines.join('\n')}\n`);
const asJson = (data: unknown): string[] => [JSON.stringify(data, null, 2)];

async function openChallenge(word: string): Promise<Challenge> {
  const ours = CHALLENGES.find(({ id }, i) => id === word.toLowerCase() || i + 1 === readWhole(word));
  if (!ours && !isFile(word))
    throw new UsageError(
      `There is no challenge called ${word}; there are ${CHALLENGES.map(({ id }) => id).join(', ')}.`,
    );
  const read = ours ? { ok: true as const, value: ours } : readChallenge(word, bytesOf(word));
  if (!read.ok) throw new UsageError(read.problem);
  const { given, reference = {} } = read.value;
  await loadParts({ nodes: [...allNodes(given), ...allNodes(reference)] }, []);
  const problem = ours ? null : challengeProblem(builtIn, read.value);
  if (problem !== null) throw new UsageError(`${word} was not opened: ${problem}`);
  return read.value;
}

function taskLines(challenge: Challenge): string[] {
  const { title, brief, task = '', given, rules, trials, targets, budget, untilSec } = challenge;
  const section = (head: string, lines: string[]) =>
    lines.length > 0 ? ['', head, ...lines.map((line) => `  ${line}`.trimEnd())] : [];
  const freeWords = (free: readonly string[] = []): string =>
    free.length > 0 ? `; you may set ${free.join(', ')}` : '';
  const offered = PALETTE.filter(({ id }) => offeredIn(challenge).includes(id));
  return [
    title,
    `${brief} ${task}`.trim(),
    ...section(`Targets. ${PASS_MARK}`, [
      ...targets.map((target) => [target.says, spanWords(target)].filter(Boolean).join(', ')),
      ...rules.map((rule) => RULES[rule]),
      `At most ${euros(budget)} a month, with the given components`,
    ]),
    ...section(
      `Trials of ${untilSec} s`,
      trials.map((one) => [one.title, one.inputs.join(', ')].filter(Boolean).join(': ')),
    ),
    ...section(
      'Given',
      Object.entries(given).map(([name, { free }]) => name + freeWords(free)),
    ),
    ...section(
      'On offer',
      offered.map(
        (part) =>
          `${part.title}, ${euros(part.price)}: "kind": "${part.kind}", "params": ${JSON.stringify(part.params)}${freeWords(part.free)}`,
      ),
    ),
  ];
}

export async function showChallenges(
  word: string | undefined,
  { json, starter, reference }: { json?: boolean; starter?: boolean; reference?: boolean },
): Promise<void> {
  if (starter && reference) throw new UsageError('challenges takes --starter or --reference, not both.');
  if (word === undefined) {
    if (starter ?? reference)
      throw new UsageError(
        `Name the challenge: ${COMMAND} challenges hundred --${starter ? 'starter' : 'reference'}`,
      );
    const all = CHALLENGES.map(({ id, title, brief, budget }) => ({ id, title, brief, budget }));
    print(json ? asJson(all) : all.map(({ id, title, brief }) => `${id.padEnd(14)}${title}. ${brief}`));
    return;
  }
  const challenge = await openChallenge(word);
  if (reference && !challenge.reference) throw new UsageError(`${word} has no reference.`);
  const design = designOf(builtIn, challenge, reference ? challenge.reference : {});
  if (!design.ok) throw new UsageError(design.problem);
  if (starter ?? reference) print(asJson(design.value));
  else if (json) print(asJson(writeChallenge(challenge)));
  else
    print([
      ...taskLines(challenge),
      '',
      `Start with: ${COMMAND} challenges ${quoted(word)} --starter > my.scenario.json`,
    ]);
}

function verdictLines(challenge: Challenge, verdict: ChallengeVerdict): string[] {
  const { problems, targets, broken, cost, budget, passes } = verdict;
  const { means, lesson } = closingWords(builtIn, challenge, verdict.scenario);
  const row = (isMet: boolean, says: string): string => `  ${isMet ? 'met   ' : 'missed'}  ${says}`;
  const head = `${challenge.title}. ${verdictWords(verdict)}`;
  if (problems.length > 0) return [head, ...problems.map((problem) => `  ${problem}`)];
  const figures = targets.flatMap(({ says, worst }, i) => {
    if (!worst) return [];
    const first = row(
      passes || !worst.miss,
      `${says}: ${figureWords(challenge.targets[i], worst.value)} at worst`,
    );
    if (!worst.miss) return first;
    const options = [
      `--seed ${worst.seed}`,
      `--until ${challenge.untilSec}s`,
      ...worst.inputs.map((text) => `--input ${quoted(text)}`),
    ];
    const more = [
      `${runWords(challenge, worst)}. Look from ${worst.miss.opensAtSec} s on.`,
      worst.miss.cause,
      `Options of this run: ${options.join(' ')}`,
    ];
    return [first, ...more.filter(Boolean).map((line) => `          ${line}`)];
  });
  return [
    `${head} ${PASS_MARK}`,
    ...figures,
    ...challenge.rules.map((rule) => row(!broken[rule], [RULES[rule], broken[rule] ?? []].flat().join(': '))),
    row(cost <= budget, `Budget of ${euros(budget)} a month: ${euros(cost)}`),
    ...(passes
      ? [means, lesson ?? [], challenge.next ? `An interviewer would ask: ${challenge.next}` : []].flat()
      : []),
  ];
}

export async function verdictOn(
  host: Host,
  challenge: Challenge,
  design: Scenario,
  workers?: string,
): Promise<ChallengeVerdict> {
  await loadParts({ nodes: [...design.nodes, ...allNodes(challenge.given)] }, []);
  return judgeDesign(
    host,
    challenge,
    design,
    readWorkers(workers ?? String(Math.min(2, availableParallelism()))),
  );
}

/** The exit code is 0 for a design that passes, and 1 for one that does not. */
export async function judgeFile(
  host: Host,
  words: readonly string[],
  { json, workers }: { json?: boolean; workers?: string },
): Promise<void> {
  if (words.length < 2)
    throw new UsageError(
      `judge needs a challenge and the file of a design: ${COMMAND} judge hundred my.scenario.json`,
    );
  const challenge = await openChallenge(words[0]);
  const { scenario, recorded } = await openFile(words[1]);
  if (recorded) note('Of a recording, only the system at its start is judged.');
  const design = recorded ? applyKnobs(builtIn, scenario, recorded.moment.knobs) : scenario;
  const verdict = await verdictOn(host, challenge, design, workers);
  for (const sentence of verdict.notes) note(sentence);
  print(json ? asJson(verdict) : verdictLines(challenge, verdict));
  process.exitCode = Number(!verdict.passes);
}
