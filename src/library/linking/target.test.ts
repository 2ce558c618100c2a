// @quick
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { importMapFor } from './import-map';
import { targetOf } from './target';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-target-')));
const FILES = {
  'deno.json': {
    imports: { short: 'npm:zod@^3.24.4', 'cdn/': 'https://esm.sh/', log: './log.ts', old: 'npm:gone' },
    scopes: { './inner/': { log: './inner/log.ts' } },
  },
  'node_modules/zod/package.json': { exports: { '.': './main.js', './v4': './four.js' } },
  'node_modules/@jsr/std__data-structures/package.json': { exports: { './binary-heap': './heap.js' } },
  ...Object.fromEntries(
    [
      ...['log.ts', 'inner/log.ts'],
      ...['zod/main.js', 'zod/four.js', '@a/b/index.js', '@a/b/c.js', 'ts-pattern/index.js', 'old/index.js']
        .concat('@jsr/std__data-structures/heap.js')
        .map((name) => `node_modules/${name}`),
    ].map((name) => [name, 0]),
  ),
};
for (const [name, content] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), JSON.stringify(content));
}
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function found(id: string, from = 'a.ts'): string {
  const target = targetOf(id, join(folder, from), true, importMapFor(join(folder, 'a.ts')));
  if (!target) return 'nothing';
  if ('builtIn' in target) return target.builtIn;
  return relative(folder, String(target.file)).replaceAll('\\', '/').replace('node_modules/', '');
}

it.each(
  Object.entries({
    'zod/main.js': `npm:zod npm:/zod@3/ jsr:@zod/zod@4 short cdn/zod@3 https://deno.land/x/zod/mod.ts
      https://deno.land/x/zod@v3.22.4/index.ts https://esm.sh/v135/zod@3.22.4/es2022/zod.mjs https://esm.sh/*zod?bundle
      https://unpkg.com/zod@3/lib/index.mjs https://cdn.jsdelivr.net/npm/zod@3/+esm https://cdn.skypack.dev/zod?dts
      https://esm.run/zod https://jspm.dev/npm:zod@3`,
    'zod/four.js':
      'npm:zod@^3.25/v4 short/v4 https://esm.sh/zod@3/v4?target=deno https://unpkg.com/zod/v4/index.js',
    '@a/b/index.js': 'jsr:@a/b@^1 npm:@a/b https://esm.sh/jsr/@a/b@1 https://unpkg.com/@a/b@1.0.0',
    '@a/b/c.js': 'jsr:@a/b@1/c https://cdn.jsdelivr.net/npm/@a/b@1/c.min.js',
    'ts-pattern/index.js': 'https://deno.land/x/ts_pattern@v5/src/index.ts',
    '@jsr/std__data-structures/heap.js': `jsr:@std/data-structures@1/binary-heap @std/data-structures/binary-heap
      https://deno.land/std@0.224.0/data_structures/binary_heap.ts`,
    'node:readline': 'https://deno.land/std@0.177.0/node/readline.ts',
    events: 'npm:events@3',
    'log.ts': 'log',
    'old/index.js': 'old',
    nothing: `https://deno.land/x/zod/other.ts https://deno.land/x/events/mod.ts https://example.com/zod
      https://esm.sh/gh/zod/zod https://deno.land/std/node/net.ts jsr:@a/c`,
  }),
)('%s', (target, text) => {
  const ids = text.split(/\s+/);
  expect(ids.map((id) => [id, found(id)])).toEqual(ids.map((id) => [id, target]));
});

it('applies a scope to its folder, and no import map to a library', () => {
  expect([found('log', 'inner/a.ts'), found('log', 'node_modules/zod/main.js')]).toEqual([
    'inner/log.ts',
    'nothing',
  ]);
});
