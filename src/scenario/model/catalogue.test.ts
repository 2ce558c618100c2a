// @quick
import { expect, it } from 'vitest';
import { tinyKind } from '../../kernel/testing/tiny';
import { US_PER_S } from '../../kernel/shared/time';
import { inputsOf } from '../../labs/testing/runs';
import { createLog } from '../../run/shared/log';
import { runViewOf } from '../../run/metrics/view';
import { Session } from '../../run/session';
import type { Catalogue } from './catalogue';
import { builtIn } from './parts';
import type { Scenario } from '../system/types';

const echo = tinyKind({
  kind: 'echo',
  onMessage: (ctx, _state, message) => {
    ctx.reply(message, 'completed');
  },
});
const withEcho: Catalogue = { ...builtIn, kind: (name) => (name === 'echo' ? echo : builtIn.kind(name)) };

const scenario: Scenario = {
  version: 2,
  title: 'A kind from outside',
  seed: 1,
  pace: 1,
  nodes: [
    { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { to: 'own' } },
    { id: 'own', kind: 'echo', at: [1, 0] },
  ],
  links: [],
};

function runWith(catalogue: Catalogue): Session {
  const spec = { scenario, knobs: {}, seed: 1, invariants: [], log: createLog(inputsOf(['3s crash own'])) };
  const session = new Session(catalogue, spec, { clockMs: () => 0 });
  session.advance(6 * US_PER_S);
  return session;
}

it('a kind from outside the rooms answers a built-in one until it crashes, alike in every run', () => {
  const session = runWith(withEcho);
  expect(runViewOf(session).count('throughputPerSec', 0, 3)).toBeGreaterThan(0);
  expect(runViewOf(session).count('throughputPerSec', 4, 6)).toBe(0);
  expect(runWith(withEcho).sim.hashHex()).toBe(session.sim.hashHex());
});

it('a run knows only the kinds of its catalogue', () => {
  expect(() => runWith(builtIn)).toThrow('The node own is of kind echo, which does not exist.');
  expect(() => runWith({ ...builtIn, kind: () => undefined })).toThrow(
    'traffic-source, which does not exist.',
  );
});
