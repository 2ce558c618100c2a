/** Own challenges and their results from version 1, as that version wrote them. */
import { expect, it } from 'vitest';
import { made } from '../../builder/testing/draw';
import { collectResults } from '../../run/shared/class-results';
import { RESULT_VERSION } from '../../scenario/formats/results/guide-result';
import { digitsOf } from '../../scenario/formats/revision';
import { seal } from '../../scenario/formats/seal';
import { builtIn } from '../../scenario/model/parts';
import { admit, challengeProblem } from '../runs/admit';
import { challengeTables } from './class';
import { designOf } from './design';
import { canonical } from './fairness';
import { checkChallenge, writeChallenge } from './file';
import { markOf } from './result';
import type { Challenge } from './types';

const cache = { id: 'cache', kind: 'cache', part: 'cache', at: [0, 0], params: { warmsAll: true } };
const FIELDS = {
  id: 'own',
  title: 'Old',
  brief: '',
  given: {
    users: { part: 'clients', params: { retry: true, retryBaseMs: 30 } },
    cache: { nodes: [cache], free: ['ttlMs', 'warmsAll'] },
  },
  offers: ['service'],
  rules: [],
  trials: [{ title: 'A day', inputs: ['4s crash cache'] }],
  targets: [{ says: 'Most succeed', of: 'answered', atLeast: 90 }],
  budget: 500,
  untilSec: 6,
  hints: [],
};
const reference = {
  users: { params: { to: 'api' } },
  api: { part: 'service', params: { data: 'cache', retry: true, retryBaseMs: 10 } },
};

function open(content: object): Challenge {
  const checked = checkChallenge(content);
  if (!checked.ok) throw new Error(checked.problem);
  return checked.value;
}

const read = (version?: number): Challenge => open({ version, ...FIELDS, reference });

it('keeps its delays, and loses only the retired switches', () => {
  const challenge = read(1);
  expect(challenge.given.users.params?.retryBaseMs).toBe(60);
  expect(challenge.reference?.api.params?.retryBaseMs).toBe(20);
  expect(challenge.given.cache).toEqual({ nodes: [{ ...cache, params: {} }], free: ['ttlMs'] });
  expect(challengeProblem(builtIn, challenge)).toBeNull();
  expect(open(writeChallenge(challenge)).given).toEqual(challenge.given);
});

it('takes the values of a file without a version as they are', () => {
  expect(read().given.users.params?.retryBaseMs).toBe(30);
  expect(challengeProblem(builtIn, read())).toBeNull();
});

it('gets the results that name it by its former mark', async () => {
  const challenge = read(1);
  const formerMark = digitsOf(canonical(FIELDS));
  expect(markOf(challenge)).not.toBe(formerMark);
  const design = made(designOf(builtIn, challenge, challenge.reference));
  const result = await seal(RESULT_VERSION, { c: formerMark, n: 'Ada', t: 1, d: design });
  const link = `#/challenges/g/${await seal(1, { version: 1, ...FIELDS })}/r/${result}`;
  const collected = await collectResults([{ name: 'mail', bytes: new TextEncoder().encode(link) }]);
  const problems: (readonly string[])[] = [];
  await challengeTables(collected, (one, handedIn) => {
    problems.push(admit(builtIn, one, handedIn).problems);
    return Promise.reject(new Error('No run is needed here.'));
  });
  expect(problems).toEqual([[]]);
});
