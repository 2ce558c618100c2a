/** Tests the package as users have it: installed in an empty folder, without the checkout. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { writeSkill } from '../builder/skill';
import { builtIn } from '../scenario/model/parts';
import { tryTroublesIn } from './testing/troubled';

// The package is built, packed and installed.
vi.setConfig({ testTimeout: 600_000 });

const ROOT = join(import.meta.dirname, '..', '..');
const RUN = ['run', 'raft', '--until', '3s', '--json'];
const folders: string[] = [];

function emptyFolder(): string {
  folders.push(mkdtempSync(join(tmpdir(), 'faultline-package-')));
  return folders.at(-1) ?? '';
}

afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
});

function npm(folder: string, ...words: string[]): string {
  const shell = process.platform === 'win32';
  return execFileSync('npm', words, {
    cwd: folder,
    encoding: 'utf8',
    shell,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

/** @returns the name of the file */
function packInto(folder: string): string {
  return npm(ROOT, 'pack', '--silent', '--pack-destination', folder).trim().split('\n').at(-1) ?? '';
}

/** The packages that are installed, and the command line's answer. */
function tryIn(folder: string): { packages: string[]; run: unknown } {
  const packages = readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'));
  return { packages, run: JSON.parse(npm(folder, 'exec', '--offline', '--', 'faultline', ...RUN)) };
}

/** Checks the types of the example in the documents, and runs it. Its comments say what it prints. */
function tryExampleIn(folder: string): void {
  const page = readFileSync(join(ROOT, 'docs', 'reference/library.md'), 'utf8');
  const example = /```ts\n(.*?)```/s.exec(page)?.[1] ?? '';
  writeFileSync(join(folder, 'example.mts'), example);
  // A thread that is left running would keep the process alive.
  const node = (...words: string[]) =>
    spawnSync(process.execPath, words, { cwd: folder, encoding: 'utf8', timeout: 120_000 });
  const tsc = join(ROOT, 'node_modules', '@typescript', 'native', 'bin', 'tsc');
  for (const [module, moduleResolution] of [
    ['nodenext', 'nodenext'],
    ['esnext', 'bundler'],
  ]) {
    const compilerOptions = {
      module,
      moduleResolution,
      target: 'es2022',
      strict: true,
      skipLibCheck: false,
      types: [],
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
    expect(node(tsc)).toMatchObject({ status: 0, stdout: '' });
  }
  const { status, stdout, stderr } = node('example.mjs');
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  const printed = stripVTControlCharacters(stdout).replace(/[\w-]+\.e$/m, '…');
  expect(printed.trim().split('\n')).toEqual(example.match(/(?<=; \/\/ ).*/g));
}

/** Runs the files of the example of `simulate` in Vitest: as they are, and without the disk. */
function trySimulateIn(folder: string): void {
  const page = readFileSync(join(ROOT, 'docs', 'reference/library.md'), 'utf8');
  const files = [...page.matchAll(/```ts\n(\/\/ (\S+)\n.*?)```/gs)];
  for (const [, text, name] of files) writeFileSync(join(folder, name), text);
  symlinkSync(join(ROOT, 'node_modules', 'vitest'), join(folder, 'node_modules', 'vitest'), 'junction');
  const tool = (script: string, ...words: string[]) =>
    spawnSync(process.execPath, [join(ROOT, 'node_modules', script), ...words], {
      cwd: folder,
      encoding: 'utf8',
      timeout: 120_000,
    });
  expect(tool('@typescript/native/bin/tsc', '--noEmit', '--skipLibCheck')).toMatchObject({
    status: 0,
    stdout: '',
  });
  expect(tool('vitest/vitest.mjs', 'run')).toMatchObject({ status: 0 });
  for (const [, text, name] of files)
    writeFileSync(join(folder, name), text.replace(/node\.disk\.set.*/, ''));
  const { status, stderr } = tool('vitest/vitest.mjs', 'run');
  expect(status).toBe(1);
  expect(stderr).toMatch(/gave the id[^]*Seed \d+[^]*crash[^]*#\/code\/ids\/m\/1\./);
}

/** Each type of file is served as that type, stories have their pictures, and previews of links are left out. */
async function tryFilesOf(page: string, address: string): Promise<void> {
  const files = readdirSync(page, { recursive: true, encoding: 'utf8' }).filter(
    (path) => extname(path) !== '',
  );
  expect(files.filter((path) => path.endsWith('preview.png'))).toEqual([]);
  for (const path of new Map(files.map((one) => [extname(one), one])).values()) {
    const response = await fetch(new URL(path, address));
    expect(response.headers.get('content-type'), path).toMatch(/^\w+\/(?!octet-stream)/);
    expect(readFileSync(join(page, path)).equals(Buffer.from(await response.arrayBuffer())), path).toBe(true);
  }
  const story = await fetch(`${address}gossip/story?from=mail`);
  expect(story.url).toBe(`${address}gossip/story/?from=mail`);
  const [, picture = 'none'] = /<img src="([^"]+)"/.exec(await story.text()) ?? [];
  expect(await (await fetch(new URL(picture, story.url))).text()).toMatch(/<svg[^]*<\/svg>\s*$/);
}

async function tryServingIn(folder: string): Promise<void> {
  const main = join(folder, 'node_modules', 'faultline', 'package', 'cli', 'main.js');
  const server = spawn(process.execPath, [main, '--no-open'], { cwd: folder });
  try {
    const address = await new Promise<string>((resolve) => {
      server.stdout.on('data', (said: Buffer) => {
        const found = /http:\S+/.exec(said.toString());
        if (found) resolve(found[0]);
      });
    });
    const page = await fetch(address);
    expect(await page.text()).toContain('<title>Faultline</title>');
    expect((await fetch(`${address}no-such-file`)).status).toBe(404);
    expect(await (await fetch(`${address}docs`)).text()).toContain('Faultline manual');
    await tryFilesOf(join(dirname(main), '..', 'page'), address);
  } finally {
    server.kill();
  }
}

const here = (): unknown =>
  JSON.parse(
    execFileSync(process.execPath, [join(ROOT, 'src', 'tools', 'sim.mjs'), ...RUN], { encoding: 'utf8' }),
  );

describe('the package', () => {
  it('brings no other, gives the runs of the checkout, is a library with types, and serves the page', async () => {
    const folder = emptyFolder();
    const file = packInto(folder);
    npm(folder, 'install', '--offline', `./${file}`);
    expect(tryIn(folder)).toEqual({ packages: ['faultline'], run: here() });
    const skill = readFileSync(join(folder, 'node_modules/faultline/SKILL.md'), 'utf8');
    expect(skill).toBe(writeSkill(builtIn));
    const [, npx = ''] = /`npx ([^`]+)`/.exec(skill) ?? [];
    const shell = process.platform === 'win32';
    const printed = execFileSync('npx', [...npx.split(' '), 'skill'], {
      cwd: folder,
      encoding: 'utf8',
      shell,
    });
    expect(printed).toBe(skill);
    tryExampleIn(folder);
    trySimulateIn(folder);
    await tryTroublesIn(folder);
    for (const name of ['notices.txt', 'page/notices.txt'])
      expect(readFileSync(join(folder, 'node_modules/faultline/package', name), 'utf8')).toMatch(
        /quickjs-wasi \d[^]*Fabrice Bellard[^]*wasi-libc[^]*Rich Felker[^]*Nuxi[^]*sucrase \d/,
      );

    await tryServingIn(folder);
  });

  it('is made from a git address too @long', async () => {
    const folder = emptyFolder();
    npm(folder, 'install', '--allow-git=root', `git+${pathToFileURL(ROOT).href}`);
    expect(tryIn(folder)).toEqual({ packages: ['faultline'], run: here() });
    tryExampleIn(folder);
    await tryServingIn(folder);
  });
});
