// @quick
/** Every lab does what it did when its runs were last reviewed. */
import { describe } from 'vitest';
import { testGolden } from './testing/golden';
import { openLab, testedLabs } from './testing/open-lab';

describe.each(await Promise.all(testedLabs.map(({ id }) => openLab(id))))(
  '$id',
  { timeout: 120_000 },
  (lab) => {
    testGolden(lab);
  },
);
