import { expect, it } from 'vitest';
import { draw } from '../../../builder/testing/draw';
import { runSystem } from '../../../labs/testing/own-system';
import { whyFailed } from './index';

it('tells a cause once, also when requests meet it at two parts', () => {
  const { session } = runSystem(draw('clients service database clients>api api>db'), 5, ['1s crash db']);
  expect(whyFailed(session, ['clients'], 0, 5_000_000)?.match(/db is not running/g)).toHaveLength(1);
});
