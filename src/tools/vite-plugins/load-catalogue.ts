import { bundle } from './bundled.ts';

export type Catalogue = Awaited<ReturnType<typeof import('./catalogue').catalogue>>;

async function load(): Promise<Catalogue> {
  const code = `${await bundle('catalogue.ts', true)}\n//# sourceURL=catalogue.ts`;
  const address = `data:text/javascript;base64,${Buffer.from(code).toString('base64')}`;
  return ((await import(address)) as typeof import('./catalogue')).catalogue();
}

let loading: Promise<Catalogue> | undefined;

/** The kinds and labs, as they were when a plugin first asked for them. */
export const loadCatalogue = (): Promise<Catalogue> => (loading ??= load());
