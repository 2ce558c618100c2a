/**
 * Gives each function that is tagged `@shown` a twin: its own text with probes. The function gains one `if`, which
 * calls the twin while the Code panel replays an event.
 */
import { join } from 'node:path/posix';
import { normalizePath, type Plugin } from 'vite';
import { functionKey } from '../../../scenario/lab/shown-code.ts';
import { taggedFunctions, type TaggedFunction } from './parse.ts';
import { withProbes } from './probes.ts';

const SOURCE_ROOT = join(normalizePath(import.meta.dirname), '../../../');
const GATE = join(SOURCE_ROOT, 'run/code/gate.ts');

/** `a {b} c` becomes `["a ", b, " c"]`. */
function partsOf(template: string): string {
  const parts = template.split(/\{([^}]*)\}/).map((part, at) => (at % 2 === 1 ? part : JSON.stringify(part)));
  return `[${parts.join()}]`;
}

function twinOf(source: string, tagged: TaggedFunction): string {
  const { name, node, params, title, formats, changes, hides } = tagged;
  const text = source.slice(node.body.start, node.body.end).replace(/\/\/.*/g, '');
  // Plain names, and fields with their owners, such as `window.failed`.
  const fields = [...text.matchAll(/(?=\b(\w+\.\w+))/g)].map(([, field]) => field);
  const names = [...new Set([...(text.match(/\w+/g) ?? []), ...fields, ...changes])]
    .filter((one) => !hides.includes(one))
    .join(' ');
  const formatters = formats.map(([field, template]) => `${field}:($)=>${partsOf(template)}`);
  const begin = `$p.begin(()=>${partsOf(title)},'${names}',{${formatters.join()}});`;
  return `function ${name}$twin($p,${params.join()}){${begin}${withProbes(source, tagged).statements}}`;
}

/** The source with its twins at the end. No line moves, so source maps stay right. */
export function withTwins(file: string, source: string, gate = GATE): string {
  let code = source;
  for (const tagged of taggedFunctions(file, source).reverse()) {
    const { name, node, params } = tagged;
    const call = `$gate.tracer('${functionKey(file, name)}',${name}$twin,[${params.join()}])`;
    const at = node.body.start + 1;
    code = `${code.slice(0, at)}if($gate.tracer!==null)return ${call};${code.slice(at)}\n${twinOf(source, tagged)}`;
  }
  return code === source ? source : `${code}\nimport { gate as $gate } from ${JSON.stringify(gate)};`;
}

/** @param apply `serve` for the development server and unit tests. Of the builds only the worker's and one of the benchmark have twins. */
export function twins(apply?: 'serve'): Plugin {
  return {
    name: 'twins',
    enforce: 'pre',
    apply,
    transform: {
      filter: { id: /\/src\/(patterns|nodes|kernel)\/.+\.ts$/, code: '@shown' },
      handler: (source, id) => ({ code: withTwins(id.slice(SOURCE_ROOT.length), source), map: null }),
    },
  };
}
