/** A Vitest reporter that writes the failures to the file that `FAULTLINE_REPORT` names, for `runQuietly`. */
import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { root } from './failure.mjs';

/**
 * @typedef {object} TestFailure
 * @property {string} place the failed assertion as `file:line`, or else the test file
 * @property {string} test the full name of the test; empty for an error outside of tests, as when an import fails
 * @property {string} message
 * @property {string} [diff] Vitest shortens values in `message`, and its JSON reporter leaves the diff out
 */

/** @typedef {{ passed: number, failures: TestFailure[] }} TestReport */

/**
 * @param {import('vitest/node').TestModule | null} module
 * @param {string} test
 * @param {import('vitest').SerializedError} error
 * @returns {TestFailure}
 */
function toFailure(module, test, { message, diff, stacks, cause }) {
  // A failed property names only its input. What went wrong is in its cause.
  if (cause) {
    const inner = toFailure(module, test, cause);
    return { ...inner, message: `${inner.message}\n${message}` };
  }
  const frame = stacks?.find(({ file }) => !file.includes('node_modules'));
  const path = frame ? `${frame.file}:${frame.line}` : (module?.moduleId ?? root);
  const place = relative(root, path).replaceAll('\\', '/');
  return { place, test, message, diff: typeof diff === 'string' ? diff : undefined };
}

/** @param {import('vitest/node').TestModule} module */
export function failuresOf(module) {
  return [
    ...[module, ...module.children.allSuites()].flatMap((suite) =>
      suite.errors().map((error) => toFailure(module, '', error)),
    ),
    ...[...module.children.allTests('failed')].flatMap((test) =>
      (test.result().errors ?? []).map((error) => toFailure(module, test.fullName, error)),
    ),
  ];
}

export default class FailureReporter {
  /**
   * @param {readonly import('vitest/node').TestModule[]} modules
   * @param {readonly import('vitest').SerializedError[]} unhandled
   */
  onTestRunEnd(modules, unhandled) {
    const failures = modules.flatMap(failuresOf);
    /** @type {TestReport} */
    const report = {
      passed: modules.flatMap((module) => [...module.children.allTests('passed')]).length,
      failures: [...failures, ...unhandled.map((error) => toFailure(null, '', error))],
    };
    writeFileSync(process.env.FAULTLINE_REPORT ?? '', JSON.stringify(report));
  }
}
