/**
 * The words that each command accepts. An option that could not change the result is ignored, and a sentence says so.
 * Other words are refused, because the user would think that they have an effect.
 */
import { parseArgs } from 'node:util';
import { UsageError } from '../library/usage-error';
import { note } from './note';

/** The arguments of a command: how many words follow its name, their meaning, and its options. */
interface Command {
  most: number;
  takes: string;
  options: readonly string[];
  /** The command makes no runs, so no option of a run could change its result. */
  runsNothing?: true;
}

const LINK = ['link', 'base'];

export const COMMANDS: Readonly<Record<string, Command>> = {
  list: { most: 0, takes: 'nothing', options: ['outages', 'json'], runsNothing: true },
  schema: { most: 1, takes: 'scenario or challenge', options: ['json'], runsNothing: true },
  run: {
    most: 1,
    takes: 'one lab or file',
    options: ['seed', 'until', 'set', 'input', 'json', 'signals', ...LINK],
  },
  mermaid: { most: 1, takes: 'one lab or file', options: [], runsNothing: true },
  check: { most: 1, takes: 'one lab', options: ['json'] },
  search: {
    most: 1,
    takes: 'one lab or file',
    options: ['outcome', 'seeds', 'shard', 'workers', 'faults', 'healed', 'until', 'set', 'json', ...LINK],
  },
  sweep: {
    most: 1,
    takes: 'one lab or file',
    options: ['vary', 'seeds', 'until', 'set', 'input', 'workers', 'shard', 'json'],
  },
  report: {
    most: 1,
    takes: 'one lab or file',
    options: ['seed', 'set', 'limit', 'workers', 'json', ...LINK],
  },
  merge: { most: Infinity, takes: 'files', options: ['json'], runsNothing: true },
  challenges: { most: 1, takes: 'one challenge', options: ['starter', 'reference', 'json'] },
  judge: { most: 2, takes: 'a challenge and a file', options: ['workers', 'json'] },
  exercises: { most: 1, takes: 'one exercise', options: ['starter', 'hints', 'json'] },
  test: {
    most: 2,
    takes: 'an exercise and a file',
    options: ['seeds', 'without', 'wait', 'workers', 'json'],
  },
  skill: { most: 0, takes: 'nothing', options: [], runsNothing: true },
  results: { most: Infinity, takes: 'files', options: ['csv', 'json'] },
};

const EVERYWHERE = ['help', 'version'];

/** Options of the playground, whose command has no name. */
const PLAYGROUND: Command = { most: 0, takes: 'nothing', options: ['port', 'no-open'] };

/**
 * Reads the words of a command.
 * @param hasName whether the first word may be the name of a command
 * @throws UsageError for a word that the command does not take
 */
export function readWords(words: string[], hasName = true) {
  const { values, positionals, tokens } = parse(words);
  const name = hasName ? positionals.at(0) : undefined;
  const given = Object.keys(values);
  const problem = wordsProblem(name, positionals.slice(hasName ? 1 : 0), given);
  if (problem !== null) throw new UsageError(problem);
  for (const option of ignoredIn(name, given)) note(`--${option} has no effect on ${String(name)}.`);
  for (const [option, value] of Object.entries(values)) {
    const times = tokens.filter((token) => token.kind === 'option' && token.name === option).length;
    if (times > 1 && typeof value === 'string')
      note(`--${option} is given more than once; the last value counts.`);
  }
  return { values, positionals };
}

function parse(words: string[]) {
  try {
    return parseArgs({
      args: words,
      allowPositionals: true,
      tokens: true,
      options: {
        seed: { type: 'string' },
        until: { type: 'string' },
        set: { type: 'string', multiple: true },
        vary: { type: 'string', multiple: true },
        input: { type: 'string', multiple: true },
        outcome: { type: 'string' },
        seeds: { type: 'string' },
        shard: { type: 'string' },
        workers: { type: 'string' },
        without: { type: 'string', multiple: true },
        wait: { type: 'string' },
        limit: { type: 'string' },
        faults: { type: 'string' },
        healed: { type: 'boolean' },
        port: { type: 'string' },
        'no-open': { type: 'boolean' },
        link: { type: 'boolean' },
        base: { type: 'string' },
        json: { type: 'boolean' },
        signals: { type: 'boolean' },
        starter: { type: 'boolean' },
        reference: { type: 'boolean' },
        outages: { type: 'boolean' },
        hints: { type: 'boolean' },
        csv: { type: 'boolean' },
        help: { type: 'boolean', short: 'h' },
        version: { type: 'boolean', short: 'v' },
      },
    });
  } catch (error) {
    const says = error instanceof Error ? error.message.split(/[.\n]/)[0] : String(error);
    // Node takes a value with a dash at its start for the next option.
    const bare = /^Option '(--[\w-]+).*' argument (missing|is ambiguous)/.exec(says)?.[1];
    throw new UsageError(bare ? `${bare} needs a value after it, without a dash at its start.` : says);
  }
}

/**
 * The problem with the words of a command, in a sentence, or null. @param given names of the options in the command
 */
function wordsProblem(
  name: string | undefined,
  words: readonly string[],
  given: readonly string[],
): string | null {
  if (name !== undefined && !Object.hasOwn(COMMANDS, name)) {
    return `There is no command called ${name}; there are ${listed(Object.keys(COMMANDS))}.`;
  }
  const { most, takes, options } = name === undefined ? PLAYGROUND : COMMANDS[name];
  if (words.length > most) {
    return `"${words[most]}" is one argument too many: ${name ?? 'the playground'} takes ${takes}. A value with spaces needs quotes.`;
  }
  const stray = given.find(
    (option) => ![...EVERYWHERE, ...options, ...ignoredIn(name, given)].includes(option),
  );
  if (stray === undefined) return null;
  const known = options.length > 0 ? listed(options.map((option) => `--${option}`)) : 'none';
  return name === undefined
    ? `--${stray} needs a command; without one there are ${known}.`
    : `${name} has no option --${stray}; it has ${known}.`;
}

/** The options that a command has no use for, and that do no harm. */
function ignoredIn(name: string | undefined, given: readonly string[]): string[] {
  if (name === undefined) return [];
  const { options, runsNothing = false } = COMMANDS[name];
  const others = given.filter(
    (option) => ![...EVERYWHERE, ...options, ...PLAYGROUND.options].includes(option),
  );
  return others.filter(
    (option) => (runsNothing && !['csv', ...LINK].includes(option)) || option === 'workers',
  );
}

/** `list, run and merge` */
function listed(names: readonly string[]): string {
  return names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${String(names.at(-1))}` : names.join('');
}
