/** The places in which cases run: a new process of Node, or a new worker of a browser. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright';

/** Runs a case. @returns its number */
export type Place = (name: string) => Promise<number>;

/** The settings that the benchmark receives from the tool that starts it. */
export interface Setting {
  /** The folder of the project. */
  root: string;
  /** The bundle of the benchmark for Node. */
  bundle: string;
  /** Builds the same with the twins of the shown functions, as the page's worker has them. */
  bundleWithTwins: () => string;
  /** Finds or installs a browser. @returns the path of its program; null for the browser of Playwright */
  findBrowser: () => string | null;
  /** The folder of a built page to compare with, such as the `dist` of an earlier commit. */
  baseline?: string;
}

/** Long enough for a machine that is busy with other work. */
const LONGEST_MS = 900_000;

/** A fresh process of this Node. @returns what it prints */
export async function runInNode({ bundle }: Setting, words: readonly string[]): Promise<string> {
  const run = promisify(execFile)(process.execPath, [bundle, ...words], { timeout: LONGEST_MS });
  return (await run).stdout;
}

/** A fresh process of this Node for each case. */
export function inNode(setting: Setting): Place {
  return async (name) => Number(await runInNode(setting, ['--case', name]));
}

/** All resources of the benchmark. Each is started once, when it is first needed. */
export class Stage {
  readonly setting: Setting;
  private readonly ends: (() => Promise<unknown>)[] = [];
  private browser: Promise<Browser> | null = null;
  private cases: Promise<string> | null = null;
  private app: Promise<{ address: string; folder: string }> | null = null;
  private baseline: Promise<string> | null = null;

  constructor(setting: Setting) {
    this.setting = setting;
  }

  /** The speed of simjs on this machine right now, in million events per second of processor time. */
  simjs(): Promise<number> {
    return inNode(this.setting)('simjs-processor');
  }

  /** A folder for build output. */
  private folder(name: string): string {
    return join(this.setting.root, 'node_modules', '.cache', 'faultline', name);
  }

  /** A separate page in Chromium. */
  async newPage(): Promise<Page> {
    this.browser ??= this.launch();
    const context = await (await this.browser).newContext({ viewport: { width: 1440, height: 900 } });
    return context.newPage();
  }

  /** Closes what a failed row has left open, which would slow the next rows down. */
  async closePages(): Promise<void> {
    for (const context of (await this.browser)?.contexts() ?? []) await context.close();
  }

  private async launch(): Promise<Browser> {
    const { chromium } = await import('playwright');
    const executablePath = this.setting.findBrowser() ?? undefined;
    const browser = await chromium.launch({ executablePath, args: ['--disable-gpu'] });
    this.ends.push(() => browser.close());
    return browser;
  }

  /** A fresh worker of Chromium for each case, from a bundle of the same modules. */
  readonly inChromium: Place = async (name) => {
    this.cases ??= this.serveCases();
    const address = await this.cases;
    const page = await this.newPage();
    await page.goto(address);
    // This is text, because it runs in a page without this module.
    const worker = `import(${JSON.stringify(address)})
      .then(async ({ runCase }) => postMessage(await runCase(${JSON.stringify(name)})))
      .catch((error) => postMessage(String(error)))`;
    const result = await page.evaluate<unknown>(`new Promise((resolve) => {
      const source = new Blob([${JSON.stringify(worker)}], { type: 'text/javascript' });
      new Worker(URL.createObjectURL(source)).onmessage = ({ data }) => resolve(data);
    })`);
    await page.context().close();
    if (typeof result !== 'number') throw new Error(`${name} failed in Chromium: ${String(result)}`);
    return result;
  };

  private async serveCases(): Promise<string> {
    const { build } = await import('vite');
    const outDir = this.folder('bench-worker');
    await build({
      root: this.setting.root,
      mode: 'node',
      logLevel: 'error',
      ssr: { target: 'webworker', noExternal: true },
      build: { ssr: 'src/tools/benchmarks/case.ts', outDir, emptyOutDir: true, copyPublicDir: false },
    });
    return `${await this.serve(outDir)}main.js`;
  }

  /** Address and folder of the built page. */
  builtApp(): Promise<{ address: string; folder: string }> {
    this.app ??= this.serveApp();
    return this.app;
  }

  /** The address of the page to compare with, if there is one. */
  async baselineApp(): Promise<string | undefined> {
    const { baseline } = this.setting;
    return baseline === undefined ? undefined : (this.baseline ??= this.serve(baseline));
  }

  private async serveApp(): Promise<{ address: string; folder: string }> {
    const { build } = await import('vite');
    const folder = this.folder('bench-page');
    await build({
      root: this.setting.root,
      logLevel: 'error',
      build: { outDir: folder, emptyOutDir: true, manifest: true },
    });
    return { address: await this.serve(folder), folder };
  }

  private async serve(outDir: string): Promise<string> {
    const { preview } = await import('vite');
    const server = await preview({
      root: this.setting.root,
      logLevel: 'error',
      build: { outDir },
      preview: { host: '127.0.0.1', port: 4180, strictPort: false, open: false },
    });
    this.ends.push(() => server.close());
    const [address] = server.resolvedUrls?.local ?? [];
    return address;
  }

  /** Stops everything that was started. */
  async close(): Promise<void> {
    for (const end of this.ends.reverse()) await end();
  }
}
