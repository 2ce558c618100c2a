// @quick
import { beforeAll, expect, it } from 'vitest';
import { draw } from '../../builder/testing/draw';
import { buildModel } from './build';
import { builtIn, loadAllParts } from './parts';
import { onNodes } from './targets';
import { readInput } from './typed-input';

beforeAll(loadAllParts);

function targetsOf(text: string): string[] | string {
  const shop = draw('clients balancer service*2 database autoscaler clients>lb lb>api api>db scaler>api');
  const model = buildModel(builtIn, shop);
  const read = readInput(model, `1s ${text}`, 'i1');
  return read.ok ? onNodes(model, [read.value]).map(({ target }) => target) : read.problem;
}

const ALL = [1, 2, 3, 4, 5, 6].map((n) => `api${n}`);

it.each([
  ['crash api', ['api1', 'api2']],
  ['slow api 5', ['api1', 'api2']],
  ['heal api', ['api1', 'api2']],
  ['crash api2', ['api2']],
  ['partition api | db', [`${ALL.join()} | db`]],
  ['loss api<->db 0.3', ALL.map((id) => `${id}<->db`)],
  ['cut lb->api', ALL.map((id) => `lb->${id}`)],
  ['cut lb<->api1', ['lb<->api1']],
])('"%s" stands for the members of the group', (text, targets) => {
  expect(targetsOf(text)).toEqual(targets);
});

it('refuses a group without such a link, and a name that is no group', () => {
  expect(targetsOf('cut clients<->api')).toContain('There is no link from clients to api.');
  expect(targetsOf('crash web')).toContain('There is no node called web.');
});
