/** The first syntax error of a program, from the compilers that run it, with its position in the source. */
import { withoutImports } from '../imports';
import { GuestStopped, LIMITS, reasonOf } from '../limits';
import type { Program } from '../program';
import { asFunction, javaScriptOf } from '../script';
import { instantiate, type QuickJs } from '../wasm';
import { guarded, KeptBusy } from '../../shared/watchdog';
import { ASYNC, outlineOf, startOfLine, tokenAt } from './text';

declare const TextEncoder: new () => { encode: (text: string) => Uint8Array };
declare const TextDecoder: new () => { decode: (bytes: Uint8Array) => string };
const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];

export interface ParseError {
  /** In the words of the compiler. */
  message: string;
  /** The offset in the source, or null if the compiler gives none. */
  at: number | null;
}

/** An error in the compiled text, with the rest of its line. */
type ScriptError = { message: string; line: number; after: string };

/** Flags of `JS_Eval`. */
const [MODULE, COMPILE_ONLY] = [1, 32];
/** An instance that only compiles, and a place in it for the length of a string. */
let parser: { js: QuickJs; lengthAt: number } | undefined;

function newParser(): NonNullable<typeof parser> {
  const js = instantiate({ host_interrupt: () => 0, host_promise_rejection: () => 0, host_call: () => 0 });
  js._initialize();
  js.qjs_init();
  js.qjs_set_max_stack_size(LIMITS.stackBytes);
  return { js, lengthAt: js.wasm_malloc(4) };
}

/** @returns the text and the stack of the error */
function compile(script: string, flags: number): string[] | null {
  const { js, lengthAt } = (parser ??= newParser());
  const bytes = encoder.encode(`stack\0${script}\0`);
  const name = js.wasm_malloc(bytes.length);
  new Uint8Array(js.memory.buffer).set(bytes, name);
  const read = (value: number): string => {
    const at = js.qjs_get_string_len(value, lengthAt);
    const [length] = new Int32Array(js.memory.buffer, lengthAt, 1);
    const text = decoder.decode(new Uint8Array(js.memory.buffer, at, length));
    js.qjs_free_cstring(at);
    js.qjs_free_value(value);
    return text;
  };
  // The word before the script is the name of its file, and also of the error's property.
  const start = bytes.indexOf(0) + 1;
  const result = js.qjs_eval(name + start, bytes.length - start - 1, name, flags | COMPILE_ONLY);
  const error = js.qjs_is_exception(result) ? js.qjs_get_exception() : null;
  const texts = error === null ? null : [js.qjs_get_prop_string(error, name), error].map(read).reverse();
  js.qjs_free_value(result);
  js.wasm_free(name);
  return texts;
}

function scriptError(script: string, flags = 0): ScriptError | null {
  let texts: string[] | null;
  try {
    texts = guarded(() => compile(script, flags));
  } catch (error) {
    parser = undefined;
    if (error instanceof KeptBusy) throw error;
    // The host's stack has ended. The guest reports that limit.
    return null;
  }
  if (!texts?.[0].startsWith('SyntaxError: ')) return null;
  const [line = 0, column = 1] = /:(\d+):(\d+)/.exec(texts[1])?.slice(1).map(Number) ?? [];
  const text = script.split('\n')[line - 1] ?? '';
  // Columns count bytes.
  const before = decoder.decode(encoder.encode(text).subarray(0, column - 1));
  return { message: texts[0].slice('SyntaxError: '.length), line, after: text.slice(before.length) };
}

/** Types and imports change a line, so the place is found by its token: the same one, counted from the end. */
function located({ message, line, after }: ScriptError, source: string): ParseError {
  if (line === 0) return { message, at: null };
  const start = startOfLine(source, line);
  const [text] = source.slice(start).split('\n', 1);
  if (text.endsWith(after)) return { message, at: start + text.length - after.length };
  const token = tokenAt(after, 0);
  const [pieces, later] = [text.split(token), after.split(token).length - 1];
  const column = pieces.length > later ? pieces.slice(0, -later).join(token).length : text.search(/\S|$/);
  return { message, at: start + column };
}

export const isMisplacedAwait = ({ message }: { message: string }): boolean =>
  /unexpected 'await' keyword|for await is only valid/.test(message);

function firstError(code: string): ScriptError | null {
  const withImports = scriptError(asFunction(code));
  const script = asFunction(withImports ? withoutImports(code) : code);
  const error = withImports && scriptError(script);
  // In a script `await` is also a name, so `await (x)` compiles. In a module it is always the keyword. QuickJS never
  // frees a module that compiles, so this one ends with an error.
  const asModule = script.includes('await') ? scriptError(`${script}\n)`, MODULE) : null;
  return asModule && isMisplacedAwait(asModule) ? asModule : error;
}

function typeScriptError(error: GuestStopped, source: string): ParseError {
  const message = reasonOf(error).replace(/\.$/, '');
  if (error.line === 0) return { message, at: null };
  const start = startOfLine(source, error.line);
  const [text] = source.slice(start).split('\n', 1);
  const at = start + Math.min(error.column ?? text.search(/\S|$/), text.length);
  const inner = errorInsideArrow(source, at);
  return inner?.at && inner.at > at ? inner : { message, at };
}

/** Sucrase blames the head of an arrow function for any error in its body, unless it is `async` and not generic. */
function errorInsideArrow(source: string, at: number): ParseError | null {
  const start = source.lastIndexOf('\n', at) + 1;
  const generic = /(?<=(?:[=(,:]|\basync)\s*)<[\w$][^()]*>(?=\()/.exec(source.slice(start).split('\n', 1)[0]);
  if (generic) {
    const [from, { length }] = [start + generic.index, generic[0]];
    return parseError({
      language: 'ts',
      source: source.slice(0, from) + ' '.repeat(length) + source.slice(from + length),
    });
  }
  const arrow = arrowBefore(source, at);
  if (arrow === undefined) return null;
  const error = parseError({ language: 'ts', source: source.slice(0, arrow) + ASYNC + source.slice(arrow) });
  return error?.at ? { ...error, at: error.at - ASYNC.length } : null;
}

/** The start of the arrow function whose parameters and return type end before `at`, unless it is `async`. */
function arrowBefore(source: string, at: number): number | undefined {
  if (!/^(:.*)?=>/.test(source.slice(at))) return undefined;
  const { code, pairs } = outlineOf(source);
  const open = pairs.findLast(
    ([, close]) => close < at && at - close < 200 && /^\)\s*(:[^]*)?$/.test(code.slice(close, at)),
  )?.[0];
  return open === undefined || code.slice(0, open).trimEnd().endsWith('async') ? undefined : open;
}

export function parseError(program: Program): ParseError | null {
  try {
    const error = firstError(guarded(() => javaScriptOf(program)));
    return error && located(error, program.source);
  } catch (error) {
    if (error instanceof GuestStopped) return typeScriptError(error, program.source);
    throw error;
  }
}
