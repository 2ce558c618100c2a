// @quick
/** The other tests run commands in a process that has loaded all kinds. A user's process loads them on demand. */
import { expect, it } from 'vitest';
import { part, systemOf } from '../labs/testing/own-system';
import { fileOf, sim, simApart } from './testing/sim';

const system = systemOf(
  part('clients', 'traffic-source', { to: 'api', ratePerSec: 2 }),
  part('api', 'service'),
);
const files: Partial<Record<string, string>> = {
  system: fileOf('cold.scenario.json', JSON.stringify(system)),
  flowchart: fileOf('cold.mmd', 'flowchart LR\n  users --> api --> db[(Postgres)]\n'),
  design: fileOf('cold.design.json', (await sim('challenges', 'storm', '--starter')).out),
};

it.each([
  [0, 'run|raft|--until=2s|--input=1s crash s1'],
  [0, 'run|flowchart|--until=1s|--json|--signals'],
  [0, 'run|saga|--help'],
  [0, 'check|paxos'],
  [0, 'compare|paxos|--seeds=1..1|--workers=2'],
  [0, 'sweep|retries|--seeds=1..2|--until=1s|--workers=1'],
  [1, 'search|load-balancing|--outcome=invariant:no-request-to-removed|--seeds=1..1|--until=2s|--workers=1'],
  [0, 'report|system|--workers=1'],
  [0, 'mermaid|system'],
  [0, 'challenges|storm'],
  [1, 'judge|storm|design'],
  [0, 'schema'],
  [0, 'skill'],
  [2, 'run|nothing'],
])('a new process exits with %i and prints the same for %s', { timeout: 120_000 }, async (code, line) => {
  const words = line.split('|').map((word) => files[word] ?? word);
  const cold = await simApart(...words);
  expect(cold.code, cold.err).toBe(code);
  expect(cold).toEqual(await sim(...words));
});
