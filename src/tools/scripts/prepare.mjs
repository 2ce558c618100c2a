/** Checks the requirements of every command: a recent version of Node, and the packages of the lockfile. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkWritable, diskProblem, failInOneSentence, Failure, root } from './failure.mjs';

/** All our packages are for development, and the build needs optional ones. Settings of npm may leave out both. */
const INSTALL = 'npm ci --include=dev --include=optional';

/**
 * Why Faultline does not run on a version of Node, or null. `engines` in `package.json` says the same.
 * @param {string} version
 */
export function nodeProblem(version) {
  if (parseInt(version) >= 26) return null;
  return `Faultline needs Node 26 or newer; this is ${version}: install Node 26.`;
}

/** @typedef {{ version?: string, optional?: boolean, os?: string[], cpu?: string[] }} Package */

/**
 * The packages of a lockfile by their folders; none when the file is missing or damaged.
 * @param {string} file
 * @returns {Record<string, Package>}
 */
function packagesIn(file) {
  try {
    return JSON.parse(readFileSync(join(root, file), 'utf8')).packages ?? {};
  } catch {
    return {};
  }
}

/** Tells whether the packages of the lockfile are there, in its versions. */
function isInstalled() {
  const installed = packagesIn('node_modules/.package-lock.json');
  const wanted = Object.entries(packagesIn('package-lock.json')).filter(([path]) => path !== '');
  /** @param {[string, Package]} one */
  const isThere = ([path, { version }]) =>
    path in installed && installed[path].version === version && existsSync(join(root, path, 'package.json'));
  const needed = wanted.filter(([, { optional }]) => !optional);
  // Of the native packages for this system, npm takes only those that also fit its C library.
  const native = wanted.filter(
    ([, { os, cpu }]) => os?.includes(process.platform) && cpu?.includes(process.arch),
  );
  return needed.length > 0 && needed.every(isThere) && (native.length === 0 || native.some(isThere));
}

/**
 * Why npm has failed, with the cure.
 * @param {string} said what it has printed
 */
function installProblem(said) {
  const code = /^npm (?:error|ERR!) code (\S+)/m.exec(said)?.[1];
  const failed = `npm could not install the packages${code === undefined ? '' : ` (${code})`}`;
  if (/^(E\d{3}|ENOTFOUND|EAI_AGAIN|ECONN|E\w*TIME|E\w+UNREACH)|CERT|SIGNATURE/.test(code ?? ''))
    return `${failed}: check your network, and npm's settings for registry, proxy and certificates.`;
  return diskProblem(said) ?? `${failed}: run "${INSTALL}" in the folder of the project to see why.`;
}

function installPackages() {
  checkWritable();
  console.error('Installing packages…');
  // A silent `npm run` would pass its silence on.
  const { status, stderr } = spawnSync(`${INSTALL} --loglevel=error --no-audit --no-fund`, {
    cwd: root,
    shell: true,
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
  });
  if (status !== 0 || !isInstalled()) throw new Failure(installProblem(stderr ?? ''));
}

/** Makes sure that the other tools can run, and that they run alike on every machine. */
export function prepare() {
  failInOneSentence();
  const problem = nodeProblem(process.versions.node);
  if (problem !== null) throw new Failure(problem);
  // Vite, Vitest and React obey this variable. Without it, a build is for production and a test is a test.
  delete process.env.NODE_ENV;
  if (!isInstalled()) installPackages();
}
