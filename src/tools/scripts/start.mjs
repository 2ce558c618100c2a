/** `npm start`: installs missing packages, builds, serves the playground on a free port and opens it. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { prepare } from './prepare.mjs';

prepare();
const { nodeBundle, root, viteBuild } = await import('./build.mjs');
const { finishBuild, isUnfinished, UNFINISHED } = await import('./finish.mjs');
const { readServeOptions, servePage } = await import(pathToFileURL(nodeBundle('cli/serve')).href);

try {
  const { port, open } = readServeOptions(process.argv.slice(2));
  // Pictures of the stories that are not in the cache are drawn while the playground is already open.
  process.env.FAULTLINE_UNFINISHED = UNFINISHED;
  viteBuild();
  delete process.env.FAULTLINE_UNFINISHED;
  await servePage(join(root, 'dist'), { port, open: open && !process.env.CI });
  if (isUnfinished()) await finishBuild();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = error instanceof Error && error.name === 'UsageError' ? 2 : 1;
}
