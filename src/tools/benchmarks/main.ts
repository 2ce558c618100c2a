/**
 * The benchmark: a list of rows. After `--case`, a single case in its own process, by its name. After `--lab`, a lab
 * and the factor for its traffic. With `--fixes`, the large report, whose threads also run this file.
 */
import { isMainThread } from 'node:worker_threads';
import { serveThread } from '../../library/threads';
import { builtIn, loadParts } from '../../scenario/model/parts';
import { runCase } from './case';
import { labPace } from './lab-case';
import { nodeCases } from './node-cases';
import { measureFixes } from './real-size-case';

export { bench } from './bench';

const [, , option, name, times] = process.argv;
if (!isMainThread) {
  void serveThread(builtIn, loadParts);
} else if (option === '--fixes') {
  void measureFixes(new URL(import.meta.url)).then((cost) => process.stdout.write(JSON.stringify(cost)));
} else if (option === '--case') {
  // Not awaited here, because code that a case loads imports this same bundle and would wait for it.
  void runCase(name, nodeCases).then((measured) => process.stdout.write(String(measured)));
} else if (option === '--lab') {
  void labPace(name, Number(times)).then((paces) => process.stdout.write(JSON.stringify(paces)));
}
