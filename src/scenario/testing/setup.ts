/**
 * Loads all kinds and invariants in advance, so that tests can build any model at once. That is over a thousand
 * modules, so it happens only for a test file that can look them up.
 */
import { expect } from 'vitest';
import { dependsOn } from '../../tools/scripts/imports.mjs';

const REGISTRIES = ['src/nodes/index.ts', 'src/nodes/invariants.ts', 'src/nodes/languages.ts'];

const { testPath } = expect.getState();
if (testPath === undefined || dependsOn(testPath, REGISTRIES))
  await (await import('../model/parts')).loadAllParts();
