/**
 * Checks the rules of this code base: allowed imports, forbidden functions, and the length of files and functions.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';

const SRC = import.meta.dirname;

/**
 * The allowed imports of each layer. A star stands for any name, and `types:` allows the import of types only.
 * A folder with an entry of its own has the imports of its layer too.
 */
const LAYERS: Readonly<Record<string, readonly string[]>> = {
  kernel: [],
  patterns: ['kernel/maths', 'kernel/hash', 'types:kernel'],
  nodes: ['kernel', 'patterns'],
  scenario: ['kernel', 'patterns/reading/*', 'nodes'],
  // Edits of a scenario, and what can be said of it without a run.
  drawing: [
    'kernel/params',
    'kernel/talks',
    'kernel/maths',
    'nodes/serving/operations',
    'scenario',
    'patterns/reading/*',
    'types:kernel',
    'types:nodes',
  ],
  // Claims read the pictures that promises give, in the types that views read.
  labs: ['types:scenario', 'types:kernel', 'types:nodes/*/shown'],
  run: ['drawing', 'kernel', 'patterns', 'nodes', 'scenario', 'labs'],
  // Challenges as data, the checks of a design, and its verdict.
  challenges: ['nodes/serving/operations', 'drawing', 'kernel', 'scenario', 'run', 'patterns/reading/*'],
  // Exercises for own code as data, and the check of a solution.
  exercises: ['kernel', 'nodes', 'scenario', 'run', 'patterns/reading/*'],
  protocol: ['types:exercises', 'types:challenges', 'types:kernel', 'types:run', 'types:scenario'],
  worker: [
    'exercises',
    'nodes/own-code/guest/watchdog',
    'challenges',
    'run',
    'protocol',
    'labs',
    'scenario',
    'kernel',
    'nodes/tasks',
  ],
  // Runs, searches and sweeps in Node: for programs, and for the command line.
  library: [
    'exercises',
    'patterns/reading/*',
    'nodes/own-code/guest/*',
    'challenges',
    'run',
    'labs',
    'scenario',
    'kernel',
  ],
  cli: [
    'exercises',
    'challenges',
    'drawing',
    'library',
    'run',
    'labs',
    'scenario',
    'kernel',
    'patterns/reading/*',
  ],
  bench: [
    'exercises',
    'challenges',
    'drawing',
    'run',
    'labs',
    'scenario',
    'kernel',
    'nodes',
    'patterns',
    'protocol',
  ],
  tools: [],
  // Plugins of the build.
  build: ['nodes/index', 'types:drawing', 'scenario/story', 'types:scenario'],
  // The service worker.
  offline: [],
  ui: ['types:protocol'],
  // The page never runs a simulation. Besides types it only imports pure functions of the lower layers.
  app: [
    'ui',
    'drawing',
    'protocol',
    'labs/index',
    'scenario/types',
    'scenario/words',
    'scenario/wording',
    'scenario/typed',
    'scenario/schema',
    // The page writes and reads links, recordings and drafts.
    'scenario/moment',
    'scenario/moment-link',
    'scenario/revision',
    // Newer pages read the data that the browser has stored.
    'scenario/migrate',
    'scenario/experiment',
    // Guides as data, those of the labs and own ones.
    'labs/guides',
    'scenario/guide',
    'scenario/guide-file',
    'scenario/guide-goal',
    'scenario/pack',
    // The results of a class are found and tabled by the code of the command line. The worker judges them.
    'scenario/guide-result',
    'scenario/class-table',
    'scenario/result-links',
    'labs/first-revisions',
    'run/judging/class-results',
    'scenario/first-break',
    // All of a challenge but its checks and runs, which the worker makes.
    ...'class design file list/index make result types verdict words'
      .split(' ')
      .map((name) => `challenges/${name}`),
    'nodes/own-code/guest/watchdog',
    // The names of the exercises, and the code in a result.
    'exercises/titles',
    'exercises/result',
    // Beats as data.
    'labs/beats',
    'labs/routes',
    // The words of the search, and the former words of questions.
    'labs/words',
    'labs/former-questions',
    'scenario/beats',
    'scenario/main-knobs',
    // A part that somebody opens, and a lab around it.
    'scenario/file',
    'scenario/file-names',
    'scenario/recording',
    'scenario/checking',
    'patterns/reading/*',
    'scenario/fitted',
    // Outcomes as data and words, and the distribution of seeds, which needs no simulation.
    'scenario/outcome',
    'run/searching/seeds',
    // The plan of a sweep, and the meaning of its numbers.
    'run/sweeping/sweep-plan',
    'run/sweeping/figures',
    'run/sweeping/statistics',
    'scenario/axis',
    // Which runs a report and a search for rescues need, and their words. Workers make the runs.
    'run/breaking/jobs',
    'run/breaking/report',
    'run/breaking/report-text',
    'run/breaking/report-words',
    'run/breaking/no-return',
    'run/breaking/no-return-words',
    'run/breaking/rescues',
    'types:run/breaking/findings',
    'kernel/params',
    'kernel/time',
    // The page shows the steps of a lookup on a ring with the same search function.
    'patterns/consistent-hashing/search',
    // Two views give the queries and payloads of the shop to the real SQLite and to a real sanitiser.
    'patterns/web-defences/index',
    'run/history/log',
    // Links and files open with the scenario of their version, as on the command line.
    'run/history/made-with',
    'types:scenario',
    // The page only uses its address and never runs it.
    'worker/main',
    'types:offline',
  ],
  // Views may import the types of node data from the `shown.ts` of a room, and nothing else of that room.
  'app/views': ['types:nodes/*/shown'],
  // The page leads a check, and workers make its runs.
  'app/code': [
    ...'check class code-file lab list scenario types'.split(' ').map((name) => `exercises/${name}`),
    'nodes/own-code/rules',
    'types:nodes/own-code/shown',
  ],
  // Instruments know no system: only the data that all rooms share.
  'app/instruments': ['types:nodes/serving/shown'],
};

/** The rooms of `nodes/` that each room may import, in addition to `serving`, which is the base of all. */
const ROOMS: Readonly<Record<string, readonly string[]>> = {
  // A hash router can stand in front of caches.
  placement: ['caching'],
  // A registry shows the lists of the balancers that it feeds.
  discovery: ['balancing'],
  // The service behind an outbox gets its events from a queue.
  outbox: ['work-queue'],
  // Accepted orders wait in a queue.
  orders: ['work-queue'],
  // Schedulers compete for a lease, and launch runs to a queue.
  scheduling: ['leases', 'work-queue'],
  // Votes wait in a partitioned log.
  voting: ['partitioned-log'],
};

/** Layers that must give the same bits everywhere: no clock, no ambient random numbers, no approximate arithmetic. */
const PURE = [
  'exercises',
  'challenges',
  'drawing',
  'kernel',
  'patterns',
  'nodes',
  'scenario',
  'labs',
  'run',
  'protocol',
];
const BANNED_NAMES: Readonly<Record<string, string>> = {
  Date: 'take the time of the simulation',
  performance: 'take a clock that is handed in',
  setTimeout: 'use a timer of the kernel',
  setInterval: 'use a timer of the kernel',
  requestAnimationFrame: 'that is for the page',
  crypto: 'use a stream of the kernel',
};
const BANNED_MATHS = [
  'random',
  'log',
  'log2',
  'log10',
  'log1p',
  'exp',
  'expm1',
  'pow',
  'sin',
  'cos',
  'tan',
  'asin',
  'acos',
  'atan',
  'atan2',
  'sinh',
  'cosh',
  'tanh',
  'cbrt',
  'hypot',
];
/** Files that find modules by glob. All others import modules by name. */
const GLOB_FILES = [
  'nodes/index.ts',
  'nodes/insides.ts',
  'nodes/promises.ts',
  'labs/index.ts',
  'labs/beats.ts',
  'labs/claims.ts',
  'labs/guides.ts',
  'labs/released.ts',
  'labs/words.ts',
  'library/at-hand.ts',
  'app/instruments/drawers.ts',
  'app/own/starts.tsx',
  'app/views/views.ts',
  'app/panels/stories.ts',
  'app/panels/code.tsx',
];
/** Entry files, types of packages, files that a glob finds, and files that the build uses as replacements. */
const ENTRIES = [
  /\.d\.ts$/,
  /^app\/main\.tsx$/,
  /^worker\/main\.ts$/,
  /^cli\/main\.ts$/,
  /^library\/(main|thread)\.ts$/,
  /^bench\/main\.ts$/,
  /^tools\/[a-z]+\.mjs$/,
  /^build\/[a-z-]+\.ts$/,
  /^offline\/service-worker\.ts$/,
  /^cli\/serve\.ts$/,
  /^nodes\/[^/]+\/[^/]+\/(index|inside)\.ts$/,
  /^nodes\/serving\/traits\/insides\//,
  /^app\/instruments\/[^/]+\/draw\.ts$/,
  /^nodes\/serving\/policies\/[^/]+\/index\.ts$/,
  /^nodes\/[^/]+\/promises\/[^/]+\.ts$/,
  /^labs\/[^/]+\/(card|words|lab|beats|claims|guide|talk)\.ts$/,
  /^app\/views\/[^/]+\/index\.tsx$/,
  /^patterns\/machine\/stand-in\.ts$/,
];
const LIMITS = { functionLines: 70, componentLines: 120, fileLines: 400, testFileLines: 800 };

interface Source {
  /** Path below `src`, with forward slashes. */
  path: string;
  layer: string;
  text: string;
  tree: ts.SourceFile;
  isTest: boolean;
}

function filesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesBelow(path) : [path];
  });
}

const all = filesBelow(SRC);
const sources: Source[] = all
  .filter((file) => /\.(ts|tsx|mjs)$/.test(file))
  .map((file) => {
    const path = relative(SRC, file).split(sep).join('/');
    const text = readFileSync(file, 'utf8');
    const kind = file.endsWith('x') ? ts.ScriptKind.TSX : ts.ScriptKind.TS;
    const tree = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true, kind);
    const isTest = /\.test\.tsx?$/.test(path) || path.includes('/testing/');
    return { path, layer: path.split('/')[0], text, tree, isTest };
  });

interface Import {
  target: string;
  typesOnly: boolean;
  /** The file is loaded at run time. `import { type A }` loads it too, and `import type { A }` does not. */
  loads: boolean;
}

const imports = new Map(sources.map((source) => [source, readImports(source)]));
const importsOf = (source: Source): Import[] => imports.get(source) ?? [];

/** Imports of our own files, as paths from `src` without their ending. */
function readImports(source: Source): Import[] {
  const found: Import[] = [];
  const add = (specifier: string, typesOnly: boolean, loads = !typesOnly): void => {
    if (!specifier.startsWith('.')) return;
    const path = relative(SRC, resolve(SRC, dirname(source.path), specifier.split('?')[0]));
    found.push({
      target: path
        .split(sep)
        .join('/')
        .replace(/\.(ts|tsx|mjs|css)$/, ''),
      typesOnly,
      loads: loads && !/\?|\.css$/.test(specifier),
    });
  };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) && ts.isStringLiteral(node.moduleSpecifier)) {
      const isErased = node.importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword;
      add(node.moduleSpecifier.text, isErased || everyNameIsType(node), !isErased);
    } else if (
      ts.isExportDeclaration(node) &&
      node.moduleSpecifier &&
      ts.isStringLiteral(node.moduleSpecifier)
    ) {
      add(node.moduleSpecifier.text, node.isTypeOnly);
    } else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      const [argument] = node.arguments;
      if (ts.isStringLiteral(argument)) add(argument.text, false);
    } else if (ts.isNewExpression(node) && node.expression.getText(source.tree) === 'URL') {
      const argument = node.arguments?.[0];
      if (argument && ts.isStringLiteral(argument)) add(argument.text, true);
    }
    ts.forEachChild(node, visit);
  };
  visit(source.tree);
  return found;
}

function everyNameIsType(node: ts.ImportDeclaration): boolean {
  const names = node.importClause?.namedBindings;
  if (node.importClause?.name || !names || !ts.isNamedImports(names)) return false;
  return names.elements.length > 0 && names.elements.every((element) => element.isTypeOnly);
}

function mayImport({ path, layer }: Source, { target, typesOnly }: Import): boolean {
  const to = target.split('/')[0];
  if (to === layer) return true;
  const rules = Object.entries(LAYERS).flatMap(([folder, own]) => (path.startsWith(`${folder}/`) ? own : []));
  return rules.some((rule) => {
    const allowed = rule.replace(/^types:/, '');
    return (typesOnly || allowed === rule) && (allowed === to || isNamedBy(target, allowed));
  });
}

/** Tells whether a path matches a rule, in which a star stands for any folder. */
function isNamedBy(path: string, rule: string): boolean {
  const [folders, wanted] = [path.split('/'), rule.split('/')];
  return folders.length === wanted.length && wanted.every((name, i) => name === '*' || name === folders[i]);
}

/**
 * Ways of imports that lead back to their start. `import()` counts: it is safe for the order of loading, but neither
 * file can be read or tested without the other.
 */
function circles(): string[] {
  const byName = new Map(sources.map((source) => [source.path.replace(/\.\w+$/, ''), source]));
  const seen = new Set<Source>();
  const follow = (source: Source | undefined, way: readonly string[]): string[] => {
    if (!source) return [];
    const further = [...way, source.path];
    if (way.includes(source.path)) return [further.slice(way.indexOf(source.path)).join(' → ')];
    if (seen.has(source)) return [];
    seen.add(source);
    return importsOf(source)
      .filter(({ loads }) => loads)
      .flatMap(({ target }) => follow(byName.get(target) ?? byName.get(`${target}/index`), further));
  };
  return sources.flatMap((source) => follow(source, []));
}

/** Names of kinds that are also words for glyphs, roles and modes. They name a kind only beside the word `kind`. */
const COMMON_WORDS =
  'balancer broker cache consumer database gateway orchestrator queue replica results service shard stage'.split(
    ' ',
  );

describe('shared code knows no single system', () => {
  it('run imports no room but the base of all', () => {
    const wrong = sources
      .filter(({ isTest, layer }) => !isTest && layer === 'run')
      .flatMap((source) =>
        importsOf(source)
          .filter(({ target }) => /^nodes\/(?!serving\/).+\//.test(target))
          .map(({ target }) => `${source.path} imports ${target}`),
      );
    expect(wrong).toEqual([]);
  });

  it('run, worker and page name no kind: they ask what a node gives', () => {
    const kinds = sources.flatMap(({ path }) => /^nodes\/[^/]+\/([^/]+)\/index\.ts$/.exec(path)?.[1] ?? []);
    const plain = kinds.filter((kind) => !COMMON_WORDS.includes(kind));
    const naming = new RegExp(
      `'(${plain.join('|')})'|(kind [!=]== |kind\\(|kinds\\b.*)'(${kinds.join('|')})'`,
      'gi',
    );
    const wrong = sources
      // The gallery names labs, and a lab may have the name of a kind.
      .filter(({ isTest, path }) => !isTest && /^(run|worker|app)\/(?!gallery\/)/.test(path))
      .flatMap(({ path, text }) => (text.match(naming) ?? []).map((found) => `${path}: ${found}`));
    expect(wrong).toEqual([]);
  });
});

describe('layers', () => {
  it('no files import values of each other in a circle: what both need stands below both', () => {
    expect(circles()).toEqual([]);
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

  it('rooms import the kernel by one file, and no kind wires a timeout or casts its disk', () => {
    const wrong = sources
      .filter(({ isTest, path }) => !isTest && /^nodes\/.+\//.test(path))
      .filter(({ text }) => /\/kernel\/(?!index')|id: 'timeout',\s+params|durable as /.test(text));
    expect(wrong.map(({ path }) => path)).toEqual([]);
  });

  it('promises see nodes from outside, and ask for a state by the name of the kind', () => {
    const wrong = sources
      .filter(({ isTest, path }) => !isTest && /^nodes\/[^/]+\/promises\//.test(path))
      .filter(({ text }) => /\b(SimNode|World)\b[^;]*\} from '[./]+kernel\/index'/.test(text))
      .map(({ path }) => `${path} takes SimNode or World: take SeenNode or SeenWorld of kernel/kinds`);
    expect(wrong).toEqual([]);
  });

  it('a room imports from the base of all rooms, and seldom from another', () => {
    const roomOf = (path: string): string => path.split('/')[1];
    const wrong = sources
      .filter(({ isTest, path }) => !isTest && /^nodes\/.+\//.test(path))
      .flatMap((source) => {
        const open = [roomOf(source.path), 'serving', ...(ROOMS[roomOf(source.path)] ?? [])];
        return importsOf(source)
          .filter(({ target }) => target.startsWith('nodes/') && !open.includes(roomOf(target)))
          .map(({ target }) => `${source.path} imports ${target}`);
      });
    expect(wrong).toEqual([]);
  });

  it('models and runs know no list of kinds, promises or insides: their host hands in a catalogue', () => {
    const lists = ['nodes', 'nodes/index', 'nodes/promises', 'nodes/insides', 'scenario/parts'];
    const wrong = sources
      .filter(({ isTest, layer, path }) => !isTest && PURE.includes(layer) && path !== 'scenario/parts.ts')
      .filter(({ path }) => !lists.includes(path.replace(/\.ts$/, '')))
      .filter((source) => importsOf(source).some(({ target }) => lists.includes(target)));
    expect(wrong.map(({ path }) => path)).toEqual([]);
  });

  it('every file belongs to a layer', () => {
    const strays = sources.filter(({ layer, path }) => !(layer in LAYERS) && path !== 'tidy.test.ts');
    expect(strays.map(({ path }) => path)).toEqual([]);
  });

  it('only the doors for it find modules by glob', () => {
    const users = sources.filter(({ text, isTest }) => !isTest && text.includes('import.meta.glob'));
    expect(users.map(({ path }) => path).filter((path) => !GLOB_FILES.includes(path))).toEqual([]);
  });
});

describe('determinism', () => {
  it('no ambient time or chance and no approximate arithmetic below the worker', () => {
    const wrong: string[] = [];
    for (const source of sources) {
      if (source.isTest || !PURE.includes(source.layer)) continue;
      const say = (node: ts.Node, what: string): void => {
        const { line } = source.tree.getLineAndCharacterOfPosition(node.getStart(source.tree));
        wrong.push(`${source.path}:${line + 1} ${what}`);
      };
      const visit = (node: ts.Node): void => {
        if (ts.isPropertyAccessExpression(node) && node.expression.getText(source.tree) === 'Math') {
          if (BANNED_MATHS.includes(node.name.text))
            say(node, `uses Math.${node.name.text}: use kernel/maths or a stream`);
        } else if (
          ts.isBinaryExpression(node) &&
          node.operatorToken.kind === ts.SyntaxKind.AsteriskAsteriskToken
        ) {
          // A power of literals is computed once, and whole powers of two are exact.
          if (!ts.isNumericLiteral(node.left) || !ts.isNumericLiteral(node.right))
            say(node, 'uses **: use kernel/maths');
        } else if (ts.isIdentifier(node) && Object.hasOwn(BANNED_NAMES, node.text) && isAmbient(node)) {
          say(node, `uses ${node.text}: ${BANNED_NAMES[node.text]}`);
        }
        ts.forEachChild(node, visit);
      };
      visit(source.tree);
    }
    expect(wrong).toEqual([]);
  });
});

/** Tells whether an identifier is a global name, not a field or a declaration of this code. */
function isAmbient(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isPropertyAccessExpression(parent)) return parent.expression === node;
  return ts.isCallExpression(parent) || ts.isNewExpression(parent);
}

describe('size', () => {
  it('functions fit a screen', () => {
    const long: string[] = [];
    for (const source of sources) {
      const visit = (node: ts.Node): void => {
        const length = lengthOf(source, node);
        const limit = isComponent(source, node) ? LIMITS.componentLines : LIMITS.functionLines;
        if (length > limit && !isTestBlock(source))
          long.push(`${source.path} ${nameOf(node)}: ${length} lines`);
        ts.forEachChild(node, visit);
      };
      visit(source.tree);
    }
    expect(long).toEqual([]);
  });

  it('files stay short', () => {
    const long = sources.filter(({ text, isTest }) => {
      return text.split('\n').length - 1 > (isTest ? LIMITS.testFileLines : LIMITS.fileLines);
    });
    expect(long.map(({ path, text }) => `${path}: ${text.split('\n').length - 1} lines`)).toEqual([]);
  });
});

/** Blocks of tests are lists, so the limit for functions does not apply to them. */
function isTestBlock(source: Source): boolean {
  return /\.test\.tsx?$/.test(source.path);
}

function lengthOf(source: Source, node: ts.Node): number {
  const counts =
    ts.isFunctionDeclaration(node) ||
    ts.isMethodDeclaration(node) ||
    ts.isArrowFunction(node) ||
    ts.isFunctionExpression(node) ||
    ts.isConstructorDeclaration(node);
  if (!counts) return 0;
  const line = (position: number): number => source.tree.getLineAndCharacterOfPosition(position).line;
  return line(node.getEnd()) - line(node.getStart(source.tree)) + 1;
}

function nameOf(node: ts.Node): string {
  const named = node as { name?: ts.Node };
  return named.name && ts.isIdentifier(named.name) ? named.name.text : 'function';
}

function isComponent(source: Source, node: ts.Node): boolean {
  return source.path.endsWith('.tsx') && /^[A-Z]/.test(nameOf(node));
}

describe('nothing is dead', () => {
  it('every file is used by another, starts something, or is found by its folder', () => {
    const used = new Set(
      sources
        .filter(({ isTest }) => !isTest)
        .flatMap((source) => importsOf(source).map(({ target }) => target)),
    );
    const dead = sources.filter(({ path, isTest }) => {
      if (isTest || ENTRIES.some((entry) => entry.test(path))) return false;
      const bare = path.replace(/\.(ts|tsx|mjs)$/, '');
      return !used.has(bare) && !used.has(bare.replace(/\/index$/, ''));
    });
    expect(dead.map(({ path }) => path)).toEqual([]);
  });

  it('no test replaces a module for its whole file: files share their modules, so their order would decide', () => {
    const found = sources.filter(({ text }) => /\bvi\.mock\(/.test(text));
    expect(found.map(({ path }) => path)).toEqual([]);
  });

  it('nothing is left unfinished or silenced', () => {
    const words = new RegExp(
      ['TO' + 'DO', 'FIX' + 'ME', '@ts-' + 'ignore', '@ts-' + 'nocheck', 'eslint-' + 'disable'].join('|'),
    );
    const found = sources.filter(({ text, path }) => path !== 'tidy.test.ts' && words.test(text));
    expect(found.map(({ path }) => path)).toEqual([]);
  });
});

describe('documents', () => {
  it('a Markdown file has exactly one title', () => {
    const wrong = all
      .filter((file) => file.endsWith('.md'))
      .filter((file) => (readFileSync(file, 'utf8').match(/^# /gm) ?? []).length !== 1);
    expect(wrong.map((file) => relative(SRC, file))).toEqual([]);
  });
});
