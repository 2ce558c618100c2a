/**
 * The compressed size of everything that the first visit of a lab loads. It is measured in Chromium for every lab, and
 * the largest one counts.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { labEntries } from '../../labs/index';
import type { Stage } from './places';
import type { Finding, SingleRow } from './row';

const BYTES_PER_KIB = 1024;
const PAGE_KIB = 400;
const WORKER_KIB = 250;
/** The time after which a lab has requested everything that it needs to open, in milliseconds. */
const SETTLE_MS = 2_000;
/** The charts are loaded after the lab itself. */
const CHARTS = 'src/app/charts/live/plot.tsx';

/** An entry of Vite's manifest. `imports` holds the keys of other entries. */
interface Chunk {
  file: string;
  imports?: readonly string[];
  isWorker?: boolean;
}

type Manifest = Readonly<Record<string, Chunk>>;

/** Scripts that a lab had loaded when it ran. */
interface Visit {
  lab: string;
  page: readonly string[];
  worker: readonly string[];
}

/** The scripts of the page without its charts, and the scripts of the worker with all code for the lab. */
export function sizes(stage: Stage): SingleRow[] {
  let visits: Promise<Visit[]> | null = null;
  const row = (name: string, limitKib: number, of: 'page' | 'worker'): SingleRow => ({
    name,
    goal: `≤ ${limitKib} KiB`,
    measure: async () => {
      visits ??= visitAll(stage);
      const { folder } = await stage.builtApp();
      return largest(folder, await visits, of, limitKib);
    },
  });
  return [
    row('size: page script of a lab page, gzip', PAGE_KIB, 'page'),
    row('size: worker until a lab runs, gzip', WORKER_KIB, 'worker'),
  ];
}

async function visitAll(stage: Stage): Promise<Visit[]> {
  const visits: Visit[] = [];
  for (const { id } of labEntries) visits.push(await visit(stage, id));
  return visits;
}

/** Opens a lab in a new browser and lets it run. */
async function visit(stage: Stage, lab: string): Promise<Visit> {
  const { address, folder } = await stage.builtApp();
  const page = await stage.newPage();
  const loaded = new Set<string>();
  page.context().on('request', (request) => {
    const { pathname } = new URL(request.url());
    if (pathname.endsWith('.js')) loaded.add(pathname.slice(1));
  });
  await page.goto(`${address}#/${lab}`);
  await page.locator('.react-flow__node, [data-node]').first().waitFor();
  await page.waitForTimeout(SETTLE_MS);
  await page.context().close();
  return { lab, ...splitScripts([...loaded], manifestOf(folder)) };
}

function manifestOf(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, '.vite', 'manifest.json'), 'utf8')) as Manifest;
}

/** Tells the page's scripts from the worker's, and leaves out the charts with all that only they import. */
export function splitScripts(loaded: readonly string[], manifest: Manifest): Omit<Visit, 'lab'> {
  const charts = manifest[CHARTS];
  const chunks = Object.values(manifest).filter(({ file }) => loaded.includes(file));
  const importsOf = ({ imports = [] }: Chunk): string[] => imports.map((key) => manifest[key].file);
  const neededByOthers = chunks.filter((chunk) => chunk !== charts).flatMap(importsOf);
  const ofCharts = [charts.file, ...importsOf(charts).filter((file) => !neededByOthers.includes(file))];
  const worker = chunks.filter(({ isWorker }) => isWorker).map(({ file }) => file);
  return { page: loaded.filter((file) => !worker.includes(file) && !ofCharts.includes(file)), worker };
}

function largest(folder: string, visits: readonly Visit[], of: 'page' | 'worker', limitKib: number): Finding {
  const sized = visits.map(({ lab, [of]: files }) => {
    if (files.length === 0) throw new Error(`${lab} has loaded no script of its ${of}.`);
    const bytes = files.map((file) => gzipSync(readFileSync(join(folder, file)), { level: 9 }).length);
    return { lab, files, kib: bytes.reduce((sum, size) => sum + size, 0) / BYTES_PER_KIB };
  });
  const { lab, files, kib } = sized.reduce((most, one) => (one.kib > most.kib ? one : most));
  return { says: `${kib.toFixed(1)} KiB in ${files.length} files (${lab})`, met: kib <= limitKib };
}
