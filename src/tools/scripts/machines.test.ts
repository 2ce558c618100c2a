/** The commands on other people's machines. They run in a small project, with the real npm and mocks of the rest. */
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

const NOBODY = 65_534;
const isRoot = process.getuid?.() === 0;
/** The mocks are scripts of a shell, and elsewhere a browser may stand outside the search path. */
const onLinux = describe.runIf(process.platform === 'linux');

let home = '';
let root = '';

function put(path: string, text: string): string {
  const file = join(root, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text, { mode: 0o755 });
  return file;
}

/** Writes a lockfile with these packages, and installs nothing. */
function lock(packages: object): void {
  put('package-lock.json', JSON.stringify({ lockfileVersion: 3, packages }));
}

/** A project whose packages are all there. */
function installMocks(): void {
  lock({ 'node_modules/vite': { version: '1.0.0' } });
  cpSync(join(root, 'package-lock.json'), join(root, 'node_modules/.package-lock.json'));
  put('node_modules/vite/package.json', '{}');
  // The command line that it builds prints its words.
  put(
    'node_modules/vite/bin/vite.js',
    `const fs = require('fs'), out = process.argv[process.argv.indexOf('--outDir') + 1];
    fs.mkdirSync(out, { recursive: true });
    fs.writeFileSync(out + '/main.js', 'console.log(process.argv.slice(2).join(), process.env.NODE_ENV)');`,
  );
}

function node(words: string[], env: Record<string, string> = {}, uid?: number) {
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    cwd: root,
    env: { PATH: process.env.PATH, HOME: home, npm_config_offline: 'true', ...env },
    encoding: 'utf8',
    uid,
  });
  return { status, out: stdout.trim(), err: stderr.replace(/^Installing .*…\n/gm, '').trim() };
}

const SIM = ['src/tools/sim.mjs', 'list'];
const PREPARE = ['-e', "import('./src/tools/scripts/prepare.mjs').then(({ prepare }) => prepare())"];

function expectSentence({ status, err }: ReturnType<typeof node>, sentence: RegExp): void {
  expect(err).toMatch(sentence);
  expect([status, err.split('\n').length]).toEqual([1, 1]);
}

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'faultline-'));
  chmodSync(home, 0o755);
  root = join(home, 'Meine Büro é', 'fault line');
  cpSync(import.meta.dirname, join(root, 'src/tools/scripts'), { recursive: true });
  cpSync(join(import.meta.dirname, '../sim.mjs'), join(root, 'src/tools/sim.mjs'));
});
afterEach(() => {
  chmodSync(root, 0o755);
  rmSync(home, { recursive: true });
});

onLinux('installing', () => {
  beforeEach(() => {
    const own = { devDependencies: { tool: 'file:tool' } };
    put('package.json', JSON.stringify(own));
    put('tool/package.json', '{ "name": "tool", "version": "1.0.0" }');
    lock({
      '': own,
      'node_modules/tool': { resolved: 'tool', link: true },
      tool: { version: '1.0.0', dev: true },
    });
  });
  const hasTool = (): boolean => existsSync(join(root, 'node_modules/tool/package.json'));

  it('takes the packages for development, whatever NODE_ENV and the settings of npm say', () => {
    writeFileSync(join(home, '.npmrc'), 'omit=dev\n');
    expect(node(PREPARE, { NODE_ENV: 'production' })).toMatchObject({ status: 0, err: '' });
    expect(hasTool()).toBe(true);
  });

  it.each(['{ "packages": {} }', '{ "pack', null])(
    'mends half an installation, whose list is %s @slow',
    (list) => {
      put('node_modules/.package-lock.json', list ?? readFileSync(join(root, 'package-lock.json'), 'utf8'));
      expect(node(PREPARE).status).toBe(0);
      expect(hasTool()).toBe(true);
    },
  );

  it.each([
    ['npm error code ENOTFOUND', /\(ENOTFOUND\): check your network/],
    ['npm ERR! code SELF_SIGNED_CERT_IN_CHAIN', /proxy and certificates\.$/],
    ['npm error code ENOSPC', /^The disk is full/],
    [
      "npm error Error: EACCES: permission denied, mkdir '/cache/a b'",
      /^"\/cache\/a b" is locked, or belongs/,
    ],
    ['npm error code EUSAGE', /run "npm ci --include=dev .*" in the folder/],
  ])('a failure is one sentence: %s', (text, sentence) => {
    put('bin/npm', `#!/bin/sh\necho "${text}\n    at stack (npm.js:1:1)" >&2\nexit 1`);
    expectSentence(node(PREPARE, { PATH: join(root, 'bin') }), sentence);
  });

  it('a folder that may not be written is named', ({ skip }) => {
    // Root may write anywhere, and another user may be unable to start this Node.
    const uid = isRoot ? NOBODY : undefined;
    skip(spawnSync(process.execPath, ['-v'], { uid, cwd: root }).status !== 0);
    chmodSync(root, 0o555);
    expectSentence(node(PREPARE, {}, uid), /^You may not write to ".*fault line": /);
  });
});

onLinux('building and running', () => {
  beforeEach(installMocks);

  /** A script that makes the first renames fail, as a virus scanner does. */
  const locked = (times: number) =>
    put(
      'scanner.cjs',
      `const fs = require('fs'), { renameSync } = fs;
        let left = ${times};
        fs.renameSync = (from, to) => {
          if (left-- > 0) throw Object.assign(new Error("EPERM: not permitted, rename 'a' -> 'b'"), { code: 'EPERM' });
          renameSync(from, to);
        };
        Atomics.wait = () => 'timed-out';
        require('module').syncBuiltinESMExports();`,
    );

  it('no tool sees the NODE_ENV of the machine', () => {
    expect(node(SIM, { NODE_ENV: 'production' }).out).toBe('list undefined');
  });

  it.each(['scripts/start', 'sim'])('a failed build is one sentence: %s', (command) => {
    put('node_modules/vite/bin/vite.js', "require('gone');");
    expectSentence(node([`src/tools/${command}.mjs`]), /^The build failed \(Cannot find module 'gone'\): /);
  });

  it('npm start serves the page before its stories are drawn, and adds them afterwards', () => {
    const server = `exports.readServeOptions = () => ({});
      exports.servePage = (folder) => console.log(require('fs').readFileSync(folder + '/story.html', 'utf8'));`;
    put(
      'node_modules/vite/bin/vite.js',
      `const fs = require('fs'), at = process.argv.indexOf('--outDir'), mark = process.env.FAULTLINE_UNFINISHED;
      const out = at < 0 ? 'dist' : process.argv[at + 1];
      fs.mkdirSync(out, { recursive: true });
      fs.writeFileSync(out + '/main.js', ${JSON.stringify(server)});
      fs.writeFileSync(out + '/story.html', mark ? 'placeholder' : 'story');
      if (mark) fs.writeFileSync(out + '/' + mark, '');`,
    );
    // The first start builds the server. In the second, only the stories are renamed.
    for (const words of [[], ['-r', locked(3)]])
      expect(node([...words, 'src/tools/scripts/start.mjs'])).toEqual({
        status: 0,
        out: 'placeholder',
        err: '',
      });
    expect(readFileSync(join(root, 'dist/story.html'), 'utf8')).toBe('story');
    expect(existsSync(join(root, 'dist/unfinished.txt'))).toBe(false);
  });

  it('a new folder that is locked for a moment is renamed later', () => {
    expectSentence(node(['-r', locked(Infinity), ...SIM]), /^"a" is locked/);
    expect(node(['-r', locked(3), ...SIM])).toMatchObject({ status: 0, out: 'list undefined' });
  });

  it('npm run sim finds the files of the project, and those of the folder where it was typed', () => {
    for (const file of ['top.json', 'both.json', 'sub/both.json', 'sub/mine.json', 'sub/raft']) put(file, '');
    const env = { INIT_CWD: join(root, 'sub'), npm_lifecycle_event: 'sim' };
    const { out, err } = node([...SIM, 'top.json', 'mine.json', '../top.json', 'raft', 'both.json'], env);
    expect(out).toBe('list,top.json,sub/mine.json,top.json,raft,both.json undefined');
    expect(err).toMatch(/^both.json is read from the folder of the project; .* write sub\/both.json\.$/);
  });
});

onLinux('the browser of the tests', () => {
  const LIBRARY = 'error while loading shared libraries: libnss3.so';

  /** A browser is a file with the error of its start. Playwright's own is the file `own`. */
  beforeEach(() => {
    put('node_modules/playwright/package.json', '{ "type": "module", "main": "main.js" }');
    put(
      'node_modules/playwright/main.js',
      `import fs from 'node:fs';
      export const chromium = { async launch({ executablePath: path = 'own' }) {
        const error = fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : "Executable doesn't exist";
        if (error) throw new Error(error);
        return { newPage() {}, close() {} };
      } };`,
    );
    put('node_modules/playwright/cli.js', '');
  });

  /** What a test command is told, and the browser that the settings of Playwright then get. */
  function found(env: Record<string, string> = {}, uid = 1000): unknown {
    const script = `process.getuid = () => ${uid};
      import('./src/tools/scripts/browser.mjs').then((b) => console.log(JSON.stringify(b.ensureBrowser() ?? [b.installedBrowser()])))`;
    return JSON.parse(node(['-e', script], { PATH: join(root, 'bin'), ...env }).out);
  }

  it('is the first one that starts', () => {
    put('bin/chromium', 'needs the snap');
    const chrome = put('bin/chrome', '');
    put('own', '');
    expect(found()).toEqual([chrome]);
    put('bin/chrome', LIBRARY);
    expect(found()).toEqual([null]);
  });

  it('names the fix when none starts', () => {
    expect(found()).toMatch(/^The browser tests need Chromium or Chrome/);
    put('bin/chromium', 'crashed');
    expect(found()).toMatch(/^The browser ".*chromium" does not start: install/);
    put('own', LIBRARY);
    expect(found()).toMatch(/^Playwright's browser .* "npx playwright install-deps chromium"\.$/);
  });

  it.runIf(existsSync('/usr/bin/apt-get'))('gets its libraries from root', () => {
    put(
      'node_modules/playwright/cli.js',
      `import fs from 'node:fs'; fs.writeFileSync('own', process.argv[2] === 'install' ? '${LIBRARY}' : '');`,
    );
    expect(found({}, 0)).toEqual([null]);
  });

  it('is the one in CHROMIUM_PATH, and no other', () => {
    put('bin/chromium', '');
    expect(found({ CHROMIUM_PATH: put('mine', '') })).toEqual([join(root, 'mine')]);
    expect(found({ CHROMIUM_PATH: 'gone' })).toMatch(/^CHROMIUM_PATH names "gone", which does not exist: /);
    expect(found({ CHROMIUM_PATH: put('mine', 'crashed') })).toMatch(/which does not start: /);
  });
});
