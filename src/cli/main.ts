/** The command line: the same runs as in the page, without a page. The threads of a command also run this file. */
import { setFlagsFromString } from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import { serveThread } from '../library/threads';
import { builtIn, loadParts } from '../scenario/parts';
import { printError, runCommand } from './dispatch';

// The reader of the output may close it early, as `head` does.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
});

const words = process.argv.slice(2);
// A narrated run discards its metrics windows when V8 already counts them as old objects. By default V8 collects those
// only when the heap is about four times its live data.
if (words.includes('run')) setFlagsFromString('--optimize-for-size');

if (isMainThread) void runCommand(words, new URL(import.meta.url));
else serveThread(builtIn, loadParts).catch(printError);
