import { expect, it } from 'vitest';
import { draw, tuned } from '../../../builder/testing/draw';
import { runSystem } from '../../../labs/testing/own-system';
import { describeFailureCause, describeOngoingFailures } from './index';

it('tells a cause once, also when requests meet it at two parts', () => {
  const { session } = runSystem(draw('clients service database clients>api api>db'), 5, ['1s crash db']);
  expect(describeFailureCause(session, ['clients'], 0, 5_000_000)?.match(/db is not running/g)).toHaveLength(
    1,
  );
});

it('names the card of a drawing, and not the group of its copies', () => {
  const drawing = tuned(draw('clients replica clients>db'), { 'clients.ratePerSec': 600 });
  const { session } = runSystem(drawing, 5);
  const said = (drawn?: typeof drawing) =>
    describeOngoingFailures(session, 5_000_000, drawn)
      ?.map(({ text }) => text)
      .join('');
  expect(said()).toContain(': db-replicas is overloaded');
  expect(said(drawing)).toContain(': db is overloaded');
});
