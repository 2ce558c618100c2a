/** The module `virtual:kind-specs`: what the builder knows of node kinds, as plain data. */
import type { Plugin } from 'vite';
import { loadCatalogue } from './load-catalogue.ts';

export function kindsAsData(): Plugin {
  return {
    name: 'kinds-as-data',
    resolveId: { filter: { id: /^virtual:kind-specs$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:kind-specs$/ },
      async handler() {
        const { specs } = await loadCatalogue();
        return `export default JSON.parse(${JSON.stringify(JSON.stringify(specs))});`;
      },
    },
  };
}
