/**
 * What the Code panel lights is what runs. V8 measures the same events in a build of the engine without twins, in a
 * process of its own. That build has no types, so its text differs; statements are matched by their order.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import ts from 'typescript';
import { build } from 'vite';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { everyNth, isLong } from '../../kernel/testing/effort';
import { examplesOf, shownFunctionsOf } from '../../labs/testing/lit-code';
import { openLab, testedLabs } from '../../labs/testing/open-lab';
import { lineAt, litListing, type ListedLine } from '../shared/listing';
import type { Coverage, CoverageJob } from './testing/v8-coverage';

const folder = mkdtempSync(join(tmpdir(), 'faultline-coverage-'));

beforeAll(async () => {
  const root = join(import.meta.dirname, '../..');
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    ssr: { noExternal: true },
    build: {
      ssr: join(import.meta.dirname, 'testing/v8-coverage.ts'),
      outDir: folder,
      target: 'node26',
      rolldownOptions: {
        treeshake: false,
        optimization: { inlineConst: false },
        output: { preserveModules: true, preserveModulesRoot: root, minify: false },
      },
    },
  });
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
});

afterAll(() => {
  rmSync(folder, { recursive: true });
});

/**
 * The statements of a built function, without those of functions inside it. Each is given as its offset, after the
 * offsets of the statements that must have run before it: those around it, and the earlier ones of their blocks.
 */
function statementsOf(key: string): number[][] {
  const [file, name] = key.split('.ts#');
  const text = readFileSync(join(folder, `${file}.js`), 'utf8');
  const tree = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, false, ts.ScriptKind.JS);
  const statements: number[][] = [];
  const visitChildren = (parent: ts.Node, around: number[]): void => {
    let before = around;
    ts.forEachChild(parent, (node) => {
      if (ts.isFunctionLike(node)) return;
      const isStatement = ts.isStatement(node) && !ts.isBlock(node);
      const offsets = isStatement ? [...before, node.getStart(tree)] : before;
      if (isStatement) statements.push(offsets);
      visitChildren(node, offsets);
      if ('statements' in parent) before = offsets;
    });
  };
  const built = tree.statements.filter(ts.isFunctionDeclaration).find((one) => one.name?.text === name);
  if (built?.body) visitChildren(built.body, []);
  return statements;
}

/** As the panel draws it: on a lit line, and not in a part of it that is greyed out. */
function isLitAt(lines: readonly ListedLine[], offset: number): boolean {
  const { ran, skipped, start } = lineAt(lines, offset);
  return ran && !skipped.some(([from, to]) => from <= offset - start && offset - start < to);
}

it('lights the statements that V8 saw run, in each lab', { timeout: 600_000 }, async () => {
  const labs = everyNth(testedLabs, 8);
  const cases = [];
  for (const { id } of labs) {
    const functions = await shownFunctionsOf(id);
    const examples = examplesOf((await openLab(id)).lab, functions, isLong);
    for (const parts of new Set(examples.map((one) => one.parts))) {
      const explained = examples.filter((one) => one.parts === parts).map((one) => one.explained);
      const keys = functions.map(({ key }) => key);
      const job: CoverageJob = { lab: id, parts, events: explained.map(({ event }) => event), keys };
      cases.push({ job, functions, explained });
    }
  }
  const input = JSON.stringify(cases.map(({ job }) => job));
  const program = join(folder, 'run/code/testing/v8-coverage.js');
  // V8 does not count a call that optimised code has inlined.
  const words = ['--no-opt', '--no-maglev', program];
  const coverage = JSON.parse(execFileSync(process.execPath, words, { input }).toString()) as Coverage;

  const compared = new Set<string>();
  for (const [index, { job, functions, explained }] of cases.entries())
    for (const [at, { event, calls, called }] of explained.entries())
      for (const shown of functions) {
        const { key, probes } = shown;
        const place = `${job.lab}, event ${event}, ${key}`;
        const ranges = coverage[index][at][key];
        expect(called[key] ?? 0, place).toBe(ranges?.[0].count ?? 0);
        const recorded = calls.filter((call) => call.key === key);
        // Of very many calls the panel keeps only the first.
        if (!ranges || recorded.length < called[key]) continue;
        const listings = recorded.map((call) => litListing(shown, call, []));
        const lit = probes
          .filter(({ role }) => role === 'statement')
          .map(({ from }) => listings.some((lines) => isLitAt(lines, from)));
        // An inner range comes after those around it.
        const countAt = (offset: number): number | undefined =>
          ranges.findLast((one) => one.startOffset <= offset && offset < one.endOffset)?.count;
        // V8 ends the unreached range after a `return` at the next `&&` or `??`, and has none for the code after that.
        const ran = statementsOf(key).map((offsets) => offsets.every((offset) => countAt(offset) !== 0));
        expect(lit, place).toEqual(ran);
        compared.add(job.lab);
      }
  expect([...compared]).toEqual(labs.map(({ id }) => id));
});
