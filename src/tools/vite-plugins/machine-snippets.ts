/** The module `virtual:machine-snippets`: each XState machine of the patterns as a program of its own, cut from its source. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync, Visitor, type ESTree, type Plugin } from 'vite';

const PATTERNS = join(import.meta.dirname, '../../patterns');

type Span = { start: number; end: number };

function property(object: ESTree.Node | undefined, name: string): ESTree.Node | undefined {
  if (object?.type !== 'ObjectExpression') return undefined;
  for (const one of object.properties)
    if (one.type === 'Property' && one.key.type === 'Identifier' && one.key.name === name) return one.value;
  return undefined;
}

/** The snippets of a file by the id of their machine. They are JavaScript, and need only XState. */
function snippetsIn(file: string, source: string): [id: string, snippet: string][] {
  const { program } = parseSync(file, source);
  const machines: { config: ESTree.Node; guards?: ESTree.Node }[] = [];
  const names: (Span & { name: string })[] = [];
  const types: Span[] = [];
  const noteType = ({ expression, end }: { expression: Span; end: number }): void => {
    types.push({ start: expression.end, end });
  };
  new Visitor({
    CallExpression({ callee, arguments: [config] }) {
      if (callee.type !== 'MemberExpression' || callee.object.type !== 'CallExpression') return;
      if (callee.property.type === 'Identifier' && callee.property.name === 'createMachine')
        machines.push({ config, guards: property(callee.object.arguments[0], 'guards') });
    },
    Identifier(node) {
      names.push(node);
    },
    TSAsExpression: noteType,
    TSSatisfiesExpression: noteType,
  }).visit(program);
  const holds = (outer: Span, inner: Span): boolean => outer.start <= inner.start && inner.end <= outer.end;
  const textOf = (span: Span, indent = ''): string =>
    types
      .filter((type) => holds(span, type))
      .sort((a, b) => b.start - a.start)
      .reduce((text, { start, end }) => text.slice(0, start) + text.slice(end), source.slice(0, span.end))
      .slice(span.start)
      .replaceAll('\n', `\n${indent}`);
  const constants = program.body
    .flatMap((top) => (top.type === 'VariableDeclaration' ? top.declarations : []))
    .flatMap(({ id, init }) => (id.type === 'Identifier' && init ? [{ name: id.name, init }] : []));
  return machines.map(({ config, guards }) => {
    const used: Span[] = guards ? [config, guards] : [config];
    const declarations: string[] = [];
    for (const { name, init } of constants.toReversed()) {
      if (!names.some((one) => one.name === name && used.some((span) => holds(span, one)))) continue;
      used.push(init);
      declarations.unshift(`const ${name} = ${textOf(init)};`);
    }
    const id = property(config, 'id');
    if (id?.type !== 'Literal') throw new Error(`${file}: write the id of each machine as a string.`);
    const implementations = guards ? `  {\n    guards: ${textOf(guards, '  ')},\n  },\n` : '';
    const call = `export const machine = createMachine(\n  ${textOf(config, '  ')},\n${implementations});\n`;
    return [
      String(id.value),
      ["import { createMachine } from 'xstate';", ...declarations, call].join('\n\n'),
    ];
  });
}

export function machineSnippets(): Plugin {
  return {
    name: 'machine-snippets',
    resolveId: { filter: { id: /^virtual:machine-snippets$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:machine-snippets$/ },
      handler() {
        const snippets = readdirSync(PATTERNS, { recursive: true, encoding: 'utf8' })
          .filter((name) => /machines?\.ts$/.test(name))
          .sort()
          .flatMap((name) => {
            const file = join(PATTERNS, name);
            this.addWatchFile(file);
            return snippetsIn(file, readFileSync(file, 'utf8'));
          });
        return `export default ${JSON.stringify(Object.fromEntries(snippets))};`;
      },
    },
  };
}
