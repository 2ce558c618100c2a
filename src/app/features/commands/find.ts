/** Finds commands by the text that the user types. */
import { defaultFilter } from 'cmdk';
import { navigate } from 'wouter/use-hash-location';
import { openManual } from '../help/open-manual';
import { linkOf } from '../search/link';
import { locationOf, searchAll, type SearchResult } from '../search/results';
import type { TextIndex } from '../search/text-index';
import type { Command } from '../../state/actions/action';
import { aliasScore } from './aliases';
import { SEARCH_ONLY_GROUPS } from './commands';
import { SETTINGS_GROUP } from './setting-commands';

/** The number of results that are shown. */
const MAX_RESULTS = 60;
/** A result that scores less than this fraction of the best score is dropped: its letters match only by coincidence. */
const MIN_RELATIVE_SCORE = 0.05;
/** A result with a lower score is left out, even if there is no better one. */
const MIN_SCORE = 0.05;
/**
 * Commands of these groups replace the run on screen. They get a lower score, because Enter runs the first result.
 */
const RUN_REPLACING_GROUPS: ReadonlySet<string> = new Set(['Experiments', 'Start from', 'Labs']);
/** The score of the search's results. They rank below a command with the typed words in its title. */
const RESULT_SCORE = 0.6;
/** The score of a result whose whole title was typed: above the experiments that mention it. */
const EXACT_RESULT_SCORE = 0.85;
/** The score of a command whose whole title was typed: above one that has these words as an alias. */
const EXACT_TITLE_SCORE = 1.01;
const MAX_SEARCH_RESULTS = 12;

/** A command, or a result of the search as one. */
export type PaletteItem = Command & { result?: SearchResult };

export interface CommandGroup {
  title: string;
  commands: PaletteItem[];
}

interface Scored {
  command: PaletteItem;
  score: number;
}

/**
 * The commands and the search's results that match a text, in groups and with the best match first. Without a text,
 * these are the most common commands.
 */
export function findCommands(commands: readonly Command[], text: string, index?: TextIndex): CommandGroup[] {
  const query = text.trim();
  if (query === '') return groupCommands(commands.filter(({ group }) => !SEARCH_ONLY_GROUPS.has(group)));
  // The search finds the labs. A list of choices has none, and is searched alone.
  const others = commands.filter(({ id }) => !id.startsWith('lab '));
  const results = others.length < commands.length ? searchAll(query, index).results : [];
  const matches = others
    .flatMap((command) => entryOrChoices(command, query))
    .map((command) => ({
      command,
      score: scoreOf(command, query),
    }));
  const scored = withResults(matches, results, query).sort((a, b) => b.score - a.score);
  const threshold = Math.max(MIN_SCORE, (scored[0]?.score ?? 0) * MIN_RELATIVE_SCORE);
  const found = scored.filter(
    ({ command, score }, rank) => command.result !== undefined || (score >= threshold && rank < MAX_RESULTS),
  );
  return groupCommands([...new Set(found.map(({ command }) => command))]);
}

/** A variant of the open lab keeps its own command, which keeps the run, and ranks first if the search names it. */
function withResults(matches: readonly Scored[], results: readonly SearchResult[], query: string): Scored[] {
  // A query that starts with a command's first word means that command, even with a typo later.
  const verb = `${query.toLowerCase().split(' ')[0] ?? ''} `;
  const verbScores = matches
    .filter(({ command, score }) => score >= MIN_SCORE && command.title.toLowerCase().startsWith(verb))
    .map(({ score }) => score * 0.9);
  const resultScore = Math.min(RESULT_SCORE, ...verbScores);
  const commandOf = ({ type, title, href }: SearchResult): Command | undefined =>
    matches.find(({ command }) =>
      type === 'Variant'
        ? href === `#${command.id}`
        : ['Page', 'Experiment'].includes(type) && command.title === title,
    )?.command;
  const shown = results.slice(0, MAX_SEARCH_RESULTS).map((result, rank): Scored => {
    const own = commandOf(result);
    if (own) return { command: own, score: rank === 0 ? EXACT_RESULT_SCORE : resultScore };
    return { command: resultCommand(result), score: result.isExact ? EXACT_RESULT_SCORE : resultScore };
  });
  return [...matches, ...shown];
}

function resultCommand(result: SearchResult): PaletteItem {
  const { title, href } = result;
  const run = (): void => {
    if (href.startsWith('#')) navigate(href.slice(1));
    else openManual(linkOf(result));
  };
  return { id: href, group: 'Search results', title, context: locationOf(result), result, run };
}

/** A command with choices is one result while the query is its name. Otherwise its choices are found by theirs. */
function entryOrChoices(command: Command, query: string): readonly Command[] {
  return command.choices && !command.title.toLowerCase().startsWith(query.toLowerCase())
    ? command.choices
    : [command];
}

/** The score of a command for a query. Disabled commands, and those that replace the run, score lower. */
function scoreOf({ id, group, title, context = '', keywords = [], refusal }: Command, query: string): number {
  const name = `${title} ${context}`.trim();
  const fuzzy = defaultFilter(name, query, [`${context} ${title}`, ...keywords]);
  const isExact = name.toLowerCase() === query.toLowerCase();
  const score = isExact ? EXACT_TITLE_SCORE : Math.max(fuzzy, aliasScore(id, query));
  // Settings share their words with actions, such as *Partitions* with the fault.
  if (group === SETTINGS_GROUP) return score * 0.9;
  return typeof refusal === 'string' || RUN_REPLACING_GROUPS.has(group) ? score * 0.8 : score;
}

function groupCommands(commands: readonly PaletteItem[]): CommandGroup[] {
  const groups = new Map<string, PaletteItem[]>();
  for (const command of commands) {
    const known = groups.get(command.group);
    if (known) known.push(command);
    else groups.set(command.group, [command]);
  }
  return [...groups].map(([title, members]) => ({ title, commands: members }));
}
