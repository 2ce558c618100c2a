import { describe, expect, it } from 'vitest';
import { APP_LAYERS, LAYERS, PURE, MODULES, TOOLKITS } from './testing/layers';
import { importsOf, sources, type Import, type Source } from './testing/sources';

/** Files that find modules by glob. All others import modules by name. */
const GLOB_FILES = [
  'nodes/index.ts',
  'nodes/details.ts',
  'nodes/invariants.ts',
  'nodes/own-code/guest/link.ts',
  'labs/index.ts',
  'labs/outages/cards.ts',
  'labs/outages/index.ts',
  'labs/lessons.ts',
  'labs/claims.ts',
  'labs/guides.ts',
  'labs/figures.ts',
  'labs/released.ts',
  'labs/keywords.ts',
  'labs/thumbnails.ts',
  'labs/former-questions.ts',
  'library/at-hand.ts',
  'drawing/widgets/renderers.ts',
  'app/pages/own-system/starts.tsx',
  'app/views/views.ts',
  'app/features/panels/stories.ts',
  'app/features/code/sources.ts',
];

const byName = new Map(sources.map((source) => [source.path.replace(/\.\w+$/, ''), source]));
const sourceOf = (target: string): Source | undefined => byName.get(target) ?? byName.get(`${target}/index`);

function mayImport({ layer }: Source, { target, typesOnly }: Import): boolean {
  const { values, types } = LAYERS[layer];
  return [layer, '../docs', ...values, ...(typesOnly ? types : [])].some((folder) => isIn(target, folder));
}

function isIn(path: string, folder: string): boolean {
  const names = path.split('/').slice(0, -1);
  return folder.split('/').every((name, i) => name === '*' || name === names[i]);
}

/**
 * Ways of imports that lead back to their start. `import()` counts: it is safe for the order of loading, but neither
 * file can be read or tested without the other.
 */
function circles(): string[] {
  const seen = new Set<Source>();
  const follow = (source: Source | undefined, way: readonly string[]): string[] => {
    if (!source) return [];
    const further = [...way, source.path];
    if (way.includes(source.path)) return [further.slice(way.indexOf(source.path)).join(' → ')];
    if (seen.has(source)) return [];
    seen.add(source);
    return importsOf(source)
      .filter(({ loads }) => loads)
      .flatMap(({ target }) => follow(sourceOf(target), further));
  };
  return sources.flatMap((source) => follow(source, []));
}

describe('layers', () => {
  it('no files import values of each other in a circle: what both need stands below both', () => {
    expect(circles()).toEqual([]);
  });

  it('*Why?* imports nothing from the narration, which builds on it', () => {
    const imports = sources.filter(({ isTest, path }) => !isTest && isIn(path, 'run/why')).flatMap(importsOf);
    expect(imports.filter(({ target }) => isIn(target, 'run/narration'))).toEqual([]);
  });

  it('a layer imports only from those named for it', () => {
    const wrong = sources
      .filter(({ isTest, layer }) => !isTest && layer in LAYERS)
      .flatMap((source) =>
        importsOf(source)
          .filter((one) => !mayImport(source, one))
          .map((one) => `${source.path} imports ${one.target}${one.typesOnly ? ' (types)' : ''}`),
      );
    expect(wrong).toEqual([]);
  });

  it('the page loads neither the simulator nor the kinds, also not through other files', () => {
    const loaded = new Set(
      sources.filter(({ isTest, layer }) => !isTest && ['app', 'drawing'].includes(layer)),
    );
    for (const source of loaded)
      for (const { target, loads } of importsOf(source)) if (loads) loaded.add(sourceOf(target) ?? source);
    const paths = [...loaded].map(({ path }) => path);
    expect(paths).toContain('kernel/shared/time.ts');
    expect(
      paths.filter((path) =>
        /^(kernel\/simulation|nodes\/index|scenario\/model\/build)\.|^\w+\/runs\//.test(path),
      ),
    ).toEqual([]);
  });

  it('page, drawing and labs read only the view of a module, and widgets only that of all modules', () => {
    const wrong = sources
      .filter(({ isTest, layer }) => !isTest && ['app', 'drawing', 'labs'].includes(layer))
      .flatMap((source) => {
        const open = isIn(source.path, 'drawing/widgets') ? /\/display\/view$/ : /\/view$|\/shared\//;
        return importsOf(source)
          .filter(({ target }) => isIn(target, 'nodes') && !open.test(target))
          .map(({ target }) => `${source.path} imports ${target}`);
      });
    expect(wrong).toEqual([]);
  });

  it('drawing uses no package, so neither React nor a store', () => {
    const wrong = sources.filter(
      ({ isTest, layer, text }) => !isTest && layer === 'drawing' && / from '[^.].*';$/m.test(text),
    );
    expect(wrong.map(({ path }) => path)).toEqual([]);
  });

  it('a layer of the page imports only from those below, also types and what it loads later', () => {
    const appLayerOf = (path: string): string => path.split('/')[1];
    const heightOf = (path: string): number => APP_LAYERS[appLayerOf(path)] ?? Infinity;
    const files = sources.filter(({ isTest, layer }) => !isTest && layer === 'app');
    const wrong = files.flatMap((source) =>
      importsOf(source)
        .filter(({ target }) => target.startsWith('app/') && appLayerOf(target) !== appLayerOf(source.path))
        .filter(({ target }) => heightOf(target) >= heightOf(source.path))
        .map(({ target }) => `${source.path} imports ${target}`),
    );
    expect(wrong).toEqual(['app/main.tsx imports app/app']);
    const above = files.map(({ path }) => path).filter((path) => heightOf(path) === Infinity);
    expect(above.sort()).toEqual(['app/app.tsx', 'app/main.tsx']);
  });

  it('rooms import the kernel by one file, and no kind wires a timeout or casts its disk', () => {
    const wrong = sources
      .filter(({ isTest, path }) => !isTest && /^nodes\/.+\//.test(path))
      .filter(({ text }) => /\/kernel\/(?!index')|id: 'timeout',\s+params|durable as /.test(text));
    expect(wrong.map(({ path }) => path)).toEqual([]);
  });

  it('invariants see nodes from outside, and ask for a state by the name of the kind', () => {
    const wrong = sources
      .filter(({ isTest, path }) => !isTest && /^nodes\/[^/]+\/invariants\//.test(path))
      .filter(({ text }) => /\b(SimNode|World)\b[^;]*\} from '[./]+kernel\/index'/.test(text))
      .map(({ path }) => `${path} takes SimNode or World: take SeenNode or SeenWorld of kernel/node/kinds`);
    expect(wrong).toEqual([]);
  });

  it('a module imports from the toolkits, and seldom from another', () => {
    const moduleNameOf = (path: string): string => path.split('/')[1];
    const wrong = sources
      .filter(({ isTest, path }) => !isTest && /^nodes\/.+\//.test(path))
      .flatMap((source) => {
        const open = [moduleNameOf(source.path), ...TOOLKITS, ...(MODULES[moduleNameOf(source.path)] ?? [])];
        return importsOf(source)
          .filter(({ target }) => target.startsWith('nodes/') && !open.includes(moduleNameOf(target)))
          .map(({ target }) => `${source.path} imports ${target}`);
      });
    expect(wrong).toEqual([]);
  });

  it('no folders of nodes or patterns import each other in a circle: each is a chunk of the worker', () => {
    const folderOf = (path: string): string => /^(nodes|patterns)\/[^/]+(?=\/)/.exec(path)?.[0] ?? '';
    const uses = new Map<string, string[]>();
    for (const source of sources.filter(({ isTest, path }) => !isTest && folderOf(path) !== '')) {
      const own = folderOf(source.path);
      const others = importsOf(source).flatMap(({ target, loads }) => (loads ? folderOf(target) : []));
      uses.set(own, [...(uses.get(own) ?? []), ...others.filter((other) => other !== own)]);
    }
    const inCircle = [...uses].filter(([folder, used]) => {
      const reached = new Set(used);
      for (const one of reached) for (const other of uses.get(one) ?? []) reached.add(other);
      return reached.has(folder);
    });
    expect(inCircle.map(([folder]) => folder)).toEqual([]);
  });

  it('models and runs know no list of kinds, invariants or details: their host hands in a catalogue', () => {
    const lists = ['nodes', 'nodes/index', 'nodes/invariants', 'nodes/details', 'scenario/model/parts'];
    const wrong = sources
      .filter(
        ({ isTest, layer, path }) => !isTest && PURE.includes(layer) && path !== 'scenario/model/parts.ts',
      )
      .filter(({ path }) => !lists.includes(path.replace(/\.ts$/, '')))
      .filter((source) => importsOf(source).some(({ target }) => lists.includes(target)));
    expect(wrong.map(({ path }) => path)).toEqual([]);
  });

  it('every file belongs to a layer', () => {
    const strays = sources.filter(({ layer }) => !(layer in LAYERS));
    expect(strays.map(({ path }) => path)).toEqual([]);
  });

  it('only the doors for it find modules by glob', () => {
    const users = sources.filter(({ text, isTest }) => !isTest && /import\.meta\.glob[<(]/.test(text));
    expect(users.map(({ path }) => path).filter((path) => !GLOB_FILES.includes(path))).toEqual([]);
  });
});

it('the behaviour of a kind loads no display of a kind, and the kernel declares none', () => {
  const loaded = new Set(sources.filter(({ path }) => /^nodes\/[^/]+\/[^/]+\/index\.ts$/.test(path)));
  expect(
    [...loaded].filter(({ path }) => !sourceOf(path.replace('index.ts', 'display'))).map(({ path }) => path),
  ).toEqual([]);
  for (const source of loaded)
    for (const { target, loads } of importsOf(source)) if (loads) loaded.add(sourceOf(target) ?? source);
  expect([...loaded].map(({ path }) => path).filter((path) => /\/(display|detail)\.ts$/.test(path))).toEqual(
    [],
  );
  // The table of layers already keeps the kernel from importing the contract.
  const fields = /^ {2}(glyph|summary|inspect|pictures|machines|narration)\??:/m;
  const kernel = sources.filter(({ layer, isTest }) => layer === 'kernel' && !isTest);
  expect(kernel.filter(({ text }) => fields.test(text)).map(({ path }) => path)).toEqual([]);
});
