/** The text of `--help`, for the program and for one command. */
import { COMMAND, isPackage } from './command';
import { COMMANDS, PLAYGROUND } from './commands';

const WIDTH = 100;

export function programUsage(): string {
  const commands = Object.entries(COMMANDS).map(([name, { summary }]) => [name, summary] as const);
  return blocks([
    [
      'Usage:',
      `  ${COMMAND} <command> [options]`,
      ...(isPackage ? [`  ${COMMAND} [--port <n>] [--no-open]`] : []),
    ],
    isPackage ? [`Without a command: ${PLAYGROUND.summary}`, ...table(PLAYGROUND.options)] : [],
    ['Commands:', ...table(commands)],
    table([
      ['<command> --help', 'Show the options of a command, with examples.'],
      ['--version', 'Print the version.'],
    ]),
  ]);
}

export function commandUsage(name: string): string {
  const { args, summary, details = [], options, examples } = COMMANDS[name];
  const call = (...words: string[]): string => `  ${[COMMAND, name, ...words].filter(Boolean).join(' ')}`;
  return blocks([
    ['Usage:', call(args, options.length > 0 ? '[options]' : '')],
    ...[summary, ...details].map((text) => wrap(text, WIDTH)),
    options.length > 0 ? ['Options:', ...table(options)] : [],
    ['Examples:', ...examples.map((example) => call(example))],
  ]);
}

function blocks(all: readonly (readonly string[])[]): string {
  return `${all.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n')}\n`;
}

function table(rows: readonly (readonly [string, string])[]): string[] {
  const indent = 4 + Math.max(...rows.map(([name]) => name.length));
  return rows.flatMap(([name, help]) =>
    wrap(help, WIDTH - indent).map((line, i) => (i === 0 ? `  ${name}` : '').padEnd(indent) + line),
  );
}

function wrap(text: string, width: number): string[] {
  return text.match(new RegExp(String.raw`\S.{0,${width - 1}}(?= |$)`, 'g')) ?? [];
}
