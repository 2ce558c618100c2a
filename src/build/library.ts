/** What the library needs beside its code: the script of its threads, and its types. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

const FOLDER = join(import.meta.dirname, '..', 'library');
/** The files that declare all that is public. */
const PUBLIC = ['main', 'types', 'usage-error', 'check-failed'];

export function besideLibrary(): Plugin {
  return {
    name: 'beside-library',
    apply: ({ build }) => build?.ssr === 'src/library/main.ts',
    buildStart() {
      this.emitFile({ type: 'chunk', id: join(FOLDER, 'thread.ts'), fileName: 'thread.js' });
    },
    async generateBundle() {
      const { default: ts } = await import('typescript');
      for (const name of PUBLIC) {
        const { outputText } = ts.transpileDeclaration(readFileSync(join(FOLDER, `${name}.ts`), 'utf8'), {});
        // Node's way to find modules needs their endings.
        const source = outputText.replace(/from '(\.\/[\w-]+)'/g, "from '$1.js'");
        this.emitFile({ type: 'asset', fileName: `${name}.d.ts`, source });
      }
    },
  };
}
