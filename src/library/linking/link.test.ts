// @quick
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runnerFor } from '../../exercises/testing/checks';
import { solutionAt } from '../solution';

type Files = Record<string, string>;

/** What the first of some files fails with in `echo`. Paths start at their folder. */
async function told(files: Files): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-link-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const says = await solutionAt(join(folder, Object.keys(files)[0])).then(
    async ({ program, placed }) =>
      placed((await runnerFor('echo', program))({ seed: 1, inputs: [] }).failure?.says ?? 'passed'),
    String,
  );
  return says.replaceAll(folder, '').replaceAll('\\', '/');
}

const library = (manifest: object, files: Files): Files =>
  Object.fromEntries(
    Object.entries({ 'package.json': JSON.stringify(manifest), ...files }).map(([name, text]) => [
      `node_modules/lib/${name}`,
      text,
    ]),
  );
const TELLS = "import value from 'lib';\nthrow new Error(value);";

describe('imports are linked', { timeout: 60_000 }, () => {
  it.each<[string, Files]>([
    [
      'CommonJS without an ending',
      {
        run: "#!/usr/bin/env node\nif (require.main === module) throw new Error(require('./lib').a);",
        'lib/index.js': "exports.a = require('../a.json')[0];",
        'a.json': '["it"]',
      },
    ],
    [
      'TypeScript by its first line',
      {
        run: "#!/usr/bin/env bun\nimport { a, type A } from './A.js';\nawait null;\nif (import.meta.main) throw new Error(a as A);",
        'a.ts': "export type A = string;\nexport const a: A = import.meta.main ? '' : 'it';",
      },
    ],
    [
      'a circle',
      {
        'a.mjs': "import { b } from './b.mjs';\nexport const a = 'it';\nthrow new Error(b());",
        'b.mjs': "import { a } from './a.mjs';\nexport const b = () => a;",
      },
    ],
    [
      'import()',
      {
        'a.js': "throw new Error((await import('./b.js')).default);",
        'b.js': "const module = `${'@'}`.replace(/[`'@]/, 'it'); // require('./c')\nexport default module;",
      },
    ],
    [
      'exports with conditions',
      {
        'a.js': TELLS,
        ...library(
          { exports: { '.': { node: './no.js', import: { default: './a.js' } }, './*': './in/*.js' } },
          { 'a.js': "export { default } from 'lib/b';", 'in/b.js': "export default 'it';" },
        ),
      },
    ],
    [
      'the field browser',
      {
        'a.js': TELLS,
        ...library(
          { main: 'a', browser: { './a.js': './b.js', net: false } },
          {
            'a.js': '',
            'b.js': "require('net');\ntry { require('other'); } catch { module.exports = 'it'; }",
          },
        ),
      },
    ],
    [
      'npm: and #',
      {
        'a.js': TELLS.replace('lib', 'npm:lib@1'),
        ...library(
          { imports: { '#b': './b.js' } },
          { 'index.js': "module.exports = require('#b');", 'b.js': "module.exports = 'it';" },
        ),
      },
    ],
    ...Object.entries({
      'addresses and import maps': '',
      'addresses and import maps, by the bundler': 'await null;',
    }).map(([name, wait]): [string, Files] => [
      name,
      {
        'src/a.ts':
          "import { value, Emitter, assertEquals, deferred } from '@/deps.ts';\nconst later = deferred(); new Emitter().on('a', later.resolve).emit('a', value);\nassertEquals([await later], ['it']); throw new Error(value);",
        'src/deps.ts': `export { default as value } from 'https://deno.land/x/lib@v1.0.0/mod.ts';
          export { EventEmitter as Emitter } from '$std/node/events.ts';
          export { assertEquals } from '$std/testing/asserts.ts';
          export { deferred } from '$std/async/deferred.ts'; ${wait}`,
        'deno.jsonc': '{ "importMap": "./maps/a.json", /* a comment */ }',
        'maps/a.json': '{ "imports": { "@/": "../src/", "$std/": "https://deno.land/std@0.177.0/" } }',
        ...library({}, { 'index.js': "module.exports = 'it';" }),
      },
    ]),
    [
      'an installed @std/async before the built-in one',
      {
        'a.js': "import { retry } from 'jsr:@std/async@1';\nthrow new Error(retry);",
        'node_modules/@std/async/index.js': "exports.retry = 'it';",
      },
    ],
    [
      'await in an imported file, by the bundler',
      { 'a.js': TELLS.replace('lib', './b.js'), 'b.js': "export default await Promise.resolve('it');" },
    ],
  ])('%s', async (_, files) => {
    expect(await told(files)).toMatch(
      new RegExp(`stopped in line \\d of /${Object.keys(files)[0]}: Error: it\\.`),
    );
  });

  it('leaves the text of an error as it is', async () => {
    expect(await told({ 'a.js': "import './b.js';", 'b.js': "throw new Error('in line 3');" })).toContain(
      'stopped in line 1 of /b.js: Error: in line 3.',
    );
  });

  it('names the line of the author for an error deep in a library', async () => {
    const deep = 'const down = (n) => (n ? down(n - 1) + 1 : nothing);\nmodule.exports = () => down(20) + 1;';
    const files = {
      'a.js': "import run from 'lib';\n\nnode.on('echo', () => {\n  run();\n});",
      ...library({}, { 'index.js': deep }),
    };
    expect(await told(files)).toContain('stopped in line 4 of /a.js: ReferenceError: nothing');
  });

  it.each<[string, Files]>([
    [
      'line 2 of deps.ts needs https://deno.land/x/no_such@v3.2.1/mod.ts, but nothing is downloaded. Save the module in your project, or if npm has the same library: npm install no-such@3.',
      {
        'a.ts': "import './deps.ts';",
        'deps.ts': "\nexport * from 'https://deno.land/x/no_such@v3.2.1/mod.ts';",
      },
    ],
    [
      'line 1 of a.js needs lib (jsr:@a/b@1), but nothing is downloaded. Install it: npx jsr add @a/b.',
      { 'a.js': TELLS, 'deno.json': '{ "imports": { "lib": "jsr:@a/b@1" } }' },
    ],
    [
      'line 1 of a.js needs lib, and deno.json cannot be read: line 1',
      { 'a.js': TELLS, 'deno.json': '{ imports }' },
    ],
    [
      'line 1 of a.js needs npm:lib/no, but the installed lib has no such file.',
      { 'a.js': "import 'npm:lib/no';", ...library({}, { 'index.js': '' }) },
    ],
    [
      'line 1 of a.js needs https://example.com/a.js, but nothing is downloaded. Save the file',
      { 'a.js': "import 'https://example.com/a.js';" },
    ],
    [
      'line 1 of b.js needs node:net, but a node has only',
      { 'a.js': "import './b.js';", 'b.js': "require('node:net');" },
    ],
    ['line 1 of a.js needs lib, which is not installed.', { 'a.js': TELLS }],
    ['line 1 of a.js needs ./b, and there is no such file.', { 'a.js': "require('./b');" }],
    ['line 2 of b.ts cannot be read: SyntaxError', { 'a.js': "import './b';", 'b.ts': '\nconst = 1;' }],
    [
      'with its imports it has more than 1 MB',
      { 'a.js': TELLS, ...library({}, { 'index.js': `module.exports = '${'a'.repeat(1e6)}';` }) },
    ],
  ])('refuses with “%s”', async (says, files) => {
    expect(await told(files)).toContain(`was not run: ${says}`);
  });
});
