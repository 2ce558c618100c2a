/** The command line: the same runs as in the page, without a page. The threads of a command also run this file. */
import { isMainThread } from 'node:worker_threads';
import { serveThread } from '../library/threads';
import { builtIn, loadParts } from '../scenario/model/parts';
import { printError, runCommand } from './dispatch';

// The reader of the output may close it early, as `head` does.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
});

if (isMainThread) void runCommand(process.argv.slice(2), new URL(import.meta.url));
else serveThread(builtIn, loadParts).catch(printError);
