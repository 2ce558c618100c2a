/** `npm run lab:new` and `npm run lab:check`. */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { root } from './failure.mjs';
import { missingFiles, newIdProblem, readId, renderTemplate } from './lab-files.mjs';
import { formatTasks, listTasks } from './lab-tasks.mjs';
import { testsOfLab } from './reach.mjs';

describe('an id', () => {
  it.each(['', 'Raft', '../raft', 'a b', 'a--b', 'a-', '2pc', '--help', 'a\nb'])('%j is rejected', (id) => {
    expect(() => readId('lab:new', [id])).toThrow(/^".*" is not a lab id: .*\.$/);
  });

  it('is the only argument', () => {
    expect(readId('lab:new', ['three-phase-commit2'])).toBe('three-phase-commit2');
    for (const args of [[], ['a', 'b']]) expect(() => readId('lab:new', args)).toThrow('npm run lab:new');
  });

  it.each([
    ['raft', 'already exists'],
    ['testing', 'already exists'],
    ['slack-2022', 'outage'],
    ['index', 'reserved'],
    ['constructor', 'reserved'],
    ['a'.repeat(31), 'too long'],
  ])('%s is not free', (id, reason) => {
    expect(newIdProblem(id)).toContain(reason);
  });

  it('is never a route of the page', () => {
    const routes = [...readFileSync(join(root, 'src/app/app.tsx'), 'utf8').matchAll(/path="\/(\w+)/g)];
    expect(routes).not.toEqual([]);
    expect(routes.map(([, id]) => id).filter((id) => newIdProblem(id) === null)).toEqual([]);
  });

  it('of the greatest length gives a question that fits the card', () => {
    const id = 'a'.repeat(30);
    expect(newIdProblem(id)).toBeNull();
    expect(renderTemplate(id).get('card.ts')).toMatch(/question: '.{10,43}\?'/);
  });
});

it('the template gets the title, and imports from the depth of a lab', () => {
  const files = renderTemplate('box-office');
  expect(files.get('story.md')).toMatch(/^# Box office\n/);
  expect(files.get('claims.ts')).toContain("from '../claim-words'");
  expect(files.get('testing/facts.ts')).toContain("from '../../testing/lab-facts'");
  expect([...files.values()].join()).not.toMatch(/template/i);
});

describe('the list of tasks', () => {
  const failure = { place: 'a.ts:1', test: 'first', message: 'expected 2 to be greater than 3' };

  it('has the files that are missing', () => {
    expect(missingFiles('raft')).toEqual([]);
    expect(missingFiles('outages/slack-2022')).toContain('story.md');
  });

  it('has files first, then the reference, then each error once', () => {
    const stale = { place: 'src/labs/reference.test.ts:41', test: 'pages', message: 'Snapshot mismatched' };
    const tasks = listTasks('mine', ['guide.ts'], [failure, stale, { ...failure, test: 'second' }]);
    expect(formatTasks(tasks).split('\n')).toEqual([
      '1. Add src/labs/mine/guide.ts. src/labs/retries/guide.ts is an example.',
      '2. Update docs/reference: npx vitest run src/labs/reference -u',
      '3. Make "first" pass (a.ts:1), and 1 more with this error:',
      '     expected 2 to be greater than 3',
    ]);
  });

  it('shows the values that a message leaves out, up to a limit', () => {
    const detailsOf = (lines: string): string[] => {
      const diff = `- Expected\n+ Received\n\n- []\n+ [\n${lines}+ ]`;
      return listTasks('mine', [], [{ ...failure, diff }])[0]
        .split('\n')
        .slice(2);
    };
    expect(detailsOf('+   "#node:gone",\n')).toEqual(['found: "#node:gone",']);
    expect(detailsOf('+   1,\n'.repeat(50))).toHaveLength(8);
  });

  it('comes from the tests of one folder and the shared ones', () => {
    const { own, shared } = testsOfLab('raft');
    expect(own).toContain('src/labs/raft/lab.test.ts');
    expect(shared).toEqual(expect.arrayContaining(['src/labs/golden.test.ts', 'src/labs/reference.test.ts']));
    expect(shared).not.toContain('src/labs/saga/lab.test.ts');
    expect(shared).not.toContain('src/tools/scripts/lab-commands.test.ts');
  });
});

it('in a copy of the project, a new lab is complete @slow', { timeout: 1_800_000 }, () => {
  const copy = mkdtempSync(join(tmpdir(), 'faultline-copy-'));
  onTestFinished(() => {
    rmSync(copy, { recursive: true, force: true });
  });
  const files = readdirSync(root, { withFileTypes: true }).flatMap((one) => (one.isFile() ? one.name : []));
  for (const name of [...files, 'src', 'docs', 'e2e', 'public'])
    cpSync(join(root, name), join(copy, name), { recursive: true });
  // The copy shares the packages, but no cache: its build would delete the command line that other tests are using.
  const [packages, linked] = [root, copy].map((project) => join(project, 'node_modules'));
  cpSync(join(packages, '.package-lock.json'), join(linked, '.package-lock.json'));
  for (const name of readdirSync(packages).filter((one) => !one.startsWith('.')))
    symlinkSync(join(packages, name), join(linked, name), 'junction');
  const run = (script: string) =>
    spawnSync(process.execPath, [`src/tools/scripts/${script}.mjs`, 'my-draft'], {
      cwd: copy,
      encoding: 'utf8',
    });
  const folder = join(copy, 'src/labs/my-draft');

  const broken = join(copy, 'src/labs/testing/template/lab.ts');
  const source = readFileSync(broken, 'utf8');
  writeFileSync(broken, `${source}throw new Error('Broken on purpose.');`);
  expect(run('lab-new').stderr).toMatch(/^No lab was created.*Broken on purpose.*\n$/);
  expect(existsSync(folder)).toBe(false);

  writeFileSync(broken, source);
  expect(run('lab-new')).toMatchObject({ status: 0, stderr: '' });
  expect(run('lab-new').stderr).toBe('src/labs/my-draft already exists: choose another id.\n');
  expect(run('lab-check').stdout).toMatch(/my-draft is complete: \d+ tests passed/);

  rmSync(join(folder, 'keywords.ts'));
  const { status, stdout } = run('lab-check');
  expect(stdout).toContain('1. Add src/labs/my-draft/keywords.ts.');
  expect(status).toBe(1);
});
