// @quick
import { describe, expect, it } from 'vitest';
import { COMMANDS, optionNames } from './commands';
import { sim } from './testing/sim';
import { commandUsage } from './usage';
import { readWords } from './words';

it('--help is a short list of all commands', async () => {
  const { code, out } = await sim('--help');
  expect(code).toBe(0);
  for (const name of Object.keys(COMMANDS)) expect(out).toMatch(new RegExp(`^  ${name} +[A-Z]`, 'm'));
  expect(out.split('\n').length).toBeLessThan(30);
});

it('a command has its own help, also when it is given its arguments', async () => {
  expect(await sim('sweep', '--help')).toEqual({ code: 0, out: commandUsage('sweep'), err: '' });
  expect((await sim('test', 'ids', 'ids.js', '-h')).out).toBe(commandUsage('test'));
});

describe.each(Object.entries(COMMANDS))('the help of %s', (name, command) => {
  it('has every word of its texts, in lines of at most 100 characters', () => {
    const [text] = commandUsage(name).split('Examples:');
    const written = [
      command.summary,
      ...(command.details ?? []),
      ...command.options.map((row) => row.join(' ')),
    ];
    for (const one of written) expect(text.replace(/\s+/g, ' ')).toContain(one);
    expect(text.split('\n').filter((line) => line.length > 100)).toEqual([]);
  });

  it('has options and examples that the command takes', () => {
    const options = command.options.map(([usage], i) => [
      `--${optionNames(command)[i]}`,
      ...(usage.includes(' ') ? ['1'] : []),
    ]);
    const examples = command.examples.map((example) => example.split(/[<>]/)[0].match(/"[^"]*"|\S+/g) ?? []);
    for (const words of [...options, ...examples])
      expect(readWords([name, ...words]).positionals[0]).toBe(name);
  });
});
