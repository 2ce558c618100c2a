/** The module `virtual:kind-specs`: what the builder knows of node kinds, as plain data. */
import { join } from 'node:path';
import { runnerImport, type Plugin } from 'vite';

export function kindsAsData(): Plugin {
  return {
    name: 'kinds-as-data',
    resolveId: { filter: { id: /^virtual:kind-specs$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:kind-specs$/ },
      async handler() {
        const { module } = await runnerImport<{ specs: unknown }>(join(import.meta.dirname, 'kind-specs.ts'));
        return `export default JSON.parse(${JSON.stringify(JSON.stringify(module.specs))});`;
      },
    },
  };
}
