/** The line format of `redis MONITOR`: the time, the client, the command, and its words. */

const LINE = /^\+?\d+\.\d+ \[\d+ [^\]]+\] "/;

export function isMonitorLine(line: string): boolean {
  return LINE.test(line);
}

/** Names of the first words of a line, and the place of the key among them. */
export const MONITOR_TITLES = ['time', 'client', 'command', 'key'];
export const MONITOR_KEY = 3;

/**
 * Commands without a key, commands with several keys, and commands whose keys follow a script and the number of keys.
 */
const KEYLESS =
  /^(auth|client|cluster|command|config|dbsize|debug|discard|echo|exec|flush(all|db)|hello|info|keys|latency|monitor|multi|p?subscribe|ping|publish|quit|randomkey|replconf|reset|scan|script|select|slowlog|time|unwatch|wait)$/i;
const MANY = /^(del|exists|mget|touch|unlink|watch)$/i;
const PAIRS = /^msetn?x?$/i;
const SCRIPT = /^(eval(sha)?(_ro)?|fcall(_ro)?)$/i;

/** The keys of a command. @param words all words of its line */
export function keysOfCommand(words: readonly string[]): readonly string[] {
  const [, , command = '', ...args] = words;
  if (KEYLESS.test(command)) return [];
  if (MANY.test(command)) return args;
  if (PAIRS.test(command)) return args.filter((_, place) => place % 2 === 0);
  if (SCRIPT.test(command)) return args.slice(2, 2 + Number(args[1]));
  return args.slice(0, 1);
}
