/** What a change can reach, on the files of this checkout. */
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { dependsOn } from './imports.mjs';
import { testFiles } from './files.mjs';
import { projectOf } from './project.mjs';
import { reachedBy } from './reach.mjs';

const unitOf = (file: string) => reachedBy([file]).unit;
const browserOf = (file: string) => reachedBy([file]).browser;

describe('a change', () => {
  it('of an algorithm reaches its lab and the tests over all labs, and no test of another lab', () => {
    const { unit, browser } = reachedBy(['src/patterns/gossip/member.ts']);
    expect(unit).toEqual(expect.arrayContaining(['src/labs/gossip/lab.test.ts', 'src/labs/golden.test.ts']));
    expect(unit).not.toContain('src/labs/saga/lab.test.ts');
    expect(browser).toContain('e2e/labs.spec.ts');
  });

  it('of a view reaches the browser tests, and no test of a lab', () => {
    expect(browserOf('src/drawing/views/ring/words.ts')).toContain('e2e/raft.spec.ts');
    expect(unitOf('src/drawing/views/ring/words.ts').filter((file) => file.startsWith('src/labs/'))).toEqual(
      [],
    );
  });

  it('of the build reaches every test', () => {
    const { unit, browser } = reachedBy(['vite.config.ts']);
    expect([...unit, ...browser].toSorted()).toEqual(testFiles().toSorted());
  });

  it.each([
    ['a story', 'src/labs/saga/story.md', 'src/labs/saga/lab.test.ts'],
    ['a story, through a helper', 'src/labs/saga/story.md', 'src/labs/variants.test.ts'],
    ['a story, through the build', 'src/labs/saga/story.md', 'src/app/features/search/results.test.ts'],
    ['any new file of a lab', 'src/labs/saga/new/facts.txt', 'src/labs/former-questions.test.ts'],
    ['a test that another one reads', 'src/labs/saga/lab.test.ts', 'src/labs/labs.test.ts'],
    ['a file that a glob finds', 'src/drawing/widgets/log/draw.ts', 'src/drawing/widgets/laws.test.ts'],
    ['source that is read as text', 'src/app/app.tsx', 'src/app/features/help/help.test.ts'],
    ['a style sheet that another imports', 'src/app/pages/exercise/styles/desk.css', 'e2e/own-code.spec.ts'],
    ['the page', 'src/app/main.tsx', 'src/cli/package.test.ts'],
    ['the command line', 'src/cli/main.ts', 'e2e/charts.spec.ts'],
    ['a page of the manual', 'docs/how-to/teach-a-class.md', 'src/tools/architecture-tests/links.test.ts'],
    ['a page that a helper reads', 'docs/architecture.md', 'src/tools/architecture-tests/layers.test.ts'],
    ['an example', 'docs/systems/chat.scenario.json', 'src/labs/systems.test.ts'],
    ['an example that a helper lists', 'docs/systems/new.scenario.json', 'src/labs/recovery-law.test.ts'],
  ])('of %s (%s) reaches %s', (_what, file, test) => {
    expect(Object.values(reachedBy([file])).flat()).toContain(test);
  });

  it.each([
    'README.md',
    'CHANGELOG.md',
    'docs/how-to/teach-a-class.md',
    'eslint.config.js',
    'src/run/why/exemplar.test.ts',
  ])('of %s reaches no test of the simulator or a lab, and no journey', (file) => {
    expect(unitOf(file).filter((test) => /^src\/(kernel|nodes|patterns|labs\/[^/]+)\//.test(test))).toEqual(
      [],
    );
    expect(browserOf(file)).not.toContain('e2e/journeys.spec.ts');
  });
});

it.each([
  [`'./*/{a,b}.ts'`, ['src/x/one/a.ts', 'src/x/two/b.ts'], ['src/x/one/c.ts', 'src/x/one/two/a.ts']],
  [
    `['../y/**/*.ts', '!**/*.test.ts']`,
    ['src/y/a.ts', 'src/y/one/two/a.ts'],
    ['src/y/a.test.ts', 'src/y/a.tsx'],
  ],
])('the glob %s has its files, also through a helper', (glob, found, others) => {
  const texts = {
    'src/x/all.ts': `export const all = import.meta.glob<Record<string, Thing>>(${glob}, { eager: true });`,
    'src/x/all.test.ts': `import { all } from './all';`,
  };
  const project = projectOf(new Map(Object.entries(texts)));
  const reaches = (file: string) => reachedBy([file], project).unit.includes('src/x/all.test.ts');
  expect([...found, ...others].filter(reaches)).toEqual(found);
});

it('the kinds are loaded only for a test that imports their registry, also through helpers', () => {
  const needsKinds = (name: string) => dependsOn(resolve(`src/${name}.test.ts`), ['src/nodes/index.ts']);
  expect(['kernel/shared/time', 'nodes/kinds', 'labs/saga/lab'].map(needsKinds)).toEqual([false, true, true]);
});
