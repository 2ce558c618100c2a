/** What Vitest needs beside its settings: which files to run, and two plugins that keep it fast and correct. */
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vitest/config';

/** Unit tests compile a module anew that is made of other files: its own source does not tell when they change. */
export function listsStayFresh(): Plugin {
  return {
    name: 'lists-stay-fresh',
    configureVitest: ({ defineCacheKeyGenerator: defineKey }) => {
      defineKey(({ id, sourceCode }) =>
        /import\.meta\.glob|@shown/.test(sourceCode) ||
        /(\?(story|code|functions)|:variant-names|:search-entries)$/.test(id)
          ? false
          : undefined,
      );
    },
  };
}

/** What is known only inside the function that the test runner makes of a module. */
const SETTLE = `
for (const [name, value] of Object.entries(__vite_ssr_exports__))
  if (value !== undefined) Object.defineProperty(__vite_ssr_exports__, name, { value });
Object.create(__vite_ssr_exports__);`;

/**
 * In unit tests every use of an imported name calls a getter: simulations take two to four times as long. So once a
 * module has run, its exports are made plain values, and the object that holds them a prototype, which engines keep
 * in a form that is fast to read. No module may export a variable that changes.
 */
export function exportsAreValues(): Plugin {
  return {
    name: 'exports-are-values',
    enforce: 'post',
    apply: (_config, { mode }) => mode === 'test',
    transform: (code, id) => (/\/src\/.+\.tsx?$/.test(id) ? { code: code + SETTLE, map: null } : undefined),
  };
}

/** All unit tests, or those that a test command has listed in a file. */
export function testFiles(): string[] {
  const list = process.env.FAULTLINE_FILES;
  return list === undefined
    ? ['src/**/*.test.{ts,tsx}']
    : (JSON.parse(readFileSync(list, 'utf8')) as string[]);
}
