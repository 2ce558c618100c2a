/** The steps of all stories with their pictures, from the cache or from threads beside the build of the page. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { writeWhole } from '../bundled.ts';
import { bundleSteps, fingerprint, keysOf, MAIN } from './steps-code.ts';
import type { Illustrated } from './steps-types.ts';

export type { Illustrated, StoryStep } from './steps-types.ts';

const CACHE = join(import.meta.dirname, '../../../../node_modules/.cache/faultline-steps');
/** What this build has no use for is deleted at this age. Until then it may belong to another build. */
const KEPT_MS = 3_600_000;
/** Each thread compiles the simulator anew. One core is left to the page. */
const MOST_THREADS = 4;

type Files = Awaited<ReturnType<typeof bundleSteps>>['files'];

/** @returns null for an entry that is missing or damaged */
function cached(key: string): unknown {
  try {
    return deserialize(readFileSync(join(CACHE, key)));
  } catch {
    return null;
  }
}

function prune(used: ReadonlySet<string>): void {
  for (const name of readdirSync(CACHE).filter((one) => !used.has(one))) {
    const stats = statSync(join(CACHE, name), { throwIfNoEntry: false });
    if (stats && Date.now() - stats.mtimeMs > KEPT_MS)
      rmSync(join(CACHE, name), { recursive: true, force: true });
  }
}

async function draw(
  ids: readonly string[],
  files: Files,
  take: (id: string, drawn: Illustrated) => void,
): Promise<void> {
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(join(CACHE, 'code-'));
  for (const { fileName, code } of files) writeFileSync(join(folder, fileName), code);
  const workerData = { ids, next: new Int32Array(new SharedArrayBuffer(4)) };
  // Runs make much short-lived garbage.
  const resourceLimits = { maxYoungGenerationSizeMb: 192 };
  const length = Math.min(MOST_THREADS, Math.max(1, availableParallelism() - 1), ids.length);
  const threads = Array.from(
    { length },
    () => new Worker(join(folder, MAIN), { workerData, resourceLimits }),
  );
  const ends = threads.map(
    (thread) =>
      new Promise((resolve, reject) => {
        thread.on('message', ([id, drawn]: [string, Illustrated]) => {
          take(id, drawn);
        });
        thread.on('error', reject).on('exit', resolve);
      }),
  );
  try {
    await Promise.all(ends);
  } finally {
    await Promise.all(threads.map((thread) => thread.terminate()));
    rmSync(folder, { recursive: true, force: true });
  }
}

type Steps = ReadonlyMap<string, Illustrated>;

function cachedSteps(keys: ReadonlyMap<string, string>): Map<string, Illustrated> {
  return new Map(
    [...keys].flatMap(([id, key]) => {
      const drawn = cached(key) as Illustrated | null;
      return drawn ? [[id, drawn]] : [];
    }),
  );
}

/** All steps, if they have been drawn from exactly these sources. */
function unchanged(sources: string): Steps | null {
  const keys = cached(sources) as Map<string, string> | null;
  const steps = keys && cachedSteps(keys);
  return steps?.size === keys?.size ? steps : null;
}

export const areStepsCached = (): boolean => unchanged(fingerprint()) !== null;

async function load(): Promise<Steps> {
  const sources = fingerprint();
  const known = unchanged(sources);
  if (known) return known;
  const { graph, files } = await bundleSteps();
  const keys = keysOf(graph);
  // A file may have been saved while it was bundled.
  if (fingerprint() === sources) writeWhole(join(CACHE, sources), serialize(keys));
  const steps = cachedSteps(keys);
  const missing = [...keys.keys()].filter((id) => !steps.has(id));
  if (missing.length > 0)
    await draw(missing, files, (id, drawn) => {
      steps.set(id, drawn);
      writeWhole(join(CACHE, keys.get(id) ?? ''), serialize(drawn));
    });
  prune(new Set([sources, ...keys.values()]));
  // Threads finish in any order.
  return new Map([...steps].sort(([a], [b]) => (a < b ? -1 : 1)));
}

let loading: Promise<Steps> | undefined;

/**
 * By the id of the lab, or `outages/<id>`.
 * @throws Error when a run does not bear out its sentence
 */
export const loadSteps = (): Promise<Steps> => (loading ??= load());
