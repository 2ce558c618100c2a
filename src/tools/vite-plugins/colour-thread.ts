/** The thread that colours code beside the build. It answers in the order of the questions. */
import { parentPort } from 'node:worker_threads';
import { codeLinesOf } from './code';

parentPort?.on('message', (source: string) => {
  void codeLinesOf(source).then((lines) => parentPort?.postMessage(JSON.stringify(lines)));
});
