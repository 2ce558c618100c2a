/** Finds a browser for the tests that starts: an installed Chromium or Chrome, or the one Playwright has downloaded. */
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { root } from './failure.mjs';

/** Stands for Playwright's own browser, in place of a path. */
const OWN = 'playwright';
/** A machine that does much else at the same time is slow, not wrong. */
const LAUNCH_MS = 90_000;
const NAMES = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome', 'chrome'];

/** The usual places of browsers on systems without a search path for programs. */
function usualPlaces() {
  if (process.platform === 'darwin') {
    return [
      '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
      '/Applications/Chromium.app/Contents/MacOS/Chromium',
    ];
  }
  if (process.platform !== 'win32') return [];
  const roots = [process.env.PROGRAMFILES, process.env['PROGRAMFILES(X86)'], process.env.LOCALAPPDATA];
  return roots
    .filter(Boolean)
    .map((root) => join(root ?? '', 'Google', 'Chrome', 'Application', 'chrome.exe'));
}

/** The installed browsers, each once, and then Playwright's own. */
function candidates() {
  const onPath = (process.env.PATH ?? '')
    .split(delimiter)
    .flatMap((folder) => NAMES.map((name) => join(folder, name)));
  const files = [...onPath, ...usualPlaces()].filter(existsSync);
  const real = files.map((file) => realpathSync(file));
  return [...files.filter((_file, i) => real.indexOf(real[i]) === i), OWN];
}

/**
 * Tries a browser. That takes a process of its own, because the settings of Playwright cannot wait for a promise.
 * @param {string} browser
 * @returns {'starts' | 'missing' | 'lacksLibraries' | 'broken'}
 */
function tryLaunch(browser) {
  const words = [join(root, 'src/tools/scripts/launch.mjs'), ...(browser === OWN ? [] : [browser])];
  const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8', timeout: LAUNCH_MS });
  if (status === 0) return 'starts';
  if (/executable doesn't exist/i.test(stderr)) return 'missing';
  return /error while loading shared libraries|missing dependencies/.test(stderr)
    ? 'lacksLibraries'
    : 'broken';
}

/** Tries the browsers until one starts. Its name goes into the environment, so the processes of the tests try none. */
function search() {
  const failures = [];
  for (const browser of candidates()) {
    const outcome = tryLaunch(browser);
    if (outcome === 'starts') {
      process.env.FAULTLINE_BROWSER = browser;
      break;
    }
    if (outcome !== 'missing') failures.push({ browser, lacksLibraries: outcome === 'lacksLibraries' });
  }
  return failures;
}

const isFound = () => process.env.FAULTLINE_BROWSER !== undefined;

/**
 * The path of the first Chromium or Chrome that starts, or null for Playwright's own. `CHROMIUM_PATH` names one by hand.
 * @returns {string | null}
 */
export function installedBrowser() {
  if (process.env.CHROMIUM_PATH) return process.env.CHROMIUM_PATH;
  if (!isFound()) search();
  const { FAULTLINE_BROWSER: found = OWN } = process.env;
  return found === OWN ? null : found;
}

/** @param {string} name */
const librariesProblem = (name) =>
  `${name} cannot start without some libraries of the system: install them with "npx playwright install-deps chromium".`;

/** @param {string} path */
function namedProblem(path) {
  const outcome = tryLaunch(path);
  if (outcome === 'starts') return null;
  if (outcome === 'lacksLibraries') return librariesProblem(`The browser "${path}"`);
  const what = outcome === 'missing' ? 'which does not exist' : 'which does not start';
  return `CHROMIUM_PATH names "${path}", ${what}: set it to the program of Chromium or Chrome, or unset it.`;
}

/** @param {string[]} words */
function playwright(...words) {
  spawnSync(process.execPath, [join(root, 'node_modules', 'playwright', 'cli.js'), ...words], {
    stdio: 'ignore',
  });
}

/** Installs one thing after another until a browser starts. The next search shows whether a step has worked. */
function install() {
  console.error('Installing a browser for the tests…');
  playwright('install', 'chromium');
  let failures = search();
  if (isFound() || process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return failures;
  if (failures.some(({ lacksLibraries }) => lacksLibraries)) {
    playwright('install-deps', 'chromium');
    failures = search();
    if (isFound()) return failures;
  }
  spawnSync('apt-get', ['update', '-qq'], { stdio: 'ignore' });
  spawnSync('apt-get', ['install', '-y', '-qq', 'chromium'], { stdio: 'ignore' });
  return search();
}

/**
 * Makes sure that there is a browser that starts, and installs one if necessary.
 * @returns {string | null} the problem in one sentence, or null
 */
export function ensureBrowser() {
  if (process.env.CHROMIUM_PATH) return namedProblem(process.env.CHROMIUM_PATH);
  if (!isFound()) search();
  const failures = isFound() ? [] : install();
  if (isFound()) return null;
  const failure = failures.find(({ lacksLibraries }) => lacksLibraries) ?? failures.at(0);
  if (!failure)
    return 'The browser tests need Chromium or Chrome, and the download failed: install one, or name it in CHROMIUM_PATH.';
  const name = failure.browser === OWN ? "Playwright's browser" : `The browser "${failure.browser}"`;
  return failure.lacksLibraries
    ? librariesProblem(name)
    : `${name} does not start: install Chromium or Chrome again, or name another one in CHROMIUM_PATH.`;
}
