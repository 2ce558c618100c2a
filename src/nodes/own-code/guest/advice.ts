/** QuickJS is brief. Its commonest errors get a second sentence, which says what to do. */
import { GuestStopped, LIMITS, shortened, stoppedBy } from './limits';
import type { Program } from './program';

const IN_PLACE_OF = new Map([
  ['crypto', 'Use Math.random().'],
  ['fetch', 'Use node.send or node.rpc.'],
  ['localStorage', 'Use node.disk.'],
  ['setImmediate', 'Use setTimeout.'],
]);
const KEYWORD = /^(if|for|while|switch|catch|function|async|await|return|typeof)$/;
const FENCE = /^\s*(```|~~~)/;
const TYPES = /[\w)]\??: (string|number|boolean|any|unknown|void)\b|^\s*(interface|type|enum) \w|new \w+</;

export function withAdvice(error: GuestStopped, { language, source }: Program): GuestStopped {
  const lines = source.split('\n');
  const fence = lines.findIndex((line) => FENCE.test(line));
  // A fence around all the code is valid JavaScript, which fails with any error.
  if (FENCE.test(source) || (fence >= 0 && error.message.includes('SyntaxError') && error.line <= fence + 1))
    return stoppedBy('this line is a Markdown fence. Keep only the code between the fences', fence + 1);
  const code = shortened(lines[error.line - 1] ?? '', LIMITS.textLength);
  const advice = adviceOn(error.message, code, language);
  return advice ? new GuestStopped(`${error.message} ${advice}`, error.line) : error;
}

function adviceOn(error: string, code: string, language: Program['language']): string | undefined {
  if (error.endsWith('TypeError: not a function.')) {
    const called = new Set(code.match(/[\w$][\w$.]*(?=\()/g)?.filter((name) => !KEYWORD.test(name)));
    return called.size > 0 ? `Check what this line calls: ${[...called].join(', ')}.` : undefined;
  }
  if (error.includes('SyntaxError') && /[‘’“”„]/.test(code))
    return `This line has curly quotes. Write straight ones: ' or ".`;
  if (language === 'js' && error.includes('SyntaxError') && TYPES.test(code))
    return 'If this is TypeScript, choose that language, or end the name of the file with .ts.';
  return IN_PLACE_OF.get(/ReferenceError: (\w+) is not defined/.exec(error)?.[1] ?? '');
}
