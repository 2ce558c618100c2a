import { expect, it } from 'vitest';
import { viewOfDetails } from '../../run/cards/details';
import { loadDetails } from '../../scenario/model/parts';
import { sessionOf } from '../testing/runs';
import { lab } from './lab';

it.each([
  ['v1', false, []],
  ['v2', true, ['number new: ignored']],
  ['v2', false, ['number new: error']],
  ['v2Renamed', true, ['text missing', 'number new: ignored', 'content new: ignored']],
])('the notifier marks how %s differs from v1 (tolerant: %s)', async (schema, isTolerant, expected) => {
  const session = sessionOf(lab, { knobs: { 'servers.schema': schema, 'notifier.isTolerant': isTolerant } });
  session.advance(3e6);
  await loadDetails(['chat-notifier']);
  const { cards } = viewOfDetails(session, { cards: [{ id: 'notifier' }], names: {} });
  const entries = cards.notifier?.widgets.flatMap((one) =>
    one.is === 'log' && one.form === 'list' ? one.entries : [],
  );
  expect(entries?.flatMap(({ text, end }) => (end === 'known' ? [] : [text, end].join(' ')))).toEqual(
    expected,
  );
});
