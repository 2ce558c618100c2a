/** The Vitest reporter of a resumable run. */
import { failuresOf } from './failure-reporter.mjs';
import { endFile } from './progress.mjs';

export default class UnitProgressReporter {
  isCancelled = false;

  /** @param {import('vitest/node').Vitest} vitest */
  onInit(vitest) {
    // Its remaining tests are then skipped, and a file would seem to have passed.
    vitest.onCancel(() => {
      this.isCancelled = true;
    });
  }

  /** @param {import('vitest/node').TestModule} module */
  onTestModuleEnd(module) {
    if (this.isCancelled || [...module.children.allTests('pending')].length > 0) return;
    const messages = failuresOf(module).map(({ test, place, message, diff }) =>
      [`${test} (${place})`, message, diff ?? ''].join('\n').trim(),
    );
    const { duration, collectDuration } = module.diagnostic();
    endFile(module.moduleId, duration + collectDuration, messages);
  }

  /**
   * @param {readonly import('vitest/node').TestModule[]} modules
   * @param {readonly import('vitest').SerializedError[]} unhandled
   */
  onTestRunEnd(modules, unhandled) {
    for (const { message, VITEST_TEST_PATH } of unhandled) {
      const module = modules.find(({ moduleId }) => moduleId === VITEST_TEST_PATH);
      if (module) endFile(module.moduleId, module.diagnostic().duration, [`Unhandled error: ${message}`]);
      else console.error(`Unhandled error: ${message}`);
    }
  }
}
