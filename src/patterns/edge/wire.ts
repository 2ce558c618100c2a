/** HTTP messages as text: as they are on the wire, and as a user types them. */
import { headerOf, METHODS, reasonOf, type HttpHeaders, type HttpRequest, type HttpResponse } from './http';

const VERSION = 'HTTP/1.1';
/** A name that is reserved for examples. */
const HOST = 'api.example';
/** A typed request is one line. These two characters stand for its line breaks. */
const BREAK = '\\n';

function textOf(first: string, headers: HttpHeaders, body: string): string {
  const head = [first, ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`)].join('\n');
  return body === '' ? head : `${head}\n\n${body}`;
}

export function formatRequest(request: HttpRequest): string {
  const { method, target, headers, body } = request;
  const all = headerOf(request, 'Host') === null ? { Host: HOST, ...headers } : headers;
  return textOf(`${method} ${target} ${VERSION}`, all, body);
}

export function formatResponse({ status, headers, body }: HttpResponse): string {
  return textOf(`${VERSION} ${status} ${reasonOf(status)}`, headers, body);
}

/** A request for editing. It has no version and no host, because typed texts are short. */
export function draftOf({ method, target, headers, body }: HttpRequest): string {
  return textOf(`${method} ${target}`, headers, body);
}

/** [ED4] Reads a typed request. @returns a sentence when the text is no request */
export function parseRequest(text: string): HttpRequest | string {
  const [head, ...rest] = text.trim().split(BREAK + BREAK);
  const [first, ...fields] = head.split(BREAK);
  const [word, target = '', version = VERSION, ...more] = first.trim().split(/\s+/);
  const method = METHODS.find((one) => one === word);
  if (method === undefined) return `A request begins with one of ${METHODS.join(', ')}.`;
  if (!target.startsWith('/')) return 'After the method comes a path that begins with a slash.';
  if (version !== VERSION || more.length > 0) return 'A path has no spaces: write %20 for a space.';
  const pairs = fields.map((line) => /^([A-Za-z][\w-]*):(.*)$/.exec(line.trim()));
  const headers = new Map<string, [name: string, value: string]>();
  for (const [index, pair] of pairs.entries()) {
    if (pair === null) return `Line ${index + 2} is no header: write it as Name: value.`;
    const [, name, value] = pair;
    if (headers.has(name.toLowerCase())) return `The header ${name} is there twice.`;
    headers.set(name.toLowerCase(), [name, value.trim()]);
  }
  return { method, target, headers: Object.fromEntries(headers.values()), body: rest.join(BREAK + BREAK) };
}
